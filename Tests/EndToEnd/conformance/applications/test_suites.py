"""Runs each project's tests with its own cluster and network namespace."""

import json
import os
import subprocess
import sys
import warnings
from pathlib import Path
from xml.etree import ElementTree

import pytest
from support.paths import ROOT, TOOLS
from support.tools import missing, require

from ..known_failures import reason_for
from ..network import in_new_namespace
from .worker import REAL

ENVIRONMENT = TOOLS / "applications"
SOURCES = TOOLS / "application-sources"
# The arguments of pytest that select the tests with a database. MongoEngine's distribution has only some of its tests.
PROJECTS = {
    "eve": ["eve/tests", "--override-ini=python_files=*.py"],
    "mongoengine": ["tests/test_connection.py", "tests/test_dereference.py", "tests/test_signals.py"],
    "umongo": [f"tests/frameworks/test_{name}.py" for name in ("pymongo", "motor_asyncio", "tools")],
}
KNOWN = json.loads(Path(__file__).with_name("known-failures.json").read_text())
REQUIRED_PERCENT = 99
RUN_TIMEOUT = 1700

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * RUN_TIMEOUT)]


def run_suite(project, server, folder, expression):
    """Returns the names of the tests that pass, and the output of each that fails by its name."""
    report = folder / f"{Path(server).name}.xml"
    environment = {name: os.environ[name] for name in ("PATH", "TMPDIR", "LD_LIBRARY_PATH") if name in os.environ}
    environment |= {"HOME": str(folder), "PYTHONPATH": str(ROOT / "Tests/EndToEnd")}
    command = [
        *in_new_namespace(), sys.executable, "-B", "-m", f"{__package__}.worker", server,
        ENVIRONMENT / "bin/python", "-E", "-m", "pytest", "--quiet", "--tb=short", "--rootdir=.", "-pno:cacheprovider",
        f"--junitxml={report}", "-k", expression, *PROJECTS[project],
    ]
    options = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    with subprocess.Popen(command, cwd=SOURCES / project, env=environment, **options) as worker:
        try:
            output, errors = worker.communicate(timeout=RUN_TIMEOUT)
        finally:
            worker.terminate()
    # The worker reports a sandbox that has crashed with a traceback.
    is_complete = worker.returncode in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED) and "worker.py" not in errors
    assert is_complete, output[-4000:] + errors[-4000:]

    passed, failed = set(), {}
    for case in ElementTree.parse(report).iter("testcase"):
        name = f"{project}:{case.get('classname')}.{case.get('name')}"
        if problems := case.findall("failure") + case.findall("error"):
            failed[name] = problems[0].text
        elif case.find("skipped") is None:
            passed.add(name)
    return passed - failed.keys(), failed


@pytest.mark.parametrize("project", PROJECTS)
def test_project(project, program_path, tmp_path, pytestconfig):
    if not (SOURCES / "installed").exists():
        missing("The source of Eve, MongoEngine and uMongo", level="all")
    expression = pytestconfig.getoption("application_tests")
    passed, failed = run_suite(project, program_path, tmp_path, expression)

    def listed(group, names):
        return {name for name in names if reason_for(name, KNOWN[group])}

    for name in sorted(name for group in KNOWN for name in listed(group, passed)):
        warnings.warn(f"{name} is listed in known-failures.json, but passes", stacklevel=1)
    everywhere = listed("fail on a real router too", failed)
    if pytestconfig.getoption("recheck") and failed:
        require("mongod")
        names = " or ".join(sorted({name.partition("[")[0].rpartition(".")[2] for name in failed}))
        everywhere = failed.keys() & run_suite(project, REAL, tmp_path, names)[1].keys()
        print("These fail on a real router too:", *sorted(everywhere), sep="\n")
    missed = failed.keys() - everywhere - listed("need a feature that is left out", failed)
    unexpected = sorted(missed - listed("pass on a real router", failed))
    for name in unexpected:
        print(f"failed: {name}\n{failed[name]}")
    print(f"{project}: {len(passed)} passed and {len(failed)} failed, of which {len(missed)} count")
    assert unexpected == []
    assert passed
    assert expression or 100 * len(passed) / (len(passed) + len(missed)) >= REQUIRED_PERCENT
