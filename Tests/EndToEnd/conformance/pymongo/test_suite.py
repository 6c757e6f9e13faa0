"""Runs pymongo's tests in worker processes, each with its own cluster and network namespace."""

import collections
import contextlib
import json
import os
import subprocess
import sys
import tempfile
import warnings
from pathlib import Path

import pytest
from support.paths import ROOT, TOOLS
from support.tools import missing, require
from support.waiting import TIMEOUT, eventually

from ..known_failures import reason_for
from ..network import in_new_namespace

SUITE = TOOLS / "pymongo-tests"
KNOWN = json.loads(Path(__file__).with_name("known-failures.json").read_text())
SAMPLE = 150
PARTS = 3
# The tests mostly wait for timeouts, so there are more workers than cores.
WORKERS = 4
REQUIRED_PERCENT = 98
RUN_TIMEOUT = 1700

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * RUN_TIMEOUT)]


@pytest.fixture
def run_workers(program):
    """Runs a job (see worker.py), and returns the results by test name."""
    if not (SUITE / "installed").exists():
        missing("pymongo's test suite")
    unshare = in_new_namespace()
    # The suite reads its servers, credentials and options from the environment.
    environment = {name: os.environ[name] for name in ("PATH", "TMPDIR", "LD_LIBRARY_PATH") if name in os.environ}
    environment |= {"DB_IP": "localhost", "DB_PORT": "27017", "PYTHONPATH": str(ROOT / "Tests/EndToEnd")}

    def run_workers(workers, **job):
        folder = Path(tempfile.mkdtemp(dir=program.folder))
        job |= {"program": str(program.path), "folder": str(folder), "workers": workers}
        (folder / "job.json").write_text(json.dumps(job))
        processes = []
        with contextlib.ExitStack() as stack:
            for worker in range(workers):
                command = [*unshare, sys.executable, "-m", f"{__package__}.worker", folder / "job.json", str(worker)]
                processes.append(subprocess.Popen(command, cwd=SUITE, env=environment, stdin=subprocess.DEVNULL))
                stack.callback(processes[-1].wait, TIMEOUT)
                stack.callback(processes[-1].terminate)
            eventually(lambda: all(p.poll() is not None for p in processes), "the workers", RUN_TIMEOUT, interval=0.2)
        assert [process.returncode for process in processes] == [0] * workers
        results = map(json.loads, (folder / "results.jsonl").read_text().splitlines())
        return {result["name"]: result for result in results}

    return run_workers


@pytest.fixture
def percent_passed(run_workers, pytestconfig):
    """Runs a job, and fails on an unexpected result. Tests that do not pass on MongoDB either are not counted."""

    def percent_passed(**job):
        results = run_workers(WORKERS, **job)
        passed = {name for name, result in results.items() if result["outcome"] == "passed"}
        known = {name for name in results if reason_for(name, KNOWN["pass on a real router"])}
        failed = {name for name, result in results.items() if result["outcome"] == "failed"}
        failed = {name for name in failed if not reason_for(name, KNOWN["fail on a real router too"])}
        missed = (known | failed) - passed
        if pytestconfig.getoption("recheck") and (others := sorted(results.keys() - passed)):
            require("mongod")
            on_mongodb = run_workers(1, real=True, names=others)
            missed = {name for name, result in on_mongodb.items() if result["outcome"] == "passed"}
        for name in sorted(known & passed):
            warnings.warn(f"{name} is listed in known-failures.json, but passes", stacklevel=1)
        unexpected = sorted((failed | missed) - known)
        for name in unexpected:
            print(f"{results[name]['outcome']}: {name}\n{results[name]['reason']}")
        counts = collections.Counter(result["outcome"] for result in results.values())
        print(f"{dict(counts)}; {len(missed)} more pass on a real router")
        assert unexpected == []
        assert passed
        return 100 * len(passed) / (len(passed) + len(missed))

    return percent_passed


def test_sample(percent_passed, pytestconfig):
    if text := pytestconfig.getoption("pymongo_tests"):
        percent_passed(text=text)
    else:
        percent_passed(sample=SAMPLE, seed=pytestconfig.getoption("seed"))


@pytest.mark.parametrize("part", range(PARTS), ids=lambda part: f"part{part + 1}")
def test_everything(percent_passed, part):
    assert percent_passed(part=part, parts=PARTS) >= REQUIRED_PERCENT
