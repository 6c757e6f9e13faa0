"""Runs the program at a pseudo-terminal."""

import contextlib
import os
import pty
import re
import select
import signal
import time

from .waiting import TIMEOUT


class Terminal:
    def __init__(self, pid, descriptor):
        self.pid, self.descriptor, self.unread = pid, descriptor, ""

    @classmethod
    @contextlib.contextmanager
    def running(cls, program, *arguments, **environment):
        environment = program.environment({"TERM": "xterm", "NO_COLOR": "1"} | environment)
        pid, descriptor = pty.fork()
        if pid == 0:
            try:
                os.chdir(program.folder)
                os.execve(program.path, [program.path, *arguments], environment)
            finally:
                os._exit(127)
        try:
            yield cls(pid, descriptor)
        finally:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
            os.close(descriptor)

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
