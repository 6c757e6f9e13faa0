"""`shardlab run` stores every input that it acknowledges."""

import concurrent.futures
import contextlib
import os
import signal
import subprocess
import time

import pytest

from .rounds import rounds
from .terminal import LIST_STORED, acknowledged, arguments, inserts, listed, stored

KILLS = 10
INPUTS = 12
START_SECONDS = 0.1
INPUT_SECONDS = 0.01


@pytest.mark.slow
def test_concurrent_learners_share_a_data_folder(program, data, sample):
    def type_all(learner):
        items = [f"{learner}-{number}" for number in range(10)]
        assert acknowledged(program.output(*arguments(data, learner), input=inserts(items))) == set(items)

    learners = [f"learner{number}" for number in range(sample(20, 40))]
    with concurrent.futures.ThreadPoolExecutor(len(learners)) as pool:
        list(pool.map(type_all, learners))


@rounds(sampled=1, full=20)
def test_kills_lose_no_acknowledged_input(program, data, rng, _round):
    expected = set()
    for kill in range(KILLS):
        output = run_and_kill(program, data, [f"{kill}-{number}" for number in range(INPUTS)], rng)
        # Each run lists what is stored before it inserts more, and so checks the runs before it.
        if (found := listed(output)) is not None:
            assert expected <= found, f"before kill {kill}"
        expected |= acknowledged(output)
    assert expected <= stored(program, data)


def run_and_kill(program, data, items, rng):
    """Kills the program while it starts, or shortly after a random number of results. Returns its output."""
    results = rng.choice([0, rng.randrange(1, INPUTS)])
    pause = rng.uniform(0, INPUT_SECONDS if results else START_SECONDS)
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    output = ""
    with program.start(*arguments(data), errors="replace", **pipes) as process:
        try:
            # If the program has already ended, its exit code shows that.
            with contextlib.suppress(BrokenPipeError):
                os.write(process.stdin.fileno(), f"{LIST_STORED}\n{inserts(items)}".encode())
            while len(acknowledged(output)) < results and (line := process.stdout.readline()):
                output += line
            time.sleep(pause)
        finally:
            process.kill()
        output += process.stdout.read()
    assert process.returncode == -signal.SIGKILL, output
    return output
