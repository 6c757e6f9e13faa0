"""Starts shardlab serve on loopback, and plays learners who work on it over HTTP."""

import contextlib
import http.client
import json
import os
import re
import signal
import subprocess
import tempfile
import threading
import time
import urllib.parse
from pathlib import Path

from program import LIMIT_SECONDS, Program

LAB = "/labs/sample/shop"
# Where a learner can type: each is stored in its own way.
PLACES = ["lab", "copy", "sandbox"]
LIST_KEPT = "EJSON.stringify(db.kept.find().toArray().map((kept) => kept.item).sort())"


class Failure(Exception):
    """The server has done something wrong."""


class Killed(Exception):
    """The server has not answered."""


def expect(condition, message: str):
    if not condition:
        raise Failure(message)


def wait_until(condition, message: str):
    deadline = time.monotonic() + LIMIT_SECONDS / 2
    while not condition():
        expect(time.monotonic() < deadline, message)
        time.sleep(0.005)


def is_running(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


class Server:
    def __init__(self, process: subprocess.Popen, log):
        self.process, self.log_file, self.port = process, log, None

    def wait_until_ready(self) -> "Server":
        for line in self.process.stdout:
            if found := re.search(r"http://127\.0\.0\.1:(\d+)/", line):
                self.port = int(found[1])
                return self
        raise Failure(f"the server has ended with exit code {self.process.wait()}: {self.log()[-300:]}")

    def workers(self) -> list[int]:
        """The ids of its child processes."""
        found = []
        for stat in Path("/proc").glob("[0-9]*/stat"):
            with contextlib.suppress(OSError):
                state, parent = stat.read_text().rpartition(")")[2].split()[:2]
                if int(parent) == self.process.pid and state != "Z":
                    found.append(int(stat.parent.name))
        return sorted(found)

    def log(self) -> str:
        return os.pread(self.log_file.fileno(), 1 << 20, 0).decode(errors="replace")


@contextlib.contextmanager
def serving(program: Program, data: Path, *options: str, trap: str | None = None):
    """A server on a free port, which is killed at the end of the `with` statement. The input `trap` crashes it."""
    call = [program.path, "serve", "--host", "127.0.0.1", "--port", "0", "--data-dir", data, *options]
    environment = os.environ | ({"SHARDLAB_TEST_TRAP": trap} if trap else {})
    with tempfile.TemporaryFile("a+b") as log:
        process = subprocess.Popen(
            call, cwd=program.folder, env=environment, text=True, stdout=subprocess.PIPE, stderr=log)
        limit = threading.Timer(LIMIT_SECONDS, process.send_signal, [signal.SIGABRT])
        limit.start()
        try:
            yield Server(process, log)
        finally:
            limit.cancel()
            process.kill()
            process.wait()
            process.stdout.close()


class Learner:
    """Types one input after the other. An input without an answer is sent again to the next server, as browsers do."""

    def __init__(self, name: str, place: str = "lab"):
        self.name, self.place = name, place
        self.path = "/sandbox" if place == "sandbox" else LAB
        self.secret = None
        self.is_ready = False
        self.joins = 0
        self.inputs = 0
        self.unanswered = None
        self.items = []
        self.acknowledged = 0

    @property
    def version(self) -> int:
        """The field `n` of the page's forms."""
        return (self.inputs + 1) << 22 if self.place == "copy" else self.inputs

    def enter(self, server: Server) -> "Learner":
        """Joins if that has not happened yet, and repeats the input that an earlier server did not answer."""
        self.port = server.port
        if not self.secret:
            # A name may be taken by a request that was not answered.
            self.joins += 1
            _, cookie, _ = self.ask("POST", "/name", {"name": f"{self.name}, {self.joins}"})
            self.secret = re.search(r"=([^;]+)", cookie)[1]
        if self.place == "copy" and not self.is_ready:
            self.press("copy")
        self.is_ready = True
        if self.unanswered:
            self.type(self.unanswered)
        return self

    def insert(self):
        """A document without `_id`, so that an input that runs twice leaves two."""
        self.items.append(f"item {len(self.items)}")
        self.type(f'db.kept.insertOne({{ item: "{self.items[-1]}" }})')
        self.acknowledged += 1

    def check(self):
        """Every item must be there exactly once."""
        found = json.loads(self.evaluate(LIST_KEPT))
        wrong = {item: found.count(item) for item in {*self.items, *found} if found.count(item) != 1}
        expect(found == sorted(self.items), f"{self.name}: items are lost or doubled; their counts are {wrong}")

    def evaluate(self, line: str) -> str:
        self.type(line)
        return self.get(f"/output?n={self.inputs}")

    def type(self, line: str):
        self.unanswered = line
        self.press("line", line=line)
        self.unanswered = None
        self.inputs += 1

    def press(self, action: str, **fields):
        status, text = self.send(action, **fields)
        expect(status == 303, f"{self.name}: {action} after {self.inputs} inputs gets {status}: {message(text)}")

    def send(self, action: str, **fields) -> tuple[int, str]:
        status, _, text = self.ask("POST", self.path, {"do": action, "n": self.version} | fields)
        return status, text

    def get(self, part: str = "") -> str:
        status, _, text = self.ask("GET", self.path + part)
        expect(status == 200, f"{self.name}: {self.path}{part} gets {status}: {message(text)}")
        return text

    def ask(self, method: str, path: str, fields: dict | None = None) -> tuple[int, str, str]:
        """The status, the cookie and the text of an answer."""
        headers = {"Cookie": f"shardlab-{self.port}={self.secret}"} if self.secret else {}
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=LIMIT_SECONDS)
        try:
            connection.request(method, path, urllib.parse.urlencode(fields or {}), headers)
            answer = connection.getresponse()
            return answer.status, answer.getheader("Set-Cookie", ""), answer.read().decode()
        except (ConnectionError, http.client.HTTPException) as error:
            raise Killed(f"{self.name}: {method} {path} is not answered") from error
        finally:
            connection.close()


def message(page: str) -> str:
    """What a page says about the last request."""
    found = re.search(r'role="(?:status|alert)"[^>]*>([^<]+)', page)
    return found[1] if found else page[-200:]


def class_of(count: int) -> list[Learner]:
    places = [PLACES[number % len(PLACES)] for number in range(count)]
    return [Learner(f"learner {number} ({place})", place) for number, place in enumerate(places)]


@contextlib.contextmanager
def working(learners: list[Learner], pause: float = 0):
    """The learners insert items and load their pages meanwhile. None of their requests may fail."""
    has_ended = threading.Event()
    errors = []

    def work(learner: Learner):
        try:
            while not has_ended.wait(pause):
                learner.insert()
                learner.get()
        except (Failure, Killed) as error:
            errors.append(error)

    threads = [threading.Thread(target=work, args=[learner]) for learner in learners]
    for thread in threads:
        thread.start()
    try:
        yield errors
    finally:
        has_ended.set()
        for thread in threads:
            thread.join()
    if errors:
        raise errors[0]
    for learner in learners:
        learner.check()
