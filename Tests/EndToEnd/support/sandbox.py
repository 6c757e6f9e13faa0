"""Starts `shardlab sandbox` for a test.

with Sandbox(program, "--shards", 2) as sandbox:
    sandbox.client().shop.orders.insert_one({})
    sandbox.admin("faults.kill", "shard-01")
"""

import contextlib
import json
import select
import subprocess
from functools import cached_property
from typing import Any, Self

import pymongo

from .program import Program
from .waiting import TIMEOUT


class Sandbox:
    """Listens on free loopback ports, unless the arguments name a port. It is ready when the constructor returns.

    Leaving the `with` block stops it, and fails unless it exits with status 0.
    """

    def __init__(self, program: Program, *arguments: object) -> None:
        port = [] if "--port" in arguments else ["--port", 0]
        self.process = program.start("sandbox", "--json", *port, *arguments, stdout=subprocess.PIPE)
        with contextlib.ExitStack() as cleanup:
            cleanup.enter_context(self.process)
            cleanup.callback(self.process.kill)
            assert select.select([self.process.stdout], [], [], TIMEOUT)[0], "shardlab sandbox did not start in time"
            line = self.process.stdout.readline()
            assert line, f"shardlab sandbox exited with status {self.process.wait(TIMEOUT)}"
            self.ready: dict[str, Any] = json.loads(line)
            self._cleanup = cleanup.pop_all()
        self.uri: str = self.ready["uri"]
        self.port: int = self.ready["port"]
        self._clients: list[pymongo.MongoClient] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        with self._cleanup:
            # A client ends its sessions when it closes, and would wait for a sandbox that has crashed.
            for client in self._clients if self.process.poll() is None else []:
                client.close()
            self.process.terminate()
            status = self.process.wait(TIMEOUT)
        assert status == 0 or error, f"shardlab sandbox exited with status {status}"

    def ports(self, prefix: str) -> list[int]:
        """The ports of the nodes whose names start with the prefix, such as "router" or "shard-01"."""
        return [node["port"] for node in self.ready["nodes"] if node["name"].startswith(prefix)]

    def client(self, uri: str | None = None, **options: Any) -> pymongo.MongoClient:
        """A pymongo client that is closed with the sandbox."""
        self._clients.append(pymongo.MongoClient(uri or self.uri, **options))
        return self._clients[-1]

    def admin(self, method: str, *arguments: object) -> Any:
        """Runs the `shardlab` admin command and returns its result."""
        return self._admin_client.admin.command("shardlab", method, arguments=arguments)["result"]

    @cached_property
    def _admin_client(self) -> pymongo.MongoClient:
        return self.client()
