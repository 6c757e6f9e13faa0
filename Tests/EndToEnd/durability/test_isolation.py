"""An input that crashes, uses too much memory or never ends does not make other learners' requests fail."""

import concurrent.futures
import os
import signal

import pytest
from support.learners import LAB_PATH, RUNAWAY, Learner, one_in_each_place, working
from support.processes import is_running
from support.waiting import eventually

from .expensive import fill, peak_mib

TRAP = 'db.kept.insertOne({ item: "trap" })'
# Workers poll their memory use. The quarter above their budget must cover what inputs allocate between two polls.
MEMORY_MIB = 1024
PAUSE_SECONDS = 0.02
# With one worker, everybody shares the culprit's process.
ONE_WORKER = ["--workers", "1"]


def others(server):
    return [learner.enter(server) for learner in one_in_each_place()]


def test_crashing_input_is_isolated(serve):
    with serve(*ONE_WORKER, trap=TRAP) as server:
        culprit = Learner("culprit").enter(server)
        viewer = Learner("viewer").enter(server)
        viewer.type('wait("1m")')
        with working(others(server)):
            culprit.insert()
            for _ in range(2):
                response = culprit.press("line", status=500, line=TRAP)
                assert "was not saved" in response.message
                assert 'id="shell"' in response.text, "the error is not on the lab's page"
                culprit.insert()
        culprit.assert_items_are_stored_once()
        viewer.page("/film")
        # The shared worker crashes once, and isolated workers twice.
        assert server.log.count("crashed with signal") == 3, server.log


@pytest.mark.slow
def test_crashing_replay_is_isolated(serve):
    culprit = Learner("culprit")
    with serve(*ONE_WORKER) as server:
        culprit.enter(server).type(TRAP)
    with serve(*ONE_WORKER, trap=TRAP) as server:
        culprit.enter(server)
        learners = others(server)
        with working(learners):
            assert 'value="again"' in culprit.request("GET", LAB_PATH, status=500).text
        eventually(lambda: learners[0].page() and len(server.workers()) == 1, "the isolated workers to end")
        [shared] = server.workers()
        culprit.request("GET", LAB_PATH, status=500)
        assert shared in server.workers(), "the attempt has crashed the shared worker again"
        culprit.post(LAB_PATH, {"do": "again"})
        assert 'data-attempt="2"' in culprit.page()


@pytest.mark.slow
def test_full_sandboxes_stay_within_the_memory_limit(serve):
    """Together the shells' values would take twice the server's memory."""
    with serve("--memory", MEMORY_MIB) as server:
        fillers = [Learner(f"filler {number}").enter(server) for number in range(10)]
        # Their attempts are evicted again and again, and every input makes the next replay longer.
        with working(others(server), pause=0.2):
            with concurrent.futures.ThreadPoolExecutor(len(fillers)) as pool:
                list(pool.map(lambda filler: filler.type(fill(50)), fillers))
            assert fillers[0].evaluate("a.length") == "50"
            greedy = Learner("greedy").enter(server)
            assert "enough memory" in greedy.press("line", status=503, line=fill(300)).message
            greedy.assert_items_are_stored_once()
        assert max(peak_mib(worker) for worker in server.workers()) < MEMORY_MIB


@pytest.mark.slow
def test_inputs_that_exceed_the_memory_cap_together_are_retried(serve):
    """Each input fits in the server's memory, but four of them do not."""
    with serve("--memory", 512, trap=TRAP) as server:
        fillers = [Learner(f"filler {number}").enter(server) for number in range(6)]
        for filler in fillers:
            filler.press("line", status=500, line=TRAP)
        with concurrent.futures.ThreadPoolExecutor(len(fillers)) as pool:
            list(pool.map(lambda filler: filler.type(fill(35)), fillers))
        eventually(lambda: "memory ran out" in server.log, "a worker to be killed")
        assert [filler.evaluate("a.length") for filler in fillers] == ["35"] * len(fillers)


def test_runaway_input_can_be_stopped(serve):
    with serve(*ONE_WORKER) as server:
        runner = Learner("runner").enter(server)
        runner.insert()
        with working(others(server), PAUSE_SECONDS), concurrent.futures.ThreadPoolExecutor(1) as pool:
            running = pool.submit(runner.press, "line", status=409, line=RUNAWAY)
            eventually(lambda: runner.has_running_input() or running.done(), "the input to start")
            assert "Stopped" in runner.press("stop", status=200).message
            running.result()
            assert runner.evaluate("db.t.countDocuments()") == "0"
            runner.assert_items_are_stored_once()


@pytest.mark.slow
def test_workers_end_with_their_server_and_not_before(serve):
    """Ctrl-C and systemd signal all processes of the server."""
    with serve(*ONE_WORKER) as server:
        learner = Learner("learner").enter(server)
        learner.insert()
        [worker] = server.workers()
        for number in [signal.SIGINT, signal.SIGTERM]:
            os.kill(worker, number)
        learner.assert_items_are_stored_once()
        assert server.workers() == [worker]
        assert server.stop(signal.SIGTERM) == 0, server.log
        eventually(lambda: not is_running(worker), "the worker to end with its server")
