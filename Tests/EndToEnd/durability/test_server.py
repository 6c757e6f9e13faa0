"""After SIGKILL of the server or of a worker, every acknowledged input is stored exactly once."""

import concurrent.futures
import contextlib
import os
import signal
import time

import pytest
from support.learners import SOLUTION, Learner, one_in_each_place, working
from support.processes import is_running
from support.visitor import NoResponse, Visitor
from support.waiting import eventually

from .rounds import rounds

KILLS = 5
INPUTS = 10
START_SECONDS = 0.1
INPUT_SECONDS = 0.01


@pytest.fixture
def server(serve):
    server = serve("--workers", "2")
    yield server
    server.kill()


def test_solved_lab_is_graded_after_a_kill(program, data, serve):
    server = serve("--workers", "1")
    with server:
        learner = Learner("Learner 01").enter(server)
        learner.type(SOLUTION)
        learner.press("check")
    with server:
        assert "acknowledged" in learner.enter(server).page()
        assert learner.name in Visitor(server.port).sign_in(server.instructor_link).get("/classes/1")
    [verdict] = program.json("verify", data)
    assert verdict["result"]["points"] == 4


@rounds(sampled=1, full=40)
def test_server_kills_lose_no_acknowledged_input(server, rng, _round):
    learners = one_in_each_place()
    # One kill in each round comes while the server starts.
    for inputs in rng.sample([0, *rng.sample(range(1, INPUTS), KILLS - 1)], KILLS):
        server.start()
        if inputs:
            kill_during_work(server.wait_until_ready(), learners, inputs, rng.uniform(0, INPUT_SECONDS))
        else:
            time.sleep(rng.uniform(0, START_SECONDS))
            assert server.stop(signal.SIGKILL) == -signal.SIGKILL, server.log
    assert_next_server_has_items(server, learners)


def kill_during_work(server, learners, inputs, pause):
    """Kills the server shortly after a number of acknowledged inputs."""
    def work(learner):
        with contextlib.suppress(NoResponse):
            learner.enter(server).assert_items_are_stored_once()
            while True:
                learner.insert()

    def acknowledged():
        return sum(learner.acknowledged for learner in learners)

    wanted, workers = acknowledged() + inputs, server.workers()
    with concurrent.futures.ThreadPoolExecutor(len(learners)) as pool:
        jobs = [pool.submit(work, learner) for learner in learners]
        try:
            eventually(lambda: acknowledged() >= wanted or any(job.done() for job in jobs), "inputs", interval=0.001)
            time.sleep(pause)
        finally:
            status = server.stop(signal.SIGKILL)
    for job in jobs:
        job.result()
    assert status == -signal.SIGKILL, server.log
    eventually(lambda: not any(map(is_running, workers)), "the workers to end with their server")


@rounds(sampled=0, full=40)
def test_worker_kills_fail_no_request(server, rng, _round):
    with server:
        learners = [learner.enter(server) for learner in one_in_each_place()]
        with working(learners) as wait_for_inputs:
            for _ in range(KILLS):
                # The server gives up on a request that loses its worker four times, so wait for progress.
                wait_for_inputs(rng.randrange(1, 4))
                kill_worker(server, rng, rng.uniform(0, INPUT_SECONDS))
                if rng.random() < 0.3:
                    kill_worker(server, rng, rng.uniform(0, START_SECONDS))
    assert_next_server_has_items(server, learners)


def kill_worker(server, rng, pause):
    time.sleep(pause)
    # Drawn in any case, so that later choices do not depend on the number of workers.
    choice = rng.random()
    if workers := server.workers():
        with contextlib.suppress(ProcessLookupError):
            os.kill(workers[int(choice * len(workers))], signal.SIGKILL)


def assert_next_server_has_items(server, learners):
    with server:
        for learner in learners:
            learner.enter(server).assert_items_are_stored_once()
