"""Solves the lab mongodb/safe-writes with pymongo, in a terminal and with `serve`."""

import contextlib
import os
import signal
import socket
import subprocess
import sys

import pymongo
import pytest
from support.waiting import TIMEOUT, eventually

from . import workers
from .fronts import LAB, LEARNER, Page, Terminal


@pytest.fixture
def start_front(program):
    with contextlib.ExitStack() as stack:

        def start_front(kind):
            front = kind(program)
            stack.callback(front.kill)
            front.start()
            return front

        yield start_front


@pytest.fixture
def skips_failures(sample):
    """With --all, every failover takes its real time."""
    return sample(True, False)


def run_worker(front, source, skips_failure=False):
    """Returns its output. With `skips_failure`, a wait is typed while its write is waiting."""
    command = [sys.executable, "-c", source, front.uri]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as worker:
        try:
            if skips_failure:
                with pymongo.MongoClient(front.uri) as client:
                    # Accounts 8 to 5 come first, so only a later write can reach shard-01.
                    accounts = client.bank.accounts
                    eventually(lambda: accounts.find_one({"_id": 4})["balance"] != 1000, "a write to account 4")
                front.type('wait("15s")')
            return worker.communicate(timeout=TIMEOUT)[0]
        finally:
            worker.kill()


def pass_step(front):
    front.type(":check")
    assert "has not passed" not in front.type(":next"), front.type(":check")


def solve(front, skips_failures, idempotent_worker):
    assert "messages handled" in run_worker(front, workers.NAIVE)
    audit = front.type('wait("1m"); audit()')
    assert "commands from worker: 1 find, " in audit
    assert "MISSING" in audit
    pass_step(front)

    undo_a_run(front)
    assert "messages handled" in run_worker(front, workers.MAJORITY, skips_failures)
    front.kill()
    front.start()
    pass_step(front)

    output = run_worker(front, workers.RETRYING)
    assert "attempt 2 WTimeoutError" in output
    assert "messages handled" in output
    assert "TOO MUCH" in front.type("audit()")
    pass_step(front)

    assert "messages handled" in run_worker(front, idempotent_worker, skips_failures)
    ending = front.type(":check") + (front.load() if isinstance(front, Page) else "")
    assert "not tested with crashes or with two messages at once" in " ".join(ending.split())
    pass_step(front)
    assert "messages handled" in run_worker(front, workers.TRANSFERS, skips_failures)
    front.type(":check")


def undo_a_run(front):
    """One undo reverts a whole run, and closes the connections."""
    assert "messages handled" in run_worker(front, workers.NAIVE)
    with pymongo.MongoClient(front.uri, maxPoolSize=1) as client:

        def connection():
            with contextlib.suppress(pymongo.errors.ConnectionFailure):
                return client.admin.command("hello")["connectionId"]

        assert client.bank.inbox.count_documents({}) == 0
        before = connection()
        assert before is not None and connection() == before
        front.type(":undo")
        eventually(lambda: connection() != before, "the undo to close the connection")
        assert client.bank.inbox.count_documents({}) >= 16


def assert_submission_is_complete(program):
    program.output("submit", LAB, "--learner", LEARNER, "--data-dir", "data", "-o", "work.submission")
    result = program.json("verify", "work.submission")[0]["result"]
    assert result["accepted"] and result["points"] == result["of"], result
    program.output("report", "work.submission", "-o", "report")
    page = next((program.folder / "report").rglob("*.html")).read_text()
    assert 5 <= page.count("(external commands)") <= 20, "The report does not list each run of the worker once."


@pytest.mark.timeout(900)
def test_in_a_terminal(program, start_front, skips_failures):
    terminal = start_front(Terminal)
    solve(terminal, skips_failures, workers.IDEMPOTENT)
    terminal.kill()
    assert_submission_is_complete(program)


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_with_serve(program, start_front, skips_failures):
    page = start_front(Page)
    solve(page, skips_failures, workers.TRANSACTIONAL)

    # The port outlives a worker process, and follows the page that was loaded last.
    with pymongo.MongoClient(page.uri) as client:
        client.bank.notes.insert_one({"_id": 1})
        (worker,) = page.server.workers()
        os.kill(worker, signal.SIGKILL)
        client.bank.notes.update_one({"_id": 1}, {"$inc": {"n": 1}})
        assert client.bank.notes.find_one() == {"_id": 1, "n": 1}
    text = page.load()
    assert page.uri in text
    assert "External commands" in text
    page.load(path="/sandbox")
    with pymongo.MongoClient(page.uri) as client:
        assert client.bank.notes.find_one() is None

    page.kill()
    assert_submission_is_complete(program)


@pytest.mark.parametrize("option", ["--host 127.0.0.1", "--name localhost", "--public-url http://localhost/"])
def test_a_server_for_a_class_refuses_the_port(program, option):
    result = program.run("serve", "--port", 0, "--driver-port", 0, "--data-dir", "data", *option.split())
    assert "--driver-port is for a single user" in result.stderr


@pytest.mark.slow
def test_a_port_that_is_taken_is_refused(program):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        result = program.run("run", LAB, "--data-dir", "data", "--driver-port", taken.getsockname()[1])
    assert "Choose another --driver-port" in result.stderr
