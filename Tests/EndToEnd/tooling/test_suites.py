"""`.ci/test` and `.ci/run`, in a repository whose suites are shell commands."""

import os
import random
import re
import shutil
import subprocess
import sys
import time

import pytest
from support.paths import LAB_IDS, ROOT


@pytest.fixture
def checkout(tmp_path):
    (tmp_path / ".ci").mkdir()
    for name in ("run", "test", "batches.py", "discovery.py", "results.py", "running.py"):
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


STAND_INS = """
def stand_in(name, tests):
    def command(some):
        return ["sh", "-ec", "; ".join(some)]

    required = exactly(tests[:1] or ["renamed"])
    batching = Batching("tests", lambda: [[test] for test in tests], required, command, size=1)
    return Suite(name, command(tests), forbidden=UNACCEPTED_RISK, batching=batching)
"""
# The runner reads the time from a file, so that a test decides when a deadline passes.
WITH_CLOCK = """
import os, runpy, sys, time
time.time = lambda: os.stat(".build/clock").st_mtime
sys.path.insert(0, ".ci")
runpy.run_path(".ci/test", run_name="__main__")
"""
DEADLINES = ["--soft-deadline", 78 * 60, "--deadline", 87 * 60]


def at(minute):
    return f"touch -d @{minute * 60} .build/clock"


def last_output(minute):
    return f"touch -d @{minute * 60} /dev/stdout"


def work_until(minute):
    return f"{last_output(minute)}; {at(minute)}; exec sleep 600"


def hang(start, end):
    return f"{last_output(start)}; {at(end)}; exec sleep 600"


def run(checkout, suites, *options):
    """Each suite is a command, or a list of commands of which the first is required. The clock starts at minute 1."""
    tests = {name: [each] if isinstance(each, str) else each for name, each in suites.items()}
    levels = f"LEVELS = {{'level': lambda: [stand_in(*item) for item in {tests!r}.items()]}}\n"
    (checkout / ".ci/suites.py").write_text((ROOT / ".ci/suites.py").read_text() + STAND_INS + levels)
    subprocess.run(f"mkdir -p .build; {at(1)}", shell=True, cwd=checkout, check=True)
    command = [sys.executable, "-c", WITH_CLOCK, "level", *map(str, options)]
    return subprocess.run(command, cwd=checkout, capture_output=True, text=True)


def summary(result):
    """The lines after the blank one, without times."""
    return [re.sub(r" +", " ", re.sub(r"\d+ s +\d+ s CPU", "", line))
            for line in result.stdout.rpartition("\n\n")[2].strip().splitlines()]


def test_run_ends_with_skips_by_reason_then_suites_and_total(checkout):
    swift = """printf '%s\\n' '➜ Suite S skipped: "no proxy"' '➜ Test "a" skipped: "no proxy"' \\
        '➜ Test b() skipped: "only with --all"' '✔ Test c() passed after 0.1 seconds.' '3 tests passed'"""
    python = "echo 'SKIPPED [2] test_a.py:3: no proxy'; echo 'the cause'; echo '1 failed'; exit 1"
    result = run(checkout, {"swift": swift, "python": python}, "--rotation", 7)
    assert result.returncode == 1
    assert "    the cause\n" in result.stdout
    assert summary(result) == [
        "Skipped 3 tests: no proxy", "Skipped 1 test: only with --all", "ok swift 3 tests passed",
        "FAILED python 1 failed", "FAILED total 1 of 2 passed; failed: python",
        "To repeat what failed: make test-level ROTATION=7 SUITES='python'"]


def test_no_time_fails(checkout):
    result = run(checkout, {"one": ["true", "echo"]}, "--deadline", 1)
    assert result.returncode == 1
    assert "not started before the deadline" in result.stdout


def test_required_sample_that_is_too_slow_fails(checkout):
    result = run(checkout, {"one": [work_until(87), "true"]}, *DEADLINES)
    assert result.returncode == 1
    assert "required tests were still running" in result.stdout


def test_required_samples_run_first_and_after_the_soft_deadline(checkout):
    result = run(checkout, {"one": [at(86), "false"], "two": "echo fine"}, *DEADLINES, "--jobs", 1, "--rotation", 7)
    assert result.returncode == 0
    assert summary(result) == [
        "partial one 1 of 2 tests ran", "ok two fine", "ok total 1 of 2 passed in full; partial: one",
        "The required samples ended at minute 86; their deadline is minute 87.",
        "To run the partial suites in full: make test-level ROTATION=7 SUITES='one'"]


def test_summary_has_the_minute_at_which_the_last_required_sample_ended(checkout):
    result = run(checkout, {"one": [at(50), at(70)], "two": [at(61), at(75)]}, *DEADLINES, "--jobs", 1)
    assert summary(result)[-2:] == [
        "ok total 2 of 2 passed", "The required samples ended at minute 61; their deadline is minute 87."]


def test_stopped_tests_do_not_count_as_passed(checkout):
    for _ in range(2):
        result = run(checkout, {"one": ["true", work_until(78)]}, *DEADLINES, "--continue")
        assert result.returncode == 0
        assert summary(result)[0] == "partial one 1 of 2 tests ran"


@pytest.mark.parametrize("line", [
    "FAILED test_a.py::test_b", "..F.", "✘ Test a() recorded an issue", "a/b: 1 of 9 tests failed with 1 seed.",
    'b.md:3: risk "x"', "seed 3 failed; replay: x", "seed 3: crashes with signal 4",
])
def test_failure_before_a_slow_test_counts(checkout, line):
    result = run(checkout, {"one": ["true", f"echo '{line}'; {work_until(78)}"]}, *DEADLINES)
    assert result.returncode == 1
    assert "FAILED total 0 of 1 passed; failed: one" in summary(result)


def test_one_failed_batch_fails_its_suite(checkout):
    result = run(checkout, {"one": ["true", "echo broken; false", "echo"]}, *DEADLINES)
    assert result.returncode == 1
    assert summary(result)[0] == "FAILED one 2 of 3 tests ran in batches that passed; broken"


def test_summary_names_the_failed_tests_of_every_batch(checkout):
    swift = "✘ Test a() recorded an issue at A.swift:3:9"
    python = "FAILED test_b.py::test_b - assert 1 == 2"
    batches = [f"printf '%s\\n' 'details' '{line}' '1 failed'; false" for line in (swift, python)]
    result = run(checkout, {"one": batches}, *DEADLINES)
    assert summary(result)[:4] == [
        "FAILED one 0 of 2 tests ran in batches that passed; 1 failed", f" {swift}", f" {python}",
        "FAILED total 0 of 1 passed; failed: one"]


def test_suite_without_a_required_test_fails(checkout):
    result = run(checkout, {"one": []}, *DEADLINES)
    assert summary(result)[0] == "FAILED one no test matches the required pattern ^renamed$"


def test_only_a_silent_suite_times_out(checkout):
    assert run(checkout, {"one": f"{last_output(971)}; {at(1000)}; sleep 0.5"}).returncode == 0
    assert summary(run(checkout, {"one": hang(1, 32)}))[0] == "FAILED one no output for 1800 s"


SWIFT_WITH_A_HANGING_TEST = """◇ Test run started.
◇ Suite Locks started.
◇ Test opens() started.
◇ Test "Waits for a lock" started.
◇ Test closes(_:) started.
◇ Test case passing 1 argument x → 1 to closes(_:) started.
✔ Test opens() passed after 0.008 seconds.
✔ Test closes(_:) with 1 test case passed after 0.007 seconds."""


@pytest.mark.parametrize("start", [60, 77])
def test_optional_batch_that_hangs_fails_and_is_named(checkout, start):
    """The second one has been silent for only a minute at the soft deadline."""
    (checkout / "output").write_text(SWIFT_WITH_A_HANGING_TEST)
    command = f"cat output; {last_output(start)}; {at(start + 1)}; sleep 0.3; {hang(start, start + 9)}"
    result = run(checkout, {"one": ["true", command]}, *DEADLINES, "--rotation", 7)
    assert result.returncode == 1
    assert f"one.1 failed: no output for 480 s\n    $ SHARDLAB_ROTATION=7 sh -ec '{command}'\n" in result.stdout
    assert re.findall("Unfinished: (.*)", result.stdout) == ['"Waits for a lock"']


def test_slow_optional_batch_is_stopped_at_its_next_output(checkout):
    command = f"{last_output(77)}; {at(84)}; sleep 0.3; touch .build/survived; echo .; exec sleep 600"
    result = run(checkout, {"one": ["true", command]}, *DEADLINES)
    assert result.returncode == 0 and (checkout / ".build/survived").exists()
    assert summary(result)[0] == "partial one 1 of 2 tests ran"


def test_the_deadline_stops_an_optional_batch_that_may_still_be_working(checkout):
    result = run(checkout, {"one": ["true", hang(77, 80)]}, "--soft-deadline", 78 * 60, "--deadline", 80 * 60)
    assert result.returncode == 0


@pytest.mark.parametrize("output", [
    "SKIPPED [2] test_a.py:3: no root\n2 skipped in 0.1s",
    '➜ Test a() skipped: "no root"\n✔ Suite S passed after 0.1 seconds.\n'
    "✔ Test run with 1 test in 1 suite passed after 0.1 seconds.",
], ids=["pytest", "swift"])
def test_required_sample_that_only_skips_fails(checkout, output):
    skip = f"echo '{output}'"
    result = run(checkout, {"one": [skip, "true"], "two": ["true", skip]}, *DEADLINES)
    assert result.returncode == 1
    assert summary(result)[1:3] == [
        "FAILED one 1 of 2 tests ran in batches that passed; every test was skipped", "ok two 2 of 2 tests ran"]
    result = run(checkout, {"one": skip})
    assert result.returncode == 0 and summary(result)[1] == "skipped one every test was skipped"


def test_required_sample_may_skip_some_tests(checkout):
    output = "SKIPPED [2] test_a.py:3: no root\n1 passed, 2 skipped in 0.1s"
    assert run(checkout, {"one": f"echo '{output}'"}, *DEADLINES).returncode == 0


def test_every_test_comes_first_for_some_commit(checkout):
    suites = {name: ["true", *(f"echo {name}{n} >>.build/ran; {at(78)}" for n in (1, 2))] for name in "ab"}

    def first():
        run(checkout, suites, *DEADLINES, "--jobs", 1)
        return (checkout / ".build/ran").read_text().split()[-1]

    seen = {first(), first()}
    assert len(seen) == 1
    for number in range(60):
        if len(seen) < 4:
            commit(checkout, str(number))
            seen.add(first())
    assert seen == {"a1", "a2", "b1", "b2"}


def test_continue_runs_only_what_has_not_passed(checkout):
    commands = {"good": "true", "bad": "false"}
    run(checkout, commands)
    assert re.findall(r"Running (\w+)", run(checkout, commands, "--continue").stdout) == ["bad"]


def test_ci_gives_only_the_integration_suites_deadlines(checkout):
    (checkout / "Makefile").write_text(
        "run setup-integration build test test-integration:\n\t@echo $@ $(SOFT_DEADLINE) $(DEADLINE)\n")
    start = int(time.time())
    lines = subprocess.check_output([checkout / ".ci/run"], env={"PATH": os.environ["PATH"]}, text=True).splitlines()
    assert lines[:2] == ["run", "test"]
    soft, hard = map(int, lines[-1].removeprefix("test-integration ").split())
    assert start <= soft - 78 * 60 == hard - 87 * 60 <= time.time()


def test_integration_has_every_folder_and_proves_every_lab_once(suites):
    by_name = {suite.name: suite for suite in suites["integration"]()}
    tests = ROOT / "Tests/EndToEnd"
    assert {file.relative_to(tests).parts[0] for file in tests.rglob("test_*.py")} <= by_name.keys()
    batches = by_name["labs"].batching.split(random.Random(1))
    assert sorted(lab for batch in batches for lab in batch.command[2:-1]) == LAB_IDS


def test_the_two_labs_that_changed_last_are_required(suites, checkout, monkeypatch):
    monkeypatch.chdir(checkout)
    (checkout / "labs/t").mkdir(parents=True)
    for name in [*"abcdefgh", "a.test", "enhancements"]:
        (checkout / f"labs/t/{name}.md").touch()
        subprocess.run(["git", "add", "labs"], check=True)
        commit(checkout, name)
    required, *_ = suites["strict"](suites["lab_ids"]()).batching.split(random.Random(1))
    assert required.command[2:-1] == [f"t/{name}" for name in "ah"]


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
    levels = f"\nPROGRAM = {str(program_path)!r}\nLEVELS = {{'level': lambda: [strict(['lab.md'])]}}\n"
    (checkout / ".ci/suites.py").write_text((ROOT / ".ci/suites.py").read_text() + levels)
    result = subprocess.run([checkout / ".ci/test", "level"], capture_output=True, text=True)
    assert result.returncode == status, result.stdout
