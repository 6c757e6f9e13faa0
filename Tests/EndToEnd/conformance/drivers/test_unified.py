"""Each file of unified tests is translated into mongosh input and run in an empty lab with two shards."""

import json
import random
import shutil
import warnings
from pathlib import Path

import pytest
from support.paths import TOOLS
from support.program import Program
from support.slow import slow_except
from support.tools import missing

from ..known_failures import reason_for
from .playing import play, run

TESTS = TOOLS / "pymongo-tests/test"
FOLDERS = [
    "crud/unified", "sessions", "transactions", "transactions-convenient-api", "collection_management",
    "index_management", "retryable_writes", "retryable_reads", "run_command", "read_write_concern",
]  # fmt: skip
SAMPLE = 15
KNOWN = json.loads(Path(__file__).with_name("known-failures.json").read_text())

if not TESTS.exists():
    missing("pymongo's test suite")


def pytest_generate_tests(metafunc):
    if "name" in metafunc.fixturenames:
        files = [file for folder in FOLDERS for file in sorted((TESTS / folder).rglob("*.json"))]
        unified = [file for file in files if "schemaVersion" in json.loads(file.read_bytes())]
        names = [str(file.relative_to(TESTS).with_suffix("")) for file in unified]
        sampled = random.Random(metafunc.config.getoption("seed")).sample(names, SAMPLE)
        metafunc.parametrize("name", slow_except(names, sampled))


@pytest.fixture(scope="module")
def data(program_path, tmp_path_factory):
    """A data folder with a store, which takes longer to create than most files take to run."""
    program = Program(program_path, tmp_path_factory.mktemp("drivers"))
    run(program, [])
    return program.folder / "data"


@pytest.fixture
def program(program, data):
    shutil.copytree(data, program.folder / "data")
    return program


def test_file(program, name):
    verdicts = play(program, name, json.loads((TESTS / f"{name}.json").read_bytes()))
    for verdict in verdicts:
        print(f"{verdict.outcome}: {verdict.name}", *filter(None, [verdict.reason]), *verdict.details, sep="\n    ")
    listed = {verdict.outcome for verdict in verdicts if reason_for(verdict.name, KNOWN)}
    if listed and "failed" not in listed:
        warnings.warn(f"{name} is listed in known-failures.json, but does not fail", stacklevel=1)
    unexpected = [one for one in verdicts if one.outcome == "failed" and not reason_for(one.name, KNOWN)]
    assert not unexpected, "\n".join(f"{verdict.name}: {verdict.reason}" for verdict in unexpected)


def test_the_runner_gives_known_verdicts(program):
    """A runner that passed everything would otherwise go unnoticed."""
    insert = {"name": "insertOne", "object": "c", "arguments": {"document": {"_id": 1}}}
    find = {"name": "find", "object": "c", "arguments": {"filter": {}}}
    operations = {
        "passed": [insert, find | {"expectResult": [{"_id": 1}]}],
        "failed": [insert, find | {"expectResult": [{"_id": 2}]}],
        "not applicable": [insert, {"name": "anOperationThatDoesNotExist", "object": "c"}],
    }
    file = {
        "createEntities": [
            {"client": {"id": "m"}},
            {"database": {"id": "d", "client": "m", "databaseName": "runner"}},
            {"collection": {"id": "c", "database": "d", "collectionName": "checks"}},
        ],
        "initialData": [{"databaseName": "runner", "collectionName": "checks", "documents": []}],
        "tests": [{"description": expected, "operations": steps} for expected, steps in operations.items()],
    }
    outcomes = {verdict.name: verdict.outcome for verdict in play(program, "runner", file)}
    assert outcomes == {f"runner: {expected}": expected for expected in operations}
