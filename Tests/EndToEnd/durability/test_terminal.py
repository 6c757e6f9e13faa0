"""A program that is killed with SIGKILL has stored every input that it acknowledged."""

import concurrent.futures
import os
import random
import signal
import time
from pathlib import Path

from program import LIST_STORED, Program, acknowledged, insert, lost, stored

DATA_FOLDERS = 20
KILLS_PER_FOLDER = 10
INPUTS = 12
START_SECONDS = 0.1
INPUT_SECONDS = 0.01


def prove(program: Program, generator: random.Random) -> tuple[str, list[str]]:
    seeds = [generator.getrandbits(32) for _ in range(DATA_FOLDERS)]

    def prove_folder(number: int) -> str | None:
        failure = kill_repeatedly(program, program.folder / f"data{number}", random.Random(seeds[number]))
        return failure and f"data folder {number}, {failure}"

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        failures = list(filter(None, pool.map(prove_folder, range(DATA_FOLDERS))))
    return f"{DATA_FOLDERS * KILLS_PER_FOLDER} kills", failures


def kill_repeatedly(program: Program, data: Path, generator: random.Random) -> str | None:
    """Each run lists what is stored before it inserts more, so that it checks the runs before it."""
    expected = set()
    for kill in range(KILLS_PER_FOLDER):
        status, output = run_and_kill(program, data, [f"{kill}-{number}" for number in range(INPUTS)], generator)
        if status != -signal.SIGKILL:
            return f"kill {kill}: the program had ended with exit code {status}: {output.strip()[-300:]}"
        found = stored(output)
        if found is not None and (failure := lost(expected, found)):
            return f"before kill {kill}: {failure}"
        expected |= acknowledged(output)
    failure = program.missing(data, expected)
    return failure and f"after the last kill: {failure}"


def run_and_kill(program: Program, data: Path, items: list[str], generator: random.Random) -> tuple[int, str]:
    """Kills the program while it starts, or a little after a random number of answers."""
    answers = generator.choice([0, generator.randrange(1, INPUTS)])
    pause = generator.uniform(0, INPUT_SECONDS if answers else START_SECONDS)
    output = ""
    with program.running(data, [LIST_STORED] + [insert(item) for item in items]) as process:
        while len(acknowledged(output)) < answers and (line := process.stdout.readline()):
            output += line
        time.sleep(pause)
        process.kill()
        output += process.stdout.read()
        return process.wait(), output
