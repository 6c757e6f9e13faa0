"""The base class of the tests. Each test gets its own sandbox."""

import signal
import time
import unittest

import raw
from sandbox import Sandbox


class SandboxCase(unittest.TestCase):
    def run(self, result=None):
        """A driver would wait forever for a reply that never comes."""
        signal.signal(signal.SIGALRM, lambda *_: self.fail("the test hangs"))
        signal.setitimer(signal.ITIMER_REAL, 2 * raw.TIMEOUT, 5)
        try:
            return super().run(result)
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)

    def start(self, *arguments):
        """The test fails if the sandbox does not exit with status 0 afterwards."""
        self.sandbox = Sandbox(*arguments)
        self.addCleanup(self.sandbox.__exit__, None)
        return self.sandbox

    def connect(self, port=None):
        connection = raw.Connection(port or self.sandbox.port)
        self.addCleanup(connection.close)
        return connection

    def eventually(self, condition):
        deadline = time.monotonic() + raw.TIMEOUT
        while not condition():
            self.assertLess(time.monotonic(), deadline, "the condition did not become true")
            time.sleep(0.02)
