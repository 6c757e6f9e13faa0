"""Runs some of pymongo's tests against a cluster of its own. `run` starts it in a new network namespace.

The suite looks up host names and connects to default ports, so the worker refuses to run where it could reach anything
but its own cluster. It reads its job as JSON from standard input and appends a line of JSON for each test to a file.
"""

import contextlib
import fcntl
import fnmatch
import importlib
import json
import os
import random
import signal
import socket
import struct
import subprocess
import sys
import time
import unittest
from pathlib import Path

import pymongo

ROOT = Path(__file__).resolve().parents[2]
PORT = 27017
TEST_TIMEOUT_SECONDS = 600


def enable_loopback():
    if [name for _, name in socket.if_nameindex()] != ["lo"]:
        sys.exit("The network namespace has interfaces other than loopback.")
    set_flags, up = 0x8914, 0x1  # SIOCSIFFLAGS, IFF_UP
    with socket.socket() as control:
        fcntl.ioctl(control, set_flags, struct.pack("16sH22x", b"lo", up))


@contextlib.contextmanager
def sandbox(program):
    call = [program, "sandbox", "--port", str(PORT), "--shards", "2", "--routers", "2"]
    with subprocess.Popen(call, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
        try:
            if not process.stdout.readline().startswith("mongodb://"):
                sys.exit("The sandbox did not start.")
            yield [process]
        finally:
            process.kill()


@contextlib.contextmanager
def real_cluster():
    sys.path.insert(0, str(ROOT / "Tests/Server"))
    from real_cluster import RealCluster

    with RealCluster(shards=2, routers=2, port=PORT) as cluster:
        yield list(cluster.processes.values())


def flatten(suite):
    for item in suite:
        yield from flatten(item) if isinstance(item, unittest.TestSuite) else [item]


def name_of(test):
    """For example test_cursor.TestCursor.test_limit."""
    return test.id().removeprefix("test.")


def select(job):
    """This worker's share of the chosen tests, in the suite's order."""
    tests = {}
    for module in job["modules"]:
        for test in flatten(unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module(f"test.{module}"))):
            tests[name_of(test)] = test
    if job["names"] is None:
        names = [name for name in tests if any(fnmatch.fnmatchcase(name, f"*{text}*") for text in job["filters"])]
    else:
        names = [name for name in job["names"] if name in tests]
    if job["sample"] is not None:
        chosen = set(random.Random(job["seed"]).sample(sorted(names), min(job["sample"], len(names))))
        names = [name for name in names if name in chosen]
    return [tests[name] for name in names[job["worker"] :: job["workers"]]]


class Timeout(BaseException):
    """Not an Exception, so that neither the driver nor a test catches it."""


def raise_timeout(*_):
    raise Timeout(f"no result after {TEST_TIMEOUT_SECONDS} s")


def interrupt(servers):
    """A test may catch the exception; then the worker ends after it, because its servers are gone."""
    for server in servers:
        server.kill()
    raise KeyboardInterrupt


def run_test(test, client):
    """The outcome and its reason. Each test gets an empty cluster and its own setUpClass, so the selection has no effect."""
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
    job = json.load(sys.stdin)
    enable_loopback()
    signal.signal(signal.SIGALRM, raise_timeout)
    signal.signal(signal.SIGTERM, lambda *_: interrupt([]))
    sys.path.insert(0, os.getcwd())
    with real_cluster() if job["real"] else sandbox(job["program"]) as servers, open(job["results"], "a") as results:
        signal.signal(signal.SIGTERM, lambda *_: interrupt(servers))
        suite = importlib.import_module("test")
        suite.setup()
        context = suite.client_context
        if len(context.mongoses) != 2 or not context.test_commands_enabled:
            sys.exit(f"The suite needs two routers with test commands.\n{context.connection_attempt_info()}")
        for test in select(job):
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
