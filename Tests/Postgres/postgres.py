"""A temporary PostgreSQL server on loopback, from Debian's package."""

import itertools
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path

PASSWORD = "not-for-logs"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def programs():
    """The folder with the newest version's programs."""
    found = list(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    if not found:
        raise SystemExit("PostgreSQL is not installed. Run .ci/setup test.")
    return max(found, key=lambda path: int(path.parts[-3])).parent


class Postgres:
    """Use it in a `with` statement. Settings are those of postgresql.conf, such as fsync="off"."""

    def __init__(self, **settings):
        self.port, self.settings, self.process = free_port(), settings, None
        self.folder = Path(tempfile.mkdtemp(prefix="shardlab-postgres-"))
        self.numbers = itertools.count(1)
        # PostgreSQL refuses to run as root.
        self.account = {"user": "nobody", "group": "nogroup", "extra_groups": []} if os.geteuid() == 0 else {}

    def __enter__(self):
        (self.folder / "password").write_text(PASSWORD)
        if self.account:
            shutil.chown(self.folder, "nobody")
        options = ["--username=shardlab", "--pwfile=password", "--auth=scram-sha-256", "--encoding=UTF8", "--no-locale"]
        command = [programs() / "initdb", "--no-sync", *options, "data"]
        subprocess.run(command, cwd=self.folder, check=True, stdout=subprocess.DEVNULL, **self.account)
        self.start()
        return self

    def __exit__(self, *_):
        self.stop(signal.SIGQUIT)
        shutil.rmtree(self.folder)

    def start(self):
        settings = {"listen_addresses": "127.0.0.1", "port": self.port, "unix_socket_directories": "", **self.settings}
        command = [programs() / "postgres", "-D", "data", *(f"--{name}={value}" for name, value in settings.items())]
        deadline = time.monotonic() + 120
        while time.monotonic() < deadline:
            # After a kill it refuses to start until its former child processes have exited.
            if self.process is None or self.process.poll() is not None:
                with (self.folder / "log").open("a") as log:
                    self.process = subprocess.Popen(command, cwd=self.folder, stderr=log, **self.account)
            if self.accepts_connections():
                return
            time.sleep(0.05)
        raise AssertionError("PostgreSQL did not start:\n" + (self.folder / "log").read_text()[-2000:])

    def accepts_connections(self):
        command = [self.client("pg_isready"), "--quiet", "--host=127.0.0.1", f"--port={self.port}"]
        return subprocess.run(command, check=False).returncode == 0

    def stop(self, how=signal.SIGINT):
        """SIGINT shuts it down, and SIGKILL is a crash."""
        if self.process is not None:
            self.process.send_signal(how)
            self.process.wait()
            self.process = None

    @staticmethod
    def client(name):
        return programs() / name

    def url(self, database="postgres"):
        return f"postgres://shardlab:{PASSWORD}@127.0.0.1:{self.port}/{database}"

    def query(self, url, sql):
        """The rows, with | between columns."""
        command = [self.client("psql"), "--no-psqlrc", "-qAt", "-v", "ON_ERROR_STOP=1", "-c", sql, url]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.splitlines()

    def new_database(self):
        """The URL of an empty database."""
        name = f"store_{next(self.numbers)}"
        self.query(self.url(), f"CREATE DATABASE {name}")
        return self.url(name)
