"""The pytest plugin, installed from the wheel."""

import re
import signal

import pytest
from package.using import LAB, run
from support.paths import ROOT
from support.processes import is_running
from support.waiting import eventually

from .user import PYTHON


@pytest.fixture
def run_pytest(user, project_python, request):
    """Runs pytest as the user, on files with these names and texts."""

    def run_pytest(files, python=(project_python,)):
        folder = user.home / request.node.name
        folder.mkdir(mode=0o755)
        for name, text in files.items():
            (folder / name).write_text(text)
        return run(*python, "-m", "pytest", "-q", "--strict-markers", "-pno:cacheprovider", folder, **user.options)

    return run_pytest


def test_the_examples_of_the_manual(run_pytest):
    page = (ROOT / "Docs/connect/Drivers.md").read_text()
    result = run_pytest(dict(re.findall(r"```python\n# (\S+\.py)\n(.*?)```", page, re.S)))
    assert result.returncode == 0, result.stdout
    assert f"{page.count('def test_')} passed" in result.stdout


MARKERS = """
import pymongo, pytest

pytestmark = pytest.mark.shardlab(shards=3, routers=2)

def size(cluster):
    with pymongo.MongoClient(cluster.uri) as client:
        # This would fail in a cluster that another test has used.
        client.db.a.insert_one({"_id": 1})
        return len(client.admin.command("listShards")["shards"]), len(cluster.ports)

def test_module(shardlab):
    assert size(shardlab) == (3, 2)

@pytest.mark.shardlab(shards=1)
def test_own(shardlab):
    assert size(shardlab) == (1, 2)

@pytest.mark.shardlab(replicas=2)
def test_bad_value(shardlab): ...

@pytest.mark.shardlab(shard=2)
def test_bad_name(shardlab): ...

@pytest.mark.shardlab(2)
def test_no_name(shardlab): ...
"""


def test_markers(run_pytest):
    report = run_pytest({"test_markers.py": MARKERS}).stdout
    assert "2 passed, 3 errors" in report
    for message in ["must be 1, 3, 5 or 7", "unexpected keyword argument 'shard'", "only keyword arguments"]:
        assert message in report


FAULTS = """
import pymongo, pytest

@pytest.fixture
def client(shardlab):
    with pymongo.MongoClient(shardlab.uri, timeoutMS=5000) as client:
        client.db.a.insert_one({})
        yield client
        assert shardlab.faults.active() == []
        # The driver may not have noticed yet that its connection was closed. It retries a read, but no drop.
        client.db.a.find_one()
        client.db.a.drop()

@pytest.mark.parametrize("fault", ["kill", "pause", "isolate"])
def test_router(shardlab, client, fault):
    getattr(shardlab.faults, fault)("mongos")

@pytest.mark.shardlab(shards=0)
@pytest.mark.parametrize("fault", ["kill", "pause"])
def test_primary(shardlab, client, fault):
    getattr(shardlab.faults, fault)("rs0")

def test_closed(shardlab):
    shardlab.close()
"""


def test_faults_end_before_other_fixtures_are_torn_down(run_pytest):
    result = run_pytest({"test_faults.py": FAULTS})
    assert result.returncode == 0 and "6 passed" in result.stdout, result.stdout


@pytest.mark.slow
def test_pip_target_with_the_oldest_pytest(run_pytest, user, wheel, project_python):
    target = user.home / "target"
    wheels = [user.receive(wheel), *user.receive_wheels("oldest-pytest")]
    user.run(project_python, "-m", "pip", "install", "--no-compile", "--target", target, *wheels)
    python = ["/usr/bin/env", f"PYTHONPATH={target}", "PATH=/nonexistent", "PYTEST_ADDOPTS=-k router", PYTHON, "-S"]
    assert "6.2" in user.run(*python, "-c", "import pytest; print(pytest.__version__)")
    result = run_pytest({"test_faults.py": FAULTS}, python)
    assert result.returncode == 0 and "3 passed" in result.stdout, result.stdout
    assert LAB in user.run(target / "bin/shardlab", "list")


@pytest.mark.slow
def test_uv_with_symbolic_links(run_pytest, user, wheel, project_python):
    user.run(project_python, "-m", "pip", "install", *user.receive_wheels("uv"))
    uv, python = project_python.with_name("uv"), user.home / "linked/bin/python"
    user.run(uv, "venv", "--offline", "--python", PYTHON, "linked")
    wheels = [user.receive(wheel), *user.receive_wheels("wheels")]
    user.run(uv, "pip", "install", "--offline", "--link-mode=symlink", "--python", python, *wheels)
    result = run_pytest({"test_faults.py": FAULTS}, ["/usr/bin/env", "PATH=/nonexistent", python])
    assert result.returncode == 0 and "6 passed" in result.stdout, result.stdout
    assert LAB in user.run(python.with_name("shardlab"), "list")


KILLED = """
import os, signal

def test_killed(shardlab, capfd):
    with capfd.disabled():
        print("sandbox", shardlab.pid, flush=True)
    os.kill(os.getpid(), signal.SIGKILL)
"""


def test_the_sandbox_exits_when_pytest_is_killed(run_pytest):
    result = run_pytest({"test_killed.py": KILLED})
    assert result.returncode == -signal.SIGKILL, result.stdout
    pid = int(re.search(r"sandbox (\d+)", result.stdout)[1])
    eventually(lambda: not is_running(pid), "the sandbox to exit")
