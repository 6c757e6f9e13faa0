"""Two servers on one PostgreSQL database, behind HAProxy with the configuration that is shipped."""

import contextlib
import http.client
import json
import os
import re
import signal
import subprocess
from pathlib import Path

from hosted import Failure, Server, expect, wait_until
from postgres import PASSWORD, Postgres, free_port
from program import LIMIT_SECONDS, Program

ROOT = Path(__file__).resolve().parent.parent.parent
HAPROXY = ROOT / ".build/tools/haproxy/usr/sbin/haproxy"
METRICS_TOKEN = "a-token-for-the-scraper"


def get(port: int, path: str, **headers: str) -> tuple[int, str]:
    """The status is 0 if nothing answers."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT_SECONDS)) as connection:
        try:
            connection.request("GET", path, headers=headers)
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        except (ConnectionError, http.client.HTTPException):
            return 0, ""


class Node:
    """A server that keeps its port and its log when it is started again."""

    def __init__(self, cluster: "Cluster", name: str, options: list):
        self.cluster, self.name, self.options = cluster, name, options
        self.port, self.process, self.environment = free_port(), None, {}
        self.output, self.log = (cluster.program.folder / f"{name}.{kind}" for kind in ("output", "log"))

    def start(self) -> "Node":
        folder = self.cluster.program.folder
        command = [
            self.cluster.program.path, "serve", "--port", str(self.port), "--public-url", self.cluster.public_url,
            "--workers", "1", "--log-level", "debug", "--log-format", "json", *self.options]
        environment = os.environ | {"XDG_DATA_HOME": str(folder / self.name), "SHARDLAB_METRICS_TOKEN": METRICS_TOKEN}
        environment.pop("NOTIFY_SOCKET", None)
        with self.output.open("w") as output, self.log.open("a") as log:
            self.process = subprocess.Popen(
                command, cwd=folder, env=environment | self.environment, stdout=output, stderr=log)
        return self

    def wait_until_ready(self) -> "Node":
        def is_ready() -> bool:
            expect(self.process.poll() is None, f"{self.name} has ended: {self.log.read_text()[-400:]}")
            return "Ctrl-C" in self.output.read_text() and get(self.port, "/readyz")[0] == 200

        wait_until(is_ready, f"{self.name} does not become ready")
        self.cluster.secrets.update(re.findall(r"/me/(\S+)", self.output.read_text()))
        return self

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def workers(self) -> list[int]:
        return Server(self.process, None).workers()

    def kill_worker(self):
        (worker,) = self.workers()
        os.kill(worker, signal.SIGKILL)
        wait_until(lambda: f"process {worker} was killed" in self.log.read_text(), "the worker's end is not logged")

    def events(self) -> list[dict]:
        lines = self.log.read_text().split("\n")[:-1] if self.log.exists() else []
        try:
            return [json.loads(line) for line in lines]
        except json.JSONDecodeError as error:
            raise Failure(f"a line in the log of {self.name} is not JSON: {error.doc[:300]}") from error


class Cluster:
    """Use it in a `with` statement, which stops everything and then checks the logs for secrets."""

    def __init__(self, program: Program, postgres: Postgres, *options: str, prefix: str = "", **proxy_settings: str):
        self.program, self.postgres, self.prefix = program, postgres, prefix
        self.store, self.port, self.proxy = postgres.new_database(), free_port(), None
        self.public_url = f"http://127.0.0.1:{self.port}{prefix}/"
        self.nodes = [Node(self, f"server{number}", ["--store", self.store, *options]) for number in (1, 2)]
        self.others: list[Node] = []
        self.proxy_settings = {"SHARDLAB_ALTERNATE": "1", "SHARDLAB_INTERVAL": "200ms"} | proxy_settings
        self.proxy_log = program.folder / "haproxy.log"
        self.secrets = {PASSWORD, METRICS_TOKEN, "insertOne"}

    def __enter__(self) -> "Cluster":
        try:
            # Both servers start on an empty database.
            for node in self.nodes:
                node.start()
            for node in self.nodes:
                node.wait_until_ready()
            self.start_proxy()
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, failure, *_):
        self.stop()
        if failure is None:
            self.check_logs()

    def start_proxy(self):
        addresses = {f"SHARDLAB_SERVER_{index + 1}": f"127.0.0.1:{node.port}" for index, node in enumerate(self.nodes)}
        settings = addresses | {"SHARDLAB_LISTEN": f"127.0.0.1:{self.port}"} | self.proxy_settings
        with self.proxy_log.open("a") as log:
            self.proxy = subprocess.Popen(
                [HAPROXY, "-db", "-f", ROOT / ".ci/package/haproxy.cfg"], stdout=log, stderr=log,
                env={name: value for name, value in settings.items() if value})
        self.wait_for_proxy()

    def wait_for_proxy(self):
        """Waits until the proxy uses both servers. It alternates between them once both are ready."""
        start = len(self.proxy_log.read_text())

        def uses_both() -> bool:
            expect(self.proxy.poll() is None, f"HAProxy has ended: {self.proxy_log.read_text()[-400:]}")
            get(self.port, "/readyz")
            used = re.findall(r"status=200 server=ready/(\w+)", self.proxy_log.read_text()[start:])
            return len(set(used)) == len(self.nodes)

        wait_until(uses_both, "HAProxy does not use both servers")

    def stop(self):
        for node in self.nodes + self.others:
            node.kill()
        if self.proxy:
            self.proxy.kill()
            self.proxy.wait()

    def query(self, sql: str) -> list[str]:
        return self.postgres.query(self.store, sql)

    def check_logs(self):
        self.secrets.update(self.query("SELECT code FROM class UNION ALL SELECT secret FROM class"))
        for node in self.nodes:
            expect(node.events(), f"{node.name} has logged nothing")
            expect(PASSWORD not in node.output.read_text(), f"{node.name} prints the database's password")
        for log in [self.proxy_log, *(node.log for node in self.nodes)]:
            text = log.read_text()
            for secret in self.secrets:
                expect(secret not in text, f"{log.name} has a secret: {text[:text.find(secret) + len(secret)][-200:]}")


def signal_postgres(postgres: Postgres, number: signal.Signals):
    """Signals all PostgreSQL processes. The main process is paused first, so that it starts no others."""
    postgres.process.send_signal(signal.SIGSTOP)
    for child in Server(postgres.process, None).workers():
        with contextlib.suppress(ProcessLookupError):
            os.kill(child, number)
    postgres.process.send_signal(number)


def crash(postgres: Postgres):
    signal_postgres(postgres, signal.SIGKILL)
    postgres.stop(signal.SIGKILL)
