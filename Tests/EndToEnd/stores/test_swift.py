"""Runs the Swift tests that use a store again, on PostgreSQL. Each of them creates its own schema."""

import os
import re
import subprocess

import pytest
from support.paths import BUILD, ROOT
from support.postgres import Postgres

TEST_PROGRAM = BUILD / "ShardLabPackageTests.xctest"
# Longer than the Swift tests' own timeout.
TIMEOUT = 27 * 60
# They run separately, because rows would expire while their tasks wait for other tests.
EXPIRING = "RemoteStopTests"
# These suites do not use PostgreSQL, and the suite `swift` runs them.
WITHOUT_POSTGRES = """
    AsyncLock AttemptLock AttemptScore BadFile BatchWriter ClassDate CommandHistory CourseRules DataFolder
    LongComputationQueue Migration ReplacedFile Sharing ZoneFile""".split()
# The gate runs these only on SQLite. It uses PostgreSQL for connections, concurrent writers, copies, privacy and exams.
ONLY_WITH_ALL = """
    AttemptCache AttemptStatus Computation CurrentAttempt DataFile External Fairness Input LearnerName LeastSeenCase
    Member Memory PackStore People Platform Recovery Reviewer SameAttempt SavedLab SetUp""".split()

pytestmark = pytest.mark.timeout(TIMEOUT + 60)


@pytest.fixture(scope="module")
def postgres():
    assert TEST_PROGRAM.exists(), f"{TEST_PROGRAM} does not exist. Run `make build-tests`."
    # Tests run in parallel, each with its own pool, and creating a store locks all of its tables.
    with Postgres(max_connections=1000, max_locks_per_transaction=256, autovacuum="off", fsync="off") as server:
        yield server


def run_swift_tests(url, *selection, **variables):
    result = subprocess.run(
        [TEST_PROGRAM, "--testing-library", "swift-testing", *selection], cwd=ROOT, stdin=subprocess.DEVNULL,
        env=os.environ | {"SHARDLAB_TEST_POSTGRES": url} | variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, errors="replace", timeout=TIMEOUT, check=False)
    # pytest shows this if the test fails. The lines about started and passed tests would hide the failures.
    print(re.sub(r"(?m)^(\x1b\[[\d;]*m)?[◇✔].*\n", "", result.stdout))
    assert result.returncode == 0
    assert re.search(r"Test run with [1-9]", result.stdout), f"{selection} selects no tests"


@pytest.mark.parametrize("target", [
    "StorageTests", "ClassroomTests", "LabHostingTests",
    pytest.param("GradingTests", marks=pytest.mark.slow), pytest.param("LabServerTests", marks=pytest.mark.slow),
])
def test_target(url, target, sample):
    skipped = "|".join(sample(WITHOUT_POSTGRES + ONLY_WITH_ALL, []))
    run_swift_tests(
        url, "--filter", rf"^{target}\.", "--skip", rf"{EXPIRING}|\.({skipped})Tests/",
        SHARDLAB_TEST_ALL=sample("0", "1"))


def test_suite_with_expiring_rows(url):
    run_swift_tests(url, "--filter", EXPIRING)
