"""A temporary PostgreSQL server on loopback, from Debian's package, either installed or unpacked in .build/tools."""

import base64
import hashlib
import hmac
import itertools
import os
import re
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Self

from .paths import TOOLS
from .processes import signal_with_children
from .program import free_port
from .tools import missing
from .waiting import TIMEOUT, eventually

PASSWORD = "not-for-logs"
UNPACKED = TOOLS / "postgresql/usr"
RAM_DISK = Path("/dev/shm")
MIN_FREE_BYTES = 4 << 30


def find_programs(prefix: Path) -> Path | None:
    """The folder with the newest version's programs."""
    found = [path.parent for path in prefix.glob("lib/postgresql/*/bin/initdb")]
    return max(found, key=lambda path: int(path.parent.name), default=None)


def ram_disk() -> Path | None:
    """Deleting the files of hundreds of schemas can take minutes on a disk. The folder may also hold the programs."""
    if not os.access(RAM_DISK, os.W_OK) or os.statvfs(RAM_DISK).f_flag & os.ST_NOEXEC:
        return None
    return RAM_DISK if shutil.disk_usage(RAM_DISK).free >= MIN_FREE_BYTES else None


def scram_verifier(password: str) -> str:
    """It has one iteration instead of 4,096, which a client would compute for every connection."""
    salted = hashlib.pbkdf2_hmac("sha256", password.encode(), b"salt", 1)
    client, server = (hmac.digest(salted, name, "sha256") for name in (b"Client Key", b"Server Key"))
    parts = (b"salt", hashlib.sha256(client).digest(), server)
    return "SCRAM-SHA-256$1:{}${}:{}".format(*(base64.b64encode(part).decode() for part in parts))


class Postgres:
    """Use it in a `with` statement. Settings are those of postgresql.conf, such as fsync="off"."""

    def __init__(self, **settings: object):
        self.programs = find_programs(UNPACKED) or find_programs(Path("/usr")) or missing("PostgreSQL")
        self.port, self.settings = free_port(), settings
        self.process: subprocess.Popen | None = None
        self.numbers = itertools.count(1)
        # PostgreSQL refuses to run as root.
        self.account = {"user": "nobody", "group": "nogroup", "extra_groups": []} if os.geteuid() == 0 else {}
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("PG")}

    def __enter__(self) -> Self:
        # Only the current user can enter pytest's temporary folders.
        self.folder = Path(tempfile.mkdtemp(prefix="shardlab-postgres-", dir=ram_disk()))
        try:
            self.initialize()
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.stop(signal.SIGQUIT)
        shutil.rmtree(self.folder)

    def initialize(self) -> None:
        if self.programs.is_relative_to(UNPACKED):
            prefix = UNPACKED
            if self.account:
                # `nobody` may not be allowed to read the checkout.
                prefix = self.folder / "usr"
                unused = shutil.ignore_patterns("bitcode", "doc", "locale", "man")
                shutil.copytree(UNPACKED, prefix, symlinks=True, ignore=unused)
                self.programs = find_programs(prefix)
            if libraries := os.pathsep.join(map(str, prefix.glob("lib/*-linux-gnu"))):
                self.environment["LD_LIBRARY_PATH"] = libraries
        if self.account:
            shutil.chown(self.folder, "nobody")
        self.create_data()

    def create_data(self) -> None:
        (self.folder / "password").write_text(scram_verifier(PASSWORD))
        options = ["--username=shardlab", "--pwfile=password", "--auth=scram-sha-256", "--encoding=UTF8", "--no-locale"]
        self.run("initdb", "--no-sync", *options, "data")

    def start(self) -> None:
        settings = {"listen_addresses": "127.0.0.1", "port": self.port, "unix_socket_directories": "", **self.settings}
        command = [self.programs / "postgres", "-D", "data", *(f"--{name}={value}" for name, value in settings.items())]
        log_file = self.folder / "log"

        def has_started() -> bool:
            # After a kill it refuses to start until its former child processes have exited.
            if self.process is None or self.process.poll() is not None:
                with log_file.open("a") as log:
                    self.process = subprocess.Popen(
                        command, cwd=self.folder, env=self.environment, stderr=log, **self.account)
            return self.run("pg_isready", "--host=127.0.0.1", f"--port={self.port}", check=False).returncode == 0

        try:
            eventually(has_started, "PostgreSQL to start", interval=0.05)
        except AssertionError as error:
            error.add_note(log_file.read_text()[-2000:])
            raise

    def stop(self, how: signal.Signals = signal.SIGINT) -> None:
        if self.process is not None:
            self.process.send_signal(how)
            self.process.wait(TIMEOUT)
            self.process = None

    def signal_all(self, number: signal.Signals) -> None:
        signal_with_children(self.process, number)

    def crash(self) -> None:
        self.signal_all(signal.SIGKILL)
        self.stop(signal.SIGKILL)

    def run(self, name: str, *arguments: object, check: bool = True) -> subprocess.CompletedProcess[str]:
        """Runs one of PostgreSQL's programs, such as pg_dump."""
        result = subprocess.run(
            [self.programs / name, *map(str, arguments)], cwd=self.folder, env=self.environment, capture_output=True,
            text=True, timeout=TIMEOUT, check=False, **self.account)
        assert result.returncode == 0 or not check, f"{name} exited with {result.returncode}: {result.stderr}"
        return result

    def url(self, database: str = "postgres") -> str:
        return f"postgres://shardlab:{PASSWORD}@127.0.0.1:{self.port}/{database}"

    def query(self, url: str, sql: str) -> list[str]:
        """The rows, with | between columns."""
        return self.run("psql", "--no-psqlrc", "-qAt", "-v", "ON_ERROR_STOP=1", "-c", sql, url).stdout.splitlines()

    def new_database(self) -> str:
        """The URL of an empty database."""
        name = f"store_{next(self.numbers)}"
        self.query(self.url(), f"CREATE DATABASE {name}")
        return self.url(name)

    def configure(self, name: str, value: str) -> None:
        """Changes a setting of the running server."""
        self.query(self.url(), f"ALTER SYSTEM SET {name} = '{value}'")
        self.process.send_signal(signal.SIGHUP)
        eventually(lambda: self.query(self.url(), f"SHOW {name}") == [value], f"{name} to change")


class Standby(Postgres):
    """A streaming standby. Every commit of the primary waits for it."""

    def __init__(self, primary: Postgres):
        super().__init__(**primary.settings, wal_retrieve_retry_interval="100ms")
        self.primary = primary

    def create_data(self) -> None:
        options = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync", "--no-manifest"]
        self.run("pg_basebackup", *options, "--pgdata=data", f"--dbname={self.primary.url()}")

    def start(self) -> None:
        super().start()
        self.primary.configure("synchronous_standby_names", "*")
        query = "SELECT sync_state FROM pg_stat_replication"
        eventually(lambda: self.query(self.primary.url(), query) == ["sync"], "the standby to be synchronous")

    def promote(self) -> None:
        assert self.query(self.url(), "SELECT pg_promote()") == ["t"]


def query(url: str, sql: str, environment: Mapping[str, str]) -> None:
    """Runs statements in a database that is only known by its URL."""
    psql = (find_programs(UNPACKED) or find_programs(Path("/usr"))) / "psql"
    libraries = os.pathsep.join(map(str, UNPACKED.glob("lib/*-linux-gnu")))
    subprocess.run(
        [psql, "--no-psqlrc", "--quiet", "-v", "ON_ERROR_STOP=1", "-c", sql, url],
        env={**environment, "LD_LIBRARY_PATH": libraries}, timeout=TIMEOUT, check=True)


def with_ports(url: str, *ports: int) -> str:
    """The URL with one host for each port."""
    return re.sub(r"127\.0\.0\.1:\d+", ",".join(f"127.0.0.1:{port}" for port in ports), url)
