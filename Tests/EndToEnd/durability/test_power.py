"""Every input acknowledged before a power failure is stored, whichever unsynced writes the disk loses.

The program runs with filelog.c, which records its writes and syncs. For each power failure the record is replayed up to
a random point, and the program is started with what a disk may hold then.
"""

import shutil
import subprocess
from pathlib import Path

import pytest
from support.learners import write_lab
from support.program import Program
from support.tools import require
from support.waiting import TIMEOUT

from .disk import Disk, read_log
from .rounds import rounds
from .terminal import acknowledged, arguments, inserts, stored

FAILURES = 20
RUNS = 2
INPUTS = 20


@pytest.fixture(scope="module")
def operations(program_path, tmp_path_factory):
    """The file operations of one run that creates the database and one that reopens it."""
    folder = tmp_path_factory.mktemp("recording")
    program, data, log, library = Program(program_path, folder), folder / "data", folder / "log", folder / "filelog.so"
    compiler, source = shutil.which("clang") or require("cc"), Path(__file__).with_name("filelog.c")
    subprocess.check_call([compiler, "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source], timeout=TIMEOUT)
    write_lab(folder)
    data.mkdir()
    env = {"LD_PRELOAD": str(library), "LOGGED_FOLDER": str(data), "LOG": str(log)}
    for run in range(RUNS):
        items = [f"{run}-{number}" for number in range(INPUTS)]
        assert acknowledged(program.output(*arguments(data), input=inserts(items), env=env)) == set(items)

    recorded = read_log(log)
    # The power failures would prove little if the record were incomplete.
    is_complete = replayed(recorded).contents() == {path.name: path.read_bytes() for path in data.iterdir()}
    assert is_complete, "filelog.c misses a function that writes the files"
    return recorded


def replayed(operations):
    disk = Disk()
    for operation in operations:
        disk.apply(operation)
    return disk


@rounds(sampled=1, full=10)
def test_power_failures_lose_no_acknowledged_input(program, data, operations, rng, _round):
    for _ in range(FAILURES):
        end = rng.randrange(len(operations))
        disk = replayed(operations[:end])
        data.mkdir()
        for name, content in disk.after_power_failure(rng).items():
            (data / name).write_bytes(content)
        assert acknowledged(disk.printed.decode()) <= stored(program, data), f"after {end} operations"
        shutil.rmtree(data)
