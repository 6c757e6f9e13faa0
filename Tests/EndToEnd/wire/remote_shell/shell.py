"""Runs the shell from a script or at a terminal."""

import contextlib
import json
import os
import pty
import re
import select
import signal
import subprocess
import time
import unittest
import uuid
from pathlib import Path

import pymongo

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = os.environ.get("SHARDLAB", str(ROOT / ".build/release/shardlab"))
TIMEOUT_SECONDS = 180


class ShellCase(unittest.TestCase):
    """Each test has a database of its own, `self.db`, whose name is the variable `name` in scripts."""

    port = None
    is_real = False
    programs = None
    maxDiff = None

    def setUp(self):
        self.client = self.enterContext(pymongo.MongoClient("127.0.0.1", self.port))
        self.name = f"shell_{uuid.uuid4().hex[:8]}"
        self.db = self.client[self.name]
        self.addCleanup(self.client.drop_database, self.name)

    def uri(self, port=None, options=""):
        return f"mongodb://127.0.0.1:{port or self.port}/{self.name}{options}"

    def shell(self, script, *arguments, uri=None, **environment):
        call = [PROGRAM, "shell", "--uri", uri or self.uri(), *arguments]
        return subprocess.run(call, input=script, env=os.environ | environment, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)

    def answers(self, *lines, uri=None):
        """The text that each line printed, or its error."""
        done = self.shell("\n".join(["const name = db.getName()", *lines]) + "\n", "--json", uri=uri)
        self.assertIn(done.returncode, (0, 2), done.stderr)
        answers = []
        for record in map(json.loads, done.stdout.splitlines()):
            if record["type"] == "input":
                answers.append("")
            elif answers:
                answers[-1] += record["text"]
        self.assertEqual(len(answers), len(lines) + 1, done.stdout + done.stderr)
        return answers[1:]

    def value(self, expression, uri=None):
        (text,) = self.answers(f"tojson({expression})", uri=uri)
        try:
            return json.loads(text)
        except ValueError:
            self.fail(text)

    @contextlib.contextmanager
    def terminal(self, uri, **environment):
        pid, descriptor = pty.fork()
        if pid == 0:
            os.execve(PROGRAM, [PROGRAM, "shell", "--uri", uri], os.environ | {"TERM": "xterm", "NO_COLOR": "1"} | environment)
        try:
            yield Terminal(pid, descriptor)
        finally:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
            os.close(descriptor)


class Terminal:
    def __init__(self, pid, descriptor):
        self.pid, self.descriptor, self.unread = pid, descriptor, ""

    def type(self, keys):
        os.write(self.descriptor, keys.encode())

    def expect(self, pattern):
        """Returns what was shown up to the end of the match."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not (match := re.search(pattern, self.unread)):
            if not select.select([self.descriptor], [], [], max(deadline - time.monotonic(), 0))[0]:
                raise AssertionError(f"{pattern!r} did not appear in {self.unread!r}")
            self.unread += os.read(self.descriptor, 65536).decode(errors="replace")
        shown, self.unread = self.unread[: match.end()], self.unread[match.end() :]
        return shown

    def prompt(self):
        return self.expect(r"\[real\] \w+> ")

    def run(self, line):
        self.type(line + "\n")
        self.expect("\n")
        return self.prompt()
