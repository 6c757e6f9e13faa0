"""Runs `shardlab serve` or `shardlab preview` on loopback."""

import re
import signal
import subprocess
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Self

from .open_class import open_class
from .processes import children, signal_with_children
from .program import Program
from .waiting import TIMEOUT, eventually


class Server:
    """`with Server(program, "serve", "--data-dir", data) as server:` waits until it listens, and kills it at the end.

    It can be restarted after it has exited. It then keeps its log, and its port if one was given.
    """

    def __init__(
        self, program: Program, *arguments: object, port: int = 0, env: Mapping[str, str] | None = None,
        log_file: Path | None = None, opens_class: bool = True,
    ):
        """`log_file` receives the standard error. The default is a new file in the program's folder.

        Unless `opens_class` is false, anybody can join the class that a new server creates, and it has all labs.
        """
        self.opens_class, self.started = opens_class, 0
        self.program, self.port, self.env = program, port, dict(env or {})
        self.arguments = [*arguments, "--port", port]
        self.process: subprocess.Popen | None = None
        folder = Path(tempfile.mkdtemp(prefix=".server-", dir=program.folder))
        self.output_file, self.log_file = folder / "output", log_file or folder / "log"

    def __enter__(self) -> Self:
        try:
            return self.start().wait_until_ready()
        except BaseException:
            self.kill()
            raise

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> Self:
        """Returns at once, without waiting until the server listens."""
        self.started = int(time.time())
        with self.output_file.open("w") as output, self.log_file.open("a") as log:
            self.process = self.program.start(*self.arguments, env=self.env, stdout=output, stderr=log)
        return self

    def wait_until_ready(self) -> Self:
        def has_greeted() -> bool:
            assert self.is_running, f"the server exited with {self.process.returncode}: {self.log[-1000:]}"
            return "Ctrl-C" in self.greeting

        eventually(has_greeted, "the server to listen", interval=0.01)
        self.port = int(re.search(r"http://127\.0\.0\.1:(\d+)", self.greeting)[1])
        if self.opens_class and "/join/" in self.greeting:
            open_class(self.program.folder, self.arguments, self.program.environment(self.env), self.started)
        return self

    def stop(self, how: signal.Signals = signal.SIGINT) -> int:
        """Signals only the server, not its workers, and returns its exit code."""
        self.process.send_signal(how)
        return self.process.wait(TIMEOUT)

    def kill(self) -> None:
        """Kills the server and its workers with SIGKILL. Does nothing if the server is not running."""
        if self.is_running:
            signal_with_children(self.process, signal.SIGKILL)
            self.process.wait(TIMEOUT)

    @property
    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    @property
    def address(self) -> str:
        """The server's own URL, without a trailing slash."""
        return f"http://127.0.0.1:{self.port}"

    @property
    def greeting(self) -> str:
        """The standard output since the last start."""
        return self.output_file.read_text()

    @property
    def log(self) -> str:
        return self.log_file.read_text(errors="replace")

    @property
    def instructor_link(self) -> str:
        return re.search(r"^Instructor: (\S+)", self.greeting, re.MULTILINE)[1]

    @property
    def join_path(self) -> str:
        """The path of the printed address, which has the join code."""
        return re.search(r"/join/\S+", self.greeting)[0]

    @property
    def driver_uri(self) -> str:
        """The connection string of a server that was started with --driver-port."""
        return re.search(r"mongodb://\S+", self.greeting)[0]

    def workers(self) -> list[int]:
        """The ids of its child processes."""
        return children(self.process.pid)
