"""`.ci/test`, in a repository with stand-in suites, and the suites of the real levels."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from support.paths import ROOT

ENVIRONMENT = {"PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}", "PYTHONDONTWRITEBYTECODE": "1"}


@pytest.fixture
def checkout(tmp_path):
    (tmp_path / ".ci").mkdir()
    for name in ("test", "results.py", "running.py"):
        shutil.copy(ROOT / ".ci" / name, tmp_path / ".ci")
    (tmp_path / ".gitignore").write_text(".build\n")
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    subprocess.run(
        ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--allow-empty", "-qm", "first"],
        cwd=tmp_path, check=True)
    return tmp_path


def run(checkout, commands, *options, **variables):
    """Each shell command is a suite."""
    levels = f"LEVELS = {{'level': lambda: [Suite(n, ['sh', '-ec', c]) for n, c in {commands!r}.items()]}}\n"
    (checkout / ".ci/suites.py").write_text((ROOT / ".ci/suites.py").read_text() + levels)
    command = [sys.executable, ".ci/test", "level", *options]
    return subprocess.run(command, cwd=checkout, env=ENVIRONMENT | variables, capture_output=True, text=True)


def silent_for(minutes, suite):
    """A command that backdates the suite's last output."""
    return f"touch -d '{minutes} minutes ago' .build/logs/{suite}.log"


def summary(result):
    """The lines after the blank one, without times."""
    return [re.sub(r" +", " ", re.sub(r"\d+ s +\d+ s CPU", "", line))
            for line in result.stdout.rpartition("\n\n")[2].strip().splitlines()]


def test_run_ends_with_skips_by_reason_then_suites_and_total(checkout):
    swift = """printf '%s\\n' '➜ Suite S skipped: "no proxy"' '➜ Test "a" skipped: "no proxy"' \\
        '➜ Test b() skipped: "only with --all"' '✔ Test c() passed after 0.1 seconds.' '3 tests passed'"""
    python = "echo 'SKIPPED [2] test_a.py:3: no proxy'; echo 'the cause'; echo '1 failed'; exit 1"
    result = run(checkout, {"swift": swift, "python": python})
    assert result.returncode == 1
    assert "    the cause\n" in result.stdout
    assert summary(result) == [
        "Skipped 3 tests: no proxy", "Skipped 1 test: only with --all", "ok swift 3 tests passed",
        "FAILED python 1 failed", "FAILED total 1 of 2 passed; failed: python",
        "To repeat what failed: make test-level SUITES='python'"]


@pytest.mark.parametrize("line", [
    "✘ Test a() recorded an issue at A.swift:3:9", "FAILED test_b.py::test_b - assert 1 == 2",
    "a/b: 1 of 9 tests failed with 1 seed.",
], ids=["swift", "pytest", "lab"])
def test_summary_names_the_failed_tests(checkout, line):
    result = run(checkout, {"one": f"printf '%s\\n' 'details' '{line}' '1 failed'; false"})
    assert summary(result)[:3] == ["FAILED one 1 failed", f" {line}", "FAILED total 0 of 1 passed; failed: one"]


SWIFT_WITH_A_HANGING_TEST = """◇ Test run started.
◇ Suite Locks started.
◇ Test opens() started.
◇ Test "Waits for a lock" started.
◇ Test closes(_:) started.
◇ Test case passing 1 argument x → 1 to closes(_:) started.
✔ Test opens() passed after 0.008 seconds.
✔ Test closes(_:) with 1 test case passed after 0.007 seconds."""


def test_silent_suite_fails_and_names_its_unfinished_tests(checkout):
    (checkout / "output").write_text(SWIFT_WITH_A_HANGING_TEST)
    result = run(checkout, {
        "slow": f"{silent_for(29, 'slow')}; sleep 0.5; echo done",
        "hung": f"cat output; {silent_for(31, 'hung')}; exec sleep 600"})
    assert summary(result)[:2] == ["ok slow done", "FAILED hung no output for 1800 s"]
    assert re.findall("Unfinished: (.*)", result.stdout) == ['"Waits for a lock"']


@pytest.mark.parametrize("output", [
    "SKIPPED [2] test_a.py:3: no root\n2 skipped in 0.1s",
    '➜ Test a() skipped: "no root"\n✔ Suite S passed after 0.1 seconds.\n'
    "✔ Test run with 1 test in 1 suite passed after 0.1 seconds.",
], ids=["pytest", "swift"])
def test_suite_that_only_skips_fails_in_ci(checkout, output):
    commands = {"one": f"echo '{output}'"}
    assert summary(run(checkout, commands, CI="true"))[1] == "FAILED one every test was skipped"
    assert summary(run(checkout, commands))[1] == "skipped one every test was skipped"


def test_suite_may_skip_some_tests_in_ci(checkout):
    output = "SKIPPED [2] test_a.py:3: no root\n1 passed, 2 skipped in 0.1s"
    assert run(checkout, {"one": f"echo '{output}'"}, CI="true").returncode == 0


def test_continue_runs_only_what_has_not_passed(checkout):
    commands = {"good": "true", "bad": "false"}
    run(checkout, commands)
    assert re.findall(r"Running (\w+)", run(checkout, commands, "--continue").stdout) == ["bad"]


def test_check_passes_only_if_every_suite_has_passed_on_this_commit(checkout):
    commands = {"one": "true", "two": "true"}

    def refusal():
        result = run(checkout, commands, "--check")
        assert (result.returncode, result.stdout) == (1 if result.stderr else 0, "")
        return result.stderr

    run(checkout, commands, "one")
    assert refusal() == "Not passed on this commit: two\nRun: make test-level CONTINUE=1\n"
    run(checkout, commands, "--continue")
    assert refusal() == ""
    (checkout / "new.txt").write_text("a change")
    assert "one two" in refusal()


def test_ci_runs_each_swift_target_once(suites):
    [chosen], [skipped] = (
        [suite.command[-2:] for suite in suites[level]() if suite.name == "swift"] for level in ("quick", "integration"))
    assert (chosen[0], skipped) == ("--filter", ["--skip", chosen[1]])
    targets = {folder.name for folder in ROOT.glob("Tests/*/*Tests") if re.search(chosen[1], f"{folder.name}.Suite/")}
    assert len(targets) == chosen[1].count("|") + 1
    assert "BSONTests" in targets


@pytest.fixture
def sample_tests(checkout):
    """A file of tests under the real conftest.py."""
    tests = checkout / "Tests/EndToEnd"
    tests.mkdir(parents=True)
    (tests / "support").symlink_to(ROOT / "Tests/EndToEnd/support")
    for name in ("conftest.py", "pytest.ini"):
        shutil.copy(ROOT / "Tests/EndToEnd" / name, tests)
    return tests / "test_sample.py"


@pytest.mark.parametrize(("options", "passed"), [("", ["fast"]), ("-m slow", ["slow"]), ("--all", ["fast", "slow"])])
def test_slow_tests_run_only_on_request(checkout, sample_tests, options, passed):
    sample_tests.write_text("import pytest\ndef test_fast(): pass\n@pytest.mark.slow\ndef test_slow(): pass\n")
    run(checkout, {"one": f"pytest -rp {options} {sample_tests}"})
    assert re.findall(r"PASSED .*::test_(\w+)", (checkout / ".build/logs/one.log").read_text()) == passed


def test_stopped_pytest_names_its_running_test(checkout, sample_tests):
    command = f"{silent_for(31, 'one')}; exec sleep 600"
    sample_tests.write_text(f"import subprocess\ndef test_hanging(): subprocess.run({command!r}, shell=True)\n")
    result = run(checkout, {"one": f"exec pytest --quiet {sample_tests}"})
    assert "Unfinished: test_sample.py::test_hanging" in result.stdout


def test_weekly_workflow_runs_each_suite_once(suites):
    workflow = (ROOT / ".github/workflows/weekly.yml").read_text()
    listed = " ".join(re.findall(r" suites: (.*)", workflow)).split()
    assert sorted(listed) == sorted(suite.name for suite in suites["everything"]())
