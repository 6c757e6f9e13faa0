"""A learner whose input crashes, takes too much memory or does not end fails no request of another learner."""

import concurrent.futures
import os
import random
import signal
from pathlib import Path

from hosted import LAB, Failure, Killed, Learner, class_of, expect, is_running, message, serving, wait_until, working
from program import Program

TRAP = 'db.kept.insertOne({ item: "trap" })'
# A single command, which ends only at the step limit.
RUNAWAY = (
    "db.t.insertMany(Array.from({ length: 4000 }, (_, i) => ({ i })));"
    ' db.t.aggregate([{ $lookup: { from: "t", localField: "a", foreignField: "b", as: "m" } }, { $unwind: "$m" },'
    ' { $group: { _id: "$i", n: { $sum: 1 } } }])')
MEMORY_MIB = 512
PAUSE_SECONDS = 0.02
# With one worker, everybody shares the culprit's process.
ONE_WORKER = ["--workers", "1"]


def prove(program: Program, _: random.Random) -> tuple[str, list[str]]:
    cases = [trapping_input, trapping_replay, full_sandboxes, runaway_input, graceful_shutdown]
    failures = []
    for case in cases:
        try:
            case(program, program.folder / case.__name__)
        except (Failure, Killed) as failure:
            failures.append(f"{case.__name__}: {failure}")
    return f"{len(cases)} cases", failures


def others(server) -> list[Learner]:
    return [learner.enter(server) for learner in class_of(3)]


def trapping_input(program: Program, data: Path):
    with serving(program, data, *ONE_WORKER, trap=TRAP) as server:
        culprit = Learner("culprit").enter(server.wait_until_ready())
        viewer = Learner("viewer").enter(server)
        viewer.type('wait("1m")')
        with working(others(server)):
            culprit.insert()
            for _ in range(2):
                status, page = culprit.send("line", line=TRAP)
                expect(status == 500 and "was not saved" in message(page), f"the trap gets {status}: {message(page)}")
                expect('id="shell"' in page, "the error is not on the lab's page")
                culprit.insert()
        culprit.check()
        viewer.get("/film")
        crashes = server.log().count("crashed with signal")
        expect(crashes == 3, f"expected a crash of the shared worker and two of isolated ones:\n{server.log()}")


def trapping_replay(program: Program, data: Path):
    culprit = Learner("culprit")
    with serving(program, data) as server:
        culprit.enter(server.wait_until_ready()).type(TRAP)
    with serving(program, data, *ONE_WORKER, trap=TRAP) as server:
        culprit.enter(server.wait_until_ready())
        learners = others(server)
        with working(learners):
            status, _, page = culprit.ask("GET", LAB)
            expect(status == 500 and 'value="again"' in page, f"its page gets {status}: {message(page)}")
        wait_until(lambda: learners[0].get() and len(server.workers()) == 1, "isolated workers stay")
        shared = server.workers()
        expect(culprit.ask("GET", LAB)[0] == 500, "the attempt opens after all")
        expect(shared[0] in server.workers(), "the attempt has crashed the shared worker again")
        expect(culprit.ask("POST", LAB, {"do": "again"})[0] == 303, "starting over fails")
        expect('data-attempt="2"' in culprit.get(), "there is no new attempt")


def full_sandboxes(program: Program, data: Path):
    """Together the shells' values would take twice the server's memory."""

    def fill(count: int) -> str:
        return f'const a = []; for (let i = 0; i < {count}; i++) a.push("x".repeat(4000000) + i)'

    with serving(program, data, "--memory", str(MEMORY_MIB)) as server:
        server.wait_until_ready()
        fillers = [Learner(f"filler {number}").enter(server) for number in range(10)]
        with working(others(server), PAUSE_SECONDS):
            with concurrent.futures.ThreadPoolExecutor(len(fillers)) as pool:
                list(pool.map(lambda filler: filler.type(fill(25)), fillers))
            expect(fillers[0].evaluate("a.length") == "25", "the values are lost")
            greedy = Learner("greedy").enter(server)
            status, page = greedy.send("line", line=fill(200))
            expect(status == 503 and "enough memory" in message(page), f"800 MB get {status}: {message(page)}")
            greedy.check()
        peak = max(peak_mib(worker) for worker in server.workers())
        expect(peak < MEMORY_MIB, f"a worker has used {peak} MiB")


def peak_mib(pid: int) -> int:
    return int(Path(f"/proc/{pid}/status").read_text().partition("VmHWM:")[2].split()[0]) >> 10


def runaway_input(program: Program, data: Path):
    with serving(program, data, *ONE_WORKER) as server:
        runner = Learner("runner").enter(server.wait_until_ready())
        runner.insert()
        with working(others(server), PAUSE_SECONDS), concurrent.futures.ThreadPoolExecutor(1) as pool:
            running = pool.submit(runner.send, "line", line=RUNAWAY)
            wait_until(lambda: 'data-running=""' not in runner.get() or running.done(), "the input does not start")
            status, page = runner.send("stop")
            expect(status == 200 and "Stopped" in message(page), f"Stop gets {status}: {message(page)}")
            expect(running.result()[0] == 409, "the stopped input is acknowledged")
            expect(runner.evaluate("db.t.countDocuments()") == "0", "something of the stopped input is kept")
            runner.check()


def graceful_shutdown(program: Program, data: Path):
    """Ctrl-C and systemd signal all processes of the server."""
    with serving(program, data, *ONE_WORKER) as server:
        learner = Learner("learner").enter(server.wait_until_ready())
        learner.insert()
        workers = server.workers()
        for number in [signal.SIGINT, signal.SIGTERM]:
            os.kill(workers[0], number)
        learner.check()
        expect(server.workers() == workers, "a worker ends before its server")
        server.process.terminate()
        expect(server.process.wait() == 0, f"the server ends with {server.process.returncode}: {server.log()}")
        wait_until(lambda: not is_running(workers[0]), "a worker outlives its server")
