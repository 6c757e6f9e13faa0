"""Runs the shell from a script or at a terminal."""

import contextlib
import json
import os
import pty
import re
import select
import signal
import time
from dataclasses import dataclass

from support.program import Program
from support.waiting import TIMEOUT


@dataclass(frozen=True)
class Shell:
    """Connects to the port and the database, unless a method is given another `uri`."""

    program: Program
    port: int
    database: str = "test"

    def uri(self, port=None, options=""):
        return f"mongodb://127.0.0.1:{port or self.port}/{self.database}{options}"

    def run(self, script, *arguments, uri=None, **environment):
        return self.program.run("shell", "--uri", uri or self.uri(), *arguments, input=script, env=environment)

    def answers(self, *lines, uri=None):
        """The text that each line printed, or its error. The variable `name` holds the name of the database."""
        done = self.run("\n".join(["const name = db.getName()", *lines]) + "\n", "--json", uri=uri)
        assert done.returncode in (0, 2), done.stderr
        answers = []
        for record in map(json.loads, done.stdout.splitlines()):
            if record["type"] == "input":
                answers.append("")
            elif answers:
                answers[-1] += record["text"]
        assert len(answers) == len(lines) + 1, done.stdout + done.stderr
        return answers[1:]

    def value(self, expression):
        (text,) = self.answers(f"tojson({expression})")
        return json.loads(text)

    @contextlib.contextmanager
    def terminal(self, uri, **environment):
        environment = self.program.environment({"TERM": "xterm", "NO_COLOR": "1"} | environment)
        pid, descriptor = pty.fork()
        if pid == 0:
            try:
                os.execve(self.program.path, [self.program.path, "shell", "--uri", uri], environment)
            finally:
                os._exit(127)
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

    def read_until(self, pattern):
        """Returns what was shown up to the end of the match."""
        deadline = time.monotonic() + TIMEOUT
        while not (match := re.search(pattern, self.unread)):
            if not select.select([self.descriptor], [], [], max(deadline - time.monotonic(), 0))[0]:
                raise AssertionError(f"{pattern!r} did not appear in {self.unread!r}")
            self.unread += os.read(self.descriptor, 65536).decode(errors="replace")
        shown, self.unread = self.unread[: match.end()], self.unread[match.end() :]
        return shown

    def prompt(self):
        return self.read_until(r"\[real\] \w+> ")

    def run(self, line):
        self.type(line + "\n")
        self.read_until("\n")
        return self.prompt()
