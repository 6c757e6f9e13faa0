"""Runs some of pymongo's tests against a cluster of its own: `python -m conformance.pymongo.worker JOB.json NUMBER`.

The suite looks up host names and connects to default ports, so the worker refuses to run outside a network namespace
that has only loopback. It runs in the folder of the suite, and appends a line of JSON for each test to results.jsonl.
"""

import contextlib
import importlib
import json
import os
import random
import signal
import sys
import time
import unittest
from dataclasses import dataclass
from pathlib import Path

import pymongo
from support.mongodb import RealCluster
from support.program import Program
from support.sandbox import Sandbox

from ..network import enable_loopback

MODULES = [
    "test_crud_unified", "test_crud_v1", "test_collection", "test_cursor", "test_bulk", "test_client_bulk_write",
    "test_session", "test_sessions_unified", "test_transactions", "test_transactions_unified",
    "test_retryable_reads", "test_retryable_reads_unified", "test_retryable_writes", "test_retryable_writes_unified",
    "test_change_stream", "test_causal_consistency", "test_read_concern", "test_read_write_concern_spec",
    "test_database", "test_run_command", "test_comment", "test_collation", "test_command_monitoring",
    "test_gridfs_bucket", "test_gridfs_spec",
]  # fmt: skip
PORT = 27017
TEST_TIMEOUT_SECONDS = 600


@dataclass
class Job:
    """The workers share the tests that `text`, `names`, `sample` and `part` select."""

    program: str
    folder: str
    workers: int
    real: bool = False
    text: str = ""
    names: list[str] | None = None
    sample: int | None = None
    seed: int = 1
    part: int = 0
    parts: int = 1


@contextlib.contextmanager
def start_servers(job):
    if job.real:
        with RealCluster(shards=2, routers=2, port=PORT) as cluster:
            yield list(cluster.processes.values())
    else:
        program = Program(Path(job.program), Path(job.folder))
        with Sandbox(program, "--port", PORT, "--shards", 2, "--routers", 2) as sandbox:
            yield [sandbox.process]


def flatten(suite):
    for item in suite:
        yield from flatten(item) if isinstance(item, unittest.TestSuite) else [item]


def name_of(test):
    """For example test_cursor.TestCursor.test_limit."""
    return test.id().removeprefix("test.")


def select(job, worker):
    """This worker's share of the chosen tests, in the suite's order."""
    # If the filter starts with a module's name, the other modules do not need to be loaded.
    modules = [module for module in MODULES if job.text.startswith(module + ".")] or MODULES
    suites = [unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module(f"test.{m}")) for m in modules]
    tests = {name_of(test): test for test in flatten(suites)}
    names = [name for name in tests if job.text in name and (job.names is None or name in job.names)]
    if job.sample:
        sampled = set(random.Random(job.seed).sample(sorted(names), job.sample))
        names = [name for name in names if name in sampled]
    return [tests[name] for name in names[job.part :: job.parts][worker :: job.workers]]


class Timeout(BaseException):
    """Not an Exception, so that neither the driver nor a test catches it."""


def raise_timeout(*_):
    raise Timeout(f"no result after {TEST_TIMEOUT_SECONDS} s")


def interrupt(servers):
    """If a test catches the exception, the worker still exits after that test, because its servers are gone."""
    for server in servers:
        server.kill()
    raise KeyboardInterrupt


def run_test(test, client):
    """The outcome and its reason. Each test gets an empty cluster and its own setUpClass, whatever ran before."""
    # A transaction that the last test left open would block the drop for a minute.
    with contextlib.suppress(pymongo.errors.OperationFailure):  # A server may interrupt this command too.
        client.admin.command("killAllSessions", [])
    for database in set(client.list_database_names()) - {"admin", "config", "local"}:
        client.drop_database(database)
    result = unittest.TestResult()
    signal.alarm(TEST_TIMEOUT_SECONDS)
    try:
        unittest.TestSuite([test]).run(result)
    finally:
        signal.alarm(0)
    if problems := result.errors + result.failures:
        return "failed", problems[0][1]
    return ("skipped", result.skipped[0][1]) if result.skipped else ("passed", "")


def main():
    job, worker = Job(**json.loads(Path(sys.argv[1]).read_text())), int(sys.argv[2])
    enable_loopback()
    signal.signal(signal.SIGALRM, raise_timeout)
    signal.signal(signal.SIGTERM, lambda *_: interrupt([]))
    with start_servers(job) as servers, open(Path(job.folder, "results.jsonl"), "a") as results:
        signal.signal(signal.SIGTERM, lambda *_: interrupt(servers))
        suite = importlib.import_module("test")
        suite.setup()
        context = suite.client_context
        if len(context.mongoses) != 2 or not context.test_commands_enabled:
            sys.exit(f"The suite needs two routers with test commands.\n{context.connection_attempt_info()}")
        for test in select(job, worker):
            name, start = name_of(test), time.monotonic()
            outcome, reason = run_test(test, context.client)
            line = {"name": name, "outcome": outcome, "reason": reason, "seconds": round(time.monotonic() - start, 2)}
            print(json.dumps(line), file=results, flush=True)
            if any(server.poll() is not None for server in servers):
                sys.exit(f"A server exited during {name}.")
    # Clients that tests left open would wait for the stopped servers.
    os._exit(0)


if __name__ == "__main__":
    main()
