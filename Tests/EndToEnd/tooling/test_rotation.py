"""`.ci/test` with the real conftest.py, on a folder of tests that record what runs."""

import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

import pytest
from support.paths import ROOT
from support.rotation import PERIOD, SEEDS
from support.waiting import eventually

TESTS = """
import time
import pytest

def record(name):
    with open("ran", "a") as file:
        print(name, file=file)

def test_required(rng):
    record(f"required-{rng.random()}")

@pytest.mark.reseeded
def test_reseeded(rng):
    record(f"reseeded-{rng.random()}")

@pytest.mark.rotating
@pytest.mark.parametrize("number", range(12))
def test_rotating(number):
    record(f"rotating-{number}")
    assert number != 5

@pytest.mark.rotating(period=2)
def test_frequent():
    record("frequent")

@pytest.mark.full
def test_hanging():
    record("full")
    time.sleep(600)
"""
LEVEL = "\nLEVELS = {'level': lambda: [pytest_folder('sample', ['test_'])]}\n"
ENVIRONMENT = {"PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}", "PYTHONDONTWRITEBYTECODE": "1"}


@pytest.fixture
def checkout(tmp_path):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    with (tmp_path / ".ci/suites.py").open("a") as suites:
        suites.write(LEVEL)
    (tmp_path / "Tests/Support/Released/0.1.0").mkdir(parents=True)
    tests = tmp_path / "Tests/EndToEnd"
    (tests / "sample").mkdir(parents=True)
    (tests / "sample/test_sample.py").write_text(TESTS)
    (tests / "support").symlink_to(ROOT / "Tests/EndToEnd/support")
    for name in ("conftest.py", "pytest.ini"):
        shutil.copy(ROOT / "Tests/EndToEnd" / name, tests)
    return tmp_path


def run(checkout, *options):
    """Returns the runner's output, and what the tests have recorded."""
    (checkout / "ran").write_text("")
    command = [sys.executable, ".ci/test", "level", *map(str, options)]
    result = subprocess.run(command, cwd=checkout, env=ENVIRONMENT, capture_output=True, text=True)
    return result.stdout, (checkout / "ran").read_text().split()


def test_every_rotating_case_and_seed_comes_up_and_a_failure_can_be_repeated(checkout):
    rotations = range(100, 100 + max(PERIOD, SEEDS))
    runs = [run(checkout, "--rotation", number, "--deadline", time.time() + 3600) for number in rotations]

    def seen(kind):
        return [name for _, ran in runs for name in ran if name.startswith(kind)]

    assert sorted(seen("rotating")) == sorted(f"rotating-{number}" for number in range(12))
    assert len(seen("frequent")) == len(rotations) // 2
    assert [len(set(seen(kind))) for kind in ("required", "reseeded", "full")] == [1, SEEDS, 0]

    [(output, ran)] = [(output, ran) for output, ran in runs if "FAILED" in output]
    number = re.search(r"To repeat what failed: make test-level ROTATION=(\d+) SUITES='sample'", output)[1]
    again, ran_again = run(checkout, "--rotation", number, "sample")
    assert "test_rotating[5]" in again and ran_again == ran


def test_a_stopped_pytest_names_its_running_test(checkout):
    command = ["pytest", "--quiet", "--all", "-k", "hanging", "Tests/EndToEnd"]
    with subprocess.Popen(command, cwd=checkout, env=ENVIRONMENT, stdout=subprocess.PIPE, text=True) as process:
        try:
            eventually((checkout / "ran").exists, "the test to start")
        finally:
            process.terminate()
        assert "Unfinished: sample/test_sample.py::test_hanging" in process.stdout.read()
