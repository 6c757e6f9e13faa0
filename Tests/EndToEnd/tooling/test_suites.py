"""`.ci/test` and `.ci/run`, in a repository whose suites are shell commands."""

import os
import re
import runpy
import shutil
import subprocess
import time

import pytest
from support.paths import LAB_IDS, ROOT

pytestmark = pytest.mark.quick


@pytest.fixture
def checkout(tmp_path):
    (tmp_path / ".ci").mkdir()
    for name in ("run", "test", "results.py"):
        shutil.copy(ROOT / ".ci" / name, tmp_path / ".ci")
    (tmp_path / ".gitignore").write_text(".build\n")
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    commit(tmp_path, "first")
    return tmp_path


def commit(checkout, message):
    date = "2000-01-01T00:00:00Z"
    subprocess.run(
        ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--allow-empty", "-qm", message],
        cwd=checkout, check=True, env=os.environ | {"GIT_AUTHOR_DATE": date, "GIT_COMMITTER_DATE": date})


def run(checkout, commands, *options):
    suites = ", ".join(f"Suite({name!r}, ['sh', '-c', {command!r}])" for name, command in commands.items())
    (checkout / ".ci/suites.py").write_text(
        (ROOT / ".ci/suites.py").read_text() + f"\nLEVELS = {{'level': lambda: [{suites}]}}\n")
    return subprocess.run([checkout / ".ci/test", "level", *map(str, options)], capture_output=True, text=True)


def summary(result):
    """The lines after the blank one, without times."""
    return [re.sub(r" +", " ", re.sub(r"\d+ s +\d+ s CPU", "", line))
            for line in result.stdout.rpartition("\n\n")[2].splitlines()]


def test_run_ends_with_skips_by_reason_then_suites_and_total(checkout):
    swift = """printf '%s\\n' '➜ Suite S skipped: "no proxy"' '➜ Test "a" skipped: "no proxy"' \\
        '➜ Test b() skipped: "only with --all"' '3 tests passed'"""
    python = "echo 'SKIPPED [2] test_a.py:3: no proxy'; echo 'the cause'; echo '1 failed'; exit 1"
    result = run(checkout, {"swift": swift, "python": python})
    assert result.returncode == 1
    assert "    the cause\n" in result.stdout
    assert summary(result) == [
        "Skipped 3 tests: no proxy", "Skipped 1 test: only with --all", "ok swift 3 tests passed",
        "FAILED python 1 failed", "FAILED total 1 of 2 passed; failed: python"]


def test_deadline_names_what_it_stopped_and_left_out(checkout):
    result = run(checkout, {"one": "exec sleep 60", "two": "exec sleep 60"}, "--jobs", 1, "--deadline", time.time() + 5)
    assert result.returncode == 0
    assert summary(result)[-1] in [
        f"ok total 0 of 2 passed; stopped: {first}; left out: {second}"
        for first, second in (("one", "two"), ("two", "one"))]


@pytest.mark.parametrize("line", ["FAILED test_a.py::test_b", "..F."])
def test_failure_before_the_deadline_counts(checkout, line):
    result = run(checkout, {"one": f"echo '{line}'; exec sleep 60"}, "--deadline", time.time() + 5)
    assert result.returncode == 1
    assert summary(result)[-1] == "FAILED total 0 of 1 passed; failed: one"


def test_order_depends_on_the_commit_only_near_a_deadline(checkout):
    names = list("abcdefghijkl")

    def order(*options):
        return re.findall(r"Running (\w)", run(checkout, dict.fromkeys(names, "true"), "--jobs", 12, *options).stdout)

    deadline = ("--deadline", time.time() + 600)
    assert order() == names
    assert order("--deadline", time.time() + 3600) == names
    first = order(*deadline)
    assert sorted(first) == names
    assert order(*deadline) == first
    commit(checkout, "second")
    assert order(*deadline) != first


def test_continue_runs_only_what_has_not_passed(checkout):
    commands = {"good": "true", "bad": "false"}
    run(checkout, commands)
    assert re.findall(r"Running (\w+)", run(checkout, commands, "--continue").stdout) == ["bad"]


def test_ci_gives_only_the_integration_suites_a_deadline(checkout):
    (checkout / "Makefile").write_text("run setup-integration build test test-integration:\n\t@echo $@ $(DEADLINE)\n")
    start = int(time.time())
    environment = {"PATH": os.environ["PATH"]}
    *_, quick, integration = subprocess.check_output([checkout / ".ci/run"], env=environment, text=True).splitlines()
    assert quick == "test"
    assert start <= int(integration.removeprefix("test-integration ")) - 82 * 60 <= time.time()


def test_ci_proves_every_lab_once(monkeypatch):
    monkeypatch.chdir(ROOT)
    levels = runpy.run_path(".ci/suites.py")["LEVELS"]
    commands = [suite.command for level in ("quick", "integration") for suite in levels[level]()]
    assert sorted(lab for command in commands if command[-1] == "--strict" for lab in command[2:-1]) == LAB_IDS


@pytest.mark.parametrize(("keys", "status"), [("", 1), ("accepts: { weak-write-concern: It is a test. }", 0)])
def test_a_risk_in_a_solution_fails_the_labs(checkout, program_path, keys, status):
    (checkout / "lab.md").write_text(f"""---
title: Weak writes
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: {{ shards: 1 }}
---

## Weaken them

```step
minutes: 5
{keys}
```

```check "Writes wait for one member"
risks().length == 1   // Change the default write concern.
```

```shell solution
db.adminCommand({{ setDefaultRWConcern: 1, defaultWriteConcern: {{ w: 1 }} }})
```
""")
    levels = f"\nPROGRAM = {str(program_path)!r}\nLEVELS = {{'level': lambda: [strict('labs', 'lab.md')]}}\n"
    (checkout / ".ci/suites.py").write_text((ROOT / ".ci/suites.py").read_text() + levels)
    result = subprocess.run([checkout / ".ci/test", "level"], capture_output=True, text=True)
    assert result.returncode == status, result.stdout
