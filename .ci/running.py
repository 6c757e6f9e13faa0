"""Runs the batches of suites, and collects their results."""

import contextlib
import math
import os
import re
import resource
import shlex
import signal
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from batches import Batch
from results import Output, Result, Status
from suites import Suite

LOGS = Path(".build/logs")
# A suite that prints nothing for this many seconds has hung.
MAX_SILENCE = 30 * 60
# The same for an optional batch, whose tests take under two minutes. This fits between the two deadlines of .ci/run.
MAX_OPTIONAL_SILENCE = 8 * 60
# A longer command is only in the log.
MAX_PRINTED_COMMAND = 300
# After SIGTERM, a suite has this many seconds to stop its servers.
GRACE = 20


@dataclass(frozen=True, eq=False)
class Job:
    suite: Suite
    batch: Batch
    # The suite's name, followed by a number unless the batch is the required one.
    name: str
    # After this Unix time, the job does not start, and its next output stops it. Until then, it may have hung.
    soft_deadline: float
    # This Unix time stops it in any case.
    deadline: float

    @property
    def max_silence(self) -> int:
        return MAX_SILENCE if self.batch.is_required or self.suite.batching.has_time_limits else MAX_OPTIONAL_SILENCE


def cpu_seconds_of_children() -> float:
    """A child counts once it has been waited for, together with the descendants that it has waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Run:
    """A running job, in a process group of its own."""

    def __init__(self, job: Job) -> None:
        self.job: Job = job
        self.log: Path = LOGS / f"{job.name}.log"
        self.start: float = time.monotonic()
        variables = {"SHARDLAB_ROTATION": os.environ["SHARDLAB_ROTATION"]} | job.suite.environment
        self.heading: str = f"$ {shlex.join([*map('='.join, variables.items()), *job.batch.command])}\n"
        self.log.write_text(self.heading)
        with self.log.open("a") as log:
            self.process: subprocess.Popen[bytes] = subprocess.Popen(
                job.batch.command, env=os.environ | job.suite.environment, stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, start_new_session=True)

    def stop(self) -> None:
        """Also kills the processes that the suite has left behind."""
        self.process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(GRACE)
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.killpg(self.process.pid, signal.SIGKILL)

    def read_output(self) -> Output:
        return Output(self.log.read_text(errors="replace").removeprefix(self.heading))

    def poll(self) -> Result | None:
        """Returns None while the job makes progress and has time left."""
        cpu_before = cpu_seconds_of_children()
        code = self.process.poll()
        now = time.time()
        last_output = min(self.log.stat().st_mtime, now)
        has_hung = now - last_output > self.job.max_silence
        if code is None and not has_hung and last_output < self.job.soft_deadline and now < self.job.deadline:
            return None
        # Stopping can make the running test fail, so only the output before it counts.
        status, summary = self.verdict(code, self.read_output(), has_hung)
        self.stop()
        output = self.read_output()
        failed_tests: list[str] = []
        if status == Status.FAILED:
            failed_tests = output.failed_tests
            self.print_failure(summary, output)
        cpu_seconds = cpu_seconds_of_children() - cpu_before
        seconds = time.monotonic() - self.start
        if status == Status.PARTIAL:
            print(f"Stopped {self.job.name} after {seconds:.0f} s", flush=True)
        return Result(self.job.suite.name, status, summary, seconds, cpu_seconds, output.skipped_tests, failed_tests)

    def print_failure(self, summary: str, output: Output) -> None:
        lines = [self.heading.strip()] if len(self.heading) <= MAX_PRINTED_COMMAND else []
        lines += [*output.failures, *(f"Unfinished: {test}" for test in output.unfinished_tests[:20])]
        lines.append(f"Command and full output: {self.log}")
        print(f"{self.job.name} failed: {summary}", *lines, sep="\n    ", flush=True)

    def verdict(self, code: int | None, output: Output, has_hung: bool) -> tuple[Status, str]:
        """`code` is None if the job is still running."""
        if code and code < 0:
            return Status.FAILED, f"killed by signal {-code} ({signal.strsignal(-code)})"
        if code:
            return Status.FAILED, output.summary
        if self.job.suite.forbidden and (line := re.search(self.job.suite.forbidden, "\n".join(output.lines))):
            return Status.FAILED, line[0]
        if code == 0 and self.job.batch.is_required and output.has_only_skipped:
            # Without a deadline, this is a whole suite whose tool may be missing.
            return Status.FAILED if self.job.deadline < math.inf else Status.SKIPPED, "every test was skipped"
        if code == 0:
            return Status.PASSED, output.summary
        if has_hung:
            return Status.FAILED, f"no output for {self.job.max_silence} s"
        if output.has_failed_test:
            return Status.FAILED, "a test failed before the deadline"
        if self.job.batch.is_required:
            return Status.FAILED, "required tests were still running at the deadline"
        return Status.PARTIAL, ""


def run_all(jobs: list[Job], width: int) -> Iterator[tuple[Job, Result]]:
    """Starts the jobs in order, but only one of each suite at a time, because its tests may share files or users."""
    running: list[Run] = []
    waiting = list(jobs)
    try:
        while waiting or running:
            for job in list(waiting):
                if time.time() >= job.soft_deadline:
                    waiting.remove(job)
                    status = Status.FAILED if job.batch.is_required else Status.PARTIAL
                    yield job, Result(job.suite.name, status, "not started before the deadline")
                elif len(running) < width and all(run.job.suite is not job.suite for run in running):
                    waiting.remove(job)
                    print(f"Running {job.name}", flush=True)
                    running.append(Run(job))
            time.sleep(0.1)
            for run in list(running):
                if result := run.poll():
                    running.remove(run)
                    yield run.job, result
    finally:
        for run in running:
            run.stop()
