#!/usr/bin/env python3
"""Solves the lab mongodb/safe-writes with pymongo through --driver-port, in a terminal and with serve.

It needs pymongo; run it with .build/tools/python/bin/python.
"""

import argparse
import contextlib
import json
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
import pymongo  # noqa: E402
import workers  # noqa: E402
from fronts import LAB, LEARNER, LIMIT_SECONDS, Server, Terminal  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]


def expect(text: str, *parts: str):
    for part in parts:
        assert part in text, f"{part!r} is not in:\n{text}"


def wait_until(condition, message: str):
    deadline = time.monotonic() + LIMIT_SECONDS
    while not condition():
        assert time.monotonic() < deadline, message
        time.sleep(0.05)


class Learner:
    def __init__(self, kind, program: Path, data: Path, waits_in_real_time: bool):
        self.kind, self.program, self.data, self.waits_in_real_time = kind, program, data, waits_in_real_time
        self.front = kind(program, data)

    def client(self, **options) -> pymongo.MongoClient:
        return pymongo.MongoClient(self.front.uri, **options)

    def call(self, *arguments) -> subprocess.CompletedProcess:
        return subprocess.run(
            [self.program, *arguments], cwd=self.data.parent, stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=LIMIT_SECONDS)

    def predict(self, option: str):
        number = re.search(rf"(\d)\) {option}", self.front.step_text())[1]
        self.front.type(f":answer {number}")

    def run(self, source: str, skips_failure: bool = False) -> str:
        """Runs a worker. With `skips_failure`, a wait is typed while its write is waiting."""
        worker = subprocess.Popen(
            [sys.executable, "-c", source, self.front.uri], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        try:
            if skips_failure and not self.waits_in_real_time:
                with self.client() as client:
                    # Accounts 8 to 5 come first, so only a later write can reach shard-01.
                    wait_until(lambda: client.bank.accounts.find_one({"_id": 4})["balance"] != 1000, "nothing is written")
                self.front.type('wait("15s")')
            return worker.communicate(timeout=LIMIT_SECONDS)[0]
        finally:
            worker.kill()

    def pass_step(self):
        self.front.type(":check")
        assert "has not passed" not in self.front.type(":next"), self.front.type(":check")

    def solve(self):
        self.front.open()
        expect(self.run(workers.NAIVE), "Make a prediction")
        self.predict("None of the payments, although")
        expect(self.run(workers.NAIVE), "messages handled")
        expect(self.front.type('wait("1m"); audit()'), "commands from worker: 1 find, ", "MISSING")
        self.pass_step()

        self.predict("It waits for the election")
        self.undo()
        expect(self.run(workers.MAJORITY, skips_failure=True), "messages handled")
        self.front.kill()
        self.front = self.kind(self.program, self.data)
        self.front.open()
        self.pass_step()

        self.predict("Once for each attempt")
        expect(self.run(workers.RETRYING), "attempt 2 WTimeoutError", "messages handled")
        expect(self.front.type("audit()"), "TOO MUCH")
        self.pass_step()

        expect(self.run(workers.IDEMPOTENT, skips_failure=True), "messages handled")
        self.pass_step()
        expect(self.run(workers.TRANSFERS, skips_failure=True), "messages handled")
        self.front.type(":check")

    def undo(self):
        """One undo takes back a whole run, and closes the connections."""
        expect(self.run(workers.NAIVE), "messages handled")
        with self.client(maxPoolSize=1) as client:
            def connection():
                with contextlib.suppress(pymongo.errors.ConnectionFailure):
                    return client.admin.command("hello")["connectionId"]

            assert client.bank.inbox.count_documents({}) == 0
            before = connection()
            assert before is not None and connection() == before
            self.front.type(":undo")
            wait_until(lambda: connection() != before, "The connection has survived an undo.")
            assert client.bank.inbox.count_documents({}) >= 16

    def use_server(self):
        """The port outlives a worker, and follows the page that was loaded last."""
        with self.client() as client:
            client.bank.notes.insert_one({"_id": 1})
            for pid in self.front.workers():
                os.kill(pid, signal.SIGKILL)
            client.bank.notes.update_one({"_id": 1}, {"$inc": {"n": 1}})
            assert client.bank.notes.find_one() == {"_id": 1, "n": 1}
        expect(self.front.load(), self.front.uri, "External commands")
        self.front.load(path="/sandbox")
        with self.client() as client:
            assert client.bank.notes.find_one() is None

    def submit(self):
        self.front.kill()
        file = self.data.parent / "work.submission"
        done = self.call("submit", LAB, "--learner", LEARNER, "--data-dir", self.data, "-o", file)
        assert done.returncode == 0, done.stderr
        result = json.loads(self.call("verify", file, "--json").stdout)[0]["result"]
        assert result["accepted"] and result["points"] == result["of"], result
        done = self.call("report", file, "-o", self.data.parent / "report")
        assert done.returncode == 0, done.stderr
        page = next((self.data.parent / "report").rglob("*.html")).read_text()
        assert 5 <= page.count("(external commands)") <= 20, "The report does not list each run of the worker once."

    def refuse_options(self):
        for option in [["--host", "127.0.0.1"], ["--name", "localhost"], ["--public-url", "http://localhost/"]]:
            done = self.call("serve", "--port", "0", "--driver-port", "0", "--data-dir", self.data, *option)
            expect(done.stderr, "--driver-port is for a single user")
        with socket.create_server(("127.0.0.1", 0)) as taken:
            done = self.call("run", LAB, "--data-dir", self.data, "--driver-port", str(taken.getsockname()[1]))
            expect(done.stderr, "Choose another --driver-port")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("fronts", nargs="*", metavar="FRONT", help="terminal or serve; both if none is named")
    parser.add_argument("--all", action="store_true", help="let every failover take its real time")
    parser.add_argument("--program", type=Path, default=ROOT / ".build/release/shardlab", help="the shardlab to test")
    options = parser.parse_args()
    kinds = {"terminal": Terminal, "serve": Server}
    names = options.fronts or list(kinds)

    def prove(name: str):
        with tempfile.TemporaryDirectory(prefix="shardlab-driver-port-") as folder:
            learner = Learner(kinds[name], options.program.resolve(), Path(folder) / "data", options.all)
            try:
                learner.solve()
                if name == "serve":
                    learner.use_server()
                else:
                    learner.refuse_options()
                learner.submit()
            finally:
                learner.front.kill()

    # Both mostly wait, for the disk and for timeouts.
    with ThreadPoolExecutor() as pool:
        list(pool.map(prove, names))
    print(f"driver-port: pymongo solved {LAB}, and the submission was verified ({', '.join(names)})")


if __name__ == "__main__":
    main()
