"""What the program acknowledged before a power failure is stored, whichever unsynced writes the disk loses.

The program runs with filelog.c, which records its writes and syncs. For each power failure the record is played up to a
random place, and the program is started with what a disk may hold then.
"""

import concurrent.futures
import os
import random
import shutil
import subprocess
import sys
from pathlib import Path

from disk import Disk, Operation, read_log
from program import Program, acknowledged, insert

FAILURES = 200
RUNS = 2
INPUTS = 20


def prove(program: Program, generator: random.Random) -> tuple[str, list[str]]:
    operations = record(program)
    moments = [(generator.randrange(len(operations)), generator.getrandbits(32)) for _ in range(FAILURES)]

    def prove_moment(number: int) -> str | None:
        end, seed = moments[number]
        data = program.folder / f"data{number}"
        failure = fail(program, operations[:end], data, random.Random(seed))
        shutil.rmtree(data)
        return failure and f"after {end} of {len(operations)} operations: {failure}"

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        failures = list(filter(None, pool.map(prove_moment, range(FAILURES))))
    return f"{FAILURES} power failures", failures


def fail(program: Program, operations: list[Operation], data: Path, generator: random.Random) -> str | None:
    """Starts the program with what is left when the power fails after these operations."""
    disk = Disk()
    for operation in operations:
        disk.apply(operation)
    data.mkdir()
    for name, content in disk.after_power_failure(generator).items():
        (data / name).write_bytes(content)
    return program.missing(data, acknowledged(disk.printed.decode()))


def record(program: Program) -> list[Operation]:
    """What the program does when it creates its file, and when it continues with it."""
    data, log = program.folder / "recorded", program.folder / "log"
    data.mkdir()
    environment = dict(os.environ, LD_PRELOAD=str(build_library(program.folder)), LOGGED_FOLDER=str(data), LOG=str(log))
    for run in range(RUNS):
        items = [f"{run}-{number}" for number in range(INPUTS)]
        status, output = program.play(data, [insert(item) for item in items], environment=environment)
        if status != 0 or acknowledged(output) != set(items):
            sys.exit(f"power: the recorded run ended with exit code {status}: {output}")
    operations = read_log(log)
    check_completeness(operations, data)
    return operations


def check_completeness(operations: list[Operation], data: Path):
    """Everything that was written must be in the log, or the power failures would prove little."""
    disk = Disk()
    for operation in operations:
        disk.apply(operation)
    if disk.contents() != {path.name: path.read_bytes() for path in data.iterdir()}:
        sys.exit("power: the log does not explain the files. filelog.c misses a function that writes them.")


def build_library(folder: Path) -> Path:
    compiler = shutil.which("clang") or shutil.which("cc")
    if not compiler:
        sys.exit("power: there is no C compiler. Swift's toolchain has clang; add its folder to PATH.")
    library = folder / "filelog.so"
    source = Path(__file__).with_name("filelog.c")
    subprocess.run([compiler, "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source], check=True)
    return library
