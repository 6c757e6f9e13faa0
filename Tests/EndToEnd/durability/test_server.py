"""After SIGKILL of the server or of a worker, every acknowledged input is there exactly once."""

import concurrent.futures
import contextlib
import os
import random
import signal
import time
from pathlib import Path

from hosted import Failure, Killed, Learner, Server, class_of, expect, is_running, serving, wait_until, working
from program import Program

KILLS = 200
SAMPLED_KILLS = 20
KILLS_PER_FOLDER = 10
LEARNERS = 3
INPUTS = 10
START_SECONDS = 0.1
INPUT_SECONDS = 0.01
OPTIONS = ["--workers", "2"]


def prove(program: Program, generator: random.Random) -> tuple[str, list[str]]:
    return in_folders(kill_servers, program, generator)


def prove_workers(program: Program, generator: random.Random) -> tuple[str, list[str]]:
    return in_folders(kill_workers, program, generator)


def in_folders(kill_repeatedly, program: Program, generator: random.Random) -> tuple[str, list[str]]:
    kills = KILLS if program.is_thorough else SAMPLED_KILLS
    seeds = [generator.getrandbits(32) for _ in range(kills // KILLS_PER_FOLDER)]

    def prove_folder(number: int) -> str | None:
        try:
            kill_repeatedly(program, program.folder / f"data{number}", random.Random(seeds[number]))
        except (Failure, Killed) as failure:
            return f"data folder {number}: {failure}"
        return None

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        failures = list(filter(None, pool.map(prove_folder, range(len(seeds)))))
    return f"{kills} kills while {LEARNERS} learners work", failures


def kill_servers(program: Program, data: Path, generator: random.Random):
    learners = class_of(LEARNERS)
    for _ in range(KILLS_PER_FOLDER):
        inputs = generator.randrange(INPUTS)
        pause = generator.uniform(0, INPUT_SECONDS if inputs else START_SECONDS)
        with serving(program, data, *OPTIONS) as server:
            work_and_kill(server, learners if inputs else [], inputs, pause)
    with serving(program, data, *OPTIONS) as server:
        server.wait_until_ready()
        for learner in learners:
            learner.enter(server).check()


def work_and_kill(server: Server, learners: list[Learner], inputs: int, pause: float):
    """Kills the server a little after a number of answers; without learners, while it starts."""

    def work(learner: Learner):
        with contextlib.suppress(Killed):
            learner.enter(server).check()
            while True:
                learner.insert()

    wanted = inputs + acknowledged(learners)
    workers = server.wait_until_ready().workers() if learners else []
    with concurrent.futures.ThreadPoolExecutor(LEARNERS) as pool:
        results = [pool.submit(work, learner) for learner in learners]
        while acknowledged(learners) < wanted and not any(result.done() for result in results):
            time.sleep(0.0005)
        time.sleep(pause)
        server.process.kill()
    for result in results:
        result.result()
    status = server.process.wait()
    expect(status == -signal.SIGKILL, f"the server had ended with exit code {status}")
    wait_until(lambda: not any(map(is_running, workers)), "workers outlive their server")


def kill_workers(program: Program, data: Path, generator: random.Random):
    """The learners must not notice: a request that fails is a failure, too."""
    with serving(program, data, *OPTIONS) as server:
        server.wait_until_ready()
        learners = [learner.enter(server) for learner in class_of(LEARNERS)]
        with working(learners) as errors:
            for _ in range(KILLS_PER_FOLDER):
                # The server gives up on a request that loses its worker four times, so wait for progress.
                wanted = [learner.acknowledged + generator.randrange(1, 4) for learner in learners]
                wait_until(
                    lambda: errors or all(learner.acknowledged >= count for learner, count in zip(learners, wanted)),
                    "the learners get no answers")
                kill_one(server, generator, generator.uniform(0, INPUT_SECONDS))
                if generator.random() < 0.3:
                    kill_one(server, generator, generator.uniform(0, START_SECONDS))
    with serving(program, data, *OPTIONS) as server:
        server.wait_until_ready()
        for learner in learners:
            learner.enter(server).check()


def kill_one(server: Server, generator: random.Random, pause: float):
    time.sleep(pause)
    choice = generator.random()
    if workers := server.workers():
        with contextlib.suppress(ProcessLookupError):
            os.kill(workers[int(choice * len(workers))], signal.SIGKILL)


def acknowledged(learners: list[Learner]) -> int:
    return sum(learner.acknowledged for learner in learners)
