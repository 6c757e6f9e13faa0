"""Runs suites, and collects their results."""

import contextlib
import os
import resource
import shlex
import signal
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

from results import Output, Result, Status
from suites import Suite

LOGS = Path(".build/logs")
# A longer command is only in the log.
MAX_PRINTED_COMMAND = 300
# After SIGTERM, a suite has this many seconds to stop its servers.
GRACE = 20


def cpu_seconds_of_children() -> float:
    """A child counts once it has been waited for, together with the descendants that it has waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Run:
    """A running suite, in a process group of its own."""

    def __init__(self, suite: Suite) -> None:
        self.suite: Suite = suite
        self.log: Path = LOGS / f"{suite.name}.log"
        self.start: float = time.monotonic()
        self.heading: str = f"$ {shlex.join([*map('='.join, suite.environment.items()), *suite.command])}\n"
        self.log.write_text(self.heading)
        with self.log.open("a") as log:
            self.process: subprocess.Popen[bytes] = subprocess.Popen(
                suite.command, env=os.environ | suite.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                start_new_session=True)

    def stop(self) -> None:
        """Also kills the processes that the suite has left behind."""
        self.process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(GRACE)
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.killpg(self.process.pid, signal.SIGKILL)

    def poll(self) -> Result | None:
        """Returns None while the suite makes progress."""
        cpu_before = cpu_seconds_of_children()
        code = self.process.poll()
        if code is None and time.time() - self.log.stat().st_mtime <= self.suite.max_silence:
            return None
        self.stop()
        output = Output(self.log.read_text(errors="replace").removeprefix(self.heading))
        status, summary = self.verdict(code, output)
        failed_tests: list[str] = []
        if status == Status.FAILED:
            failed_tests = output.failed_tests
            self.print_failure(summary, output)
        cpu_seconds = cpu_seconds_of_children() - cpu_before
        seconds = time.monotonic() - self.start
        return Result(self.suite.name, status, summary, seconds, cpu_seconds, output.skipped_tests, failed_tests)

    def print_failure(self, summary: str, output: Output) -> None:
        lines = [self.heading.strip()] if len(self.heading) <= MAX_PRINTED_COMMAND else []
        lines += [*output.failures, *(f"Unfinished: {test}" for test in output.unfinished_tests[:20])]
        lines.append(f"Command and full output: {self.log}")
        print(f"{self.suite.name} failed: {summary}", *lines, sep="\n    ", flush=True)

    def verdict(self, code: int | None, output: Output) -> tuple[Status, str]:
        """`code` is None if the suite has hung."""
        if code is None:
            return Status.FAILED, f"no output for {self.suite.max_silence} s"
        if code < 0:
            return Status.FAILED, f"killed by signal {-code} ({signal.strsignal(-code)})"
        if code > 0:
            return Status.FAILED, output.summary
        if output.has_only_skipped:
            return Status.FAILED if os.environ.get("CI") else Status.SKIPPED, "every test was skipped"
        return Status.PASSED, output.summary


def run_all(suites: list[Suite], width: int) -> Iterator[Result]:
    """Starts the suites in order, `width` at a time."""
    running: list[Run] = []
    waiting = list(suites)
    start = time.monotonic()
    try:
        while waiting or running:
            while waiting and len(running) < width:
                suite = waiting.pop(0)
                print(f"{time.monotonic() - start:4.0f} s  Running {suite.name}", flush=True)
                running.append(Run(suite))
            time.sleep(0.1)
            for run in list(running):
                if result := run.poll():
                    running.remove(run)
                    yield result
    finally:
        for run in running:
            run.stop()
            print(f"{time.monotonic() - start:4.0f} s  Interrupted {run.suite.name}", flush=True)
