"""A ShardLab server on this machine, and the terminal beside it."""

import json
import re
import signal
import subprocess
from pathlib import Path
from typing import Self

LIMIT_SECONDS = 120


class Terminal:
    """`shardlab run` on a data folder."""

    def __init__(self, program: Path, data: Path):
        self.program, self.data = program, data

    def run(self, lab: str, lines: list[str], learner: str) -> list[dict]:
        """Types lines into a lab; returns what was printed, as objects."""
        command = [self.program, "run", lab, "--learner", learner, "--json", "--data-dir", self.data, "--script", "-"]
        typed = "".join(line + "\n" for line in lines)
        done = subprocess.run(
            command, input=typed, cwd=self.data.parent, capture_output=True, text=True, timeout=LIMIT_SECONDS)
        return [json.loads(line) for line in done.stdout.splitlines()]

    def submit(self, course: str, learner: str) -> list[dict]:
        """Submits the learner's work in a course; returns what `verify` says about it."""
        def call(*arguments) -> str:
            return subprocess.run(
                [self.program, *arguments], cwd=self.data.parent, stdout=subprocess.PIPE, text=True, check=True,
                timeout=LIMIT_SECONDS).stdout

        call("submit", "--course", course, "--learner", learner, "--data-dir", self.data, "-o", "submitted/")
        return json.loads(call("verify", "submitted", "--json"))


class Server:
    """Runs between `with` and its end, on a free port of the loopback interface."""

    # A file for its log, instead of this process's standard error.
    log = None

    def __init__(self, program: Path, folder: Path, *arguments: str | Path):
        self.folder = folder
        self.command = [program, *arguments, "--port", "0"]

    def __enter__(self) -> Self:
        self.process = subprocess.Popen(self.command, cwd=self.folder, stdout=subprocess.PIPE, stderr=self.log, text=True)
        for line in self.process.stdout:
            if address := re.search(r"http://127\.0\.0\.1:\d+", line):
                self.address = address[0]
                return self
        raise RuntimeError("The server has not printed its address.")

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGINT)
        try:
            self.process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        self.process.stdout.close()


class Site(Server):
    """`shardlab serve` on a data folder."""

    def __init__(self, program: Path, data: Path, *options: str):
        super().__init__(program, data.parent, "serve", "--data-dir", data, *options)
        self.terminal = Terminal(program, data)

    def instructor_link(self) -> str:
        """Reads it from the greeting, which works once."""
        return next(line.split()[1] for line in self.process.stdout if line.startswith("Instructor: "))
