"""Starts a real sharded MongoDB on loopback, in a temporary folder.

with RealCluster(shards=2) as cluster:
    pymongo.MongoClient(cluster.uri).admin.command("listShards")
"""

import contextlib
import subprocess
import tempfile
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Self

import pymongo

from .ports import free_ports
from .tools import require
from .waiting import eventually

START_TIMEOUT = 300
# Both are needed: with only the first, shards of a debug build abort. Resharding then takes 5 s instead of 330 s.
FAST_RESHARDING = {
    "reshardingMinimumOperationDurationMillis": 0,
    "reshardingDelayBeforeRemainingOperationTimeQueryMillis": 0,
}
# How long a process looks for a shard's primary; the default is 15 s.
FAST_SELECTION = {"defaultFindReplicaSetHostTimeoutMS": 1000}
PASSWORD = "secret"
FAST_ELECTIONS = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}


class RealCluster:
    """One config server, `shards` replica sets of `members` processes, and `routers` routers on adjacent ports.

    The shards are named like the sandbox's: shard-01, shard-02 and so on. `port` is that of the first router.
    With `shards=0` there is only the replica set rs0, with one member. With `auth`, the user "root" exists.
    """

    def __init__(
        self,
        *,
        shards: int = 2,
        routers: int = 1,
        members: int = 1,
        port: int | None = None,
        auth: bool = False,
        parameters: Mapping[str, object] | None = None,
    ) -> None:
        self.programs = require("mongod").parent
        self.auth, self.parameters = auth, parameters or {}
        ports = free_ports(routers + 1 + shards * members)
        self.router_ports = list(range(port, port + routers)) if port else ports[:routers]
        self.port = self.router_ports[0]
        self.uri = f"mongodb://{addresses(self.router_ports)}/"
        self.config_port, rest = ports[routers], ports[routers + 1 :]
        self.shard_ports = {f"shard-{n + 1:02}": rest[n * members : (n + 1) * members] for n in range(shards)}
        self.processes: dict[int, subprocess.Popen] = {}

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as self._cleanup:
            self.folder = Path(self._cleanup.enter_context(tempfile.TemporaryDirectory(prefix="shardlab-mongodb-")))
            self._start()
            self._cleanup = self._cleanup.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def start_spare(self, name: str, *, initiate: bool = False) -> str:
        """Starts a process for the replica set `name` that is not part of the cluster, and returns its address."""
        [port] = free_ports(1)
        self._start_member(name, port)
        self._wait_for(port, "to start")
        if initiate:
            self._initiate(name, [port])
        return addresses([port])

    def stop_shard(self, name: str) -> None:
        for port in self.shard_ports[name]:
            self.processes[port].kill()
            self.processes[port].wait()

    def _start(self) -> None:
        if self.auth:
            (self.folder / "key").touch(0o600)
            (self.folder / "key").write_text("keyOfThisTest")
        if self.shard_ports:
            self._start_cluster()
        else:
            self._start_member("rs0", self.port)
            self._initiate("rs0", [self.port])
        if self.auth:
            with connect(self.port) as client:
                client.admin.command("createUser", "root", pwd=PASSWORD, roles=["root"])

    def _start_cluster(self) -> None:
        sets = {"config": [self.config_port]} | self.shard_ports
        for name, ports in sets.items():
            for port in ports:
                self._start_member(name, port)
        with ThreadPoolExecutor() as pool:
            list(pool.map(self._initiate, sets, sets.values()))
        for port in self.router_ports:
            self._spawn("mongos", port, {}, "--configdb", f"config/{addresses([self.config_port])}")
        for port in self.router_ports:
            self._wait_for(port, "to start")
        with connect(self.port) as router:
            for name, ports in self.shard_ports.items():
                router.admin.command("addShard", f"{name}/{addresses(ports)}", name=name)

    def _start_member(self, name: str, port: int) -> None:
        data = self.folder / str(port)
        data.mkdir()
        role = ["--configsvr" if name == "config" else "--shardsvr"] if self.shard_ports else []
        parameters = FAST_RESHARDING | {"diagnosticDataCollectionEnabled": "false"}
        options = [*role, "--replSet", name, "--dbpath", data, "--wiredTigerCacheSizeGB", "0.25"]
        self._spawn("mongod", port, parameters, *options)

    def _spawn(self, program: str, port: int, parameters: Mapping[str, object], *options: str | Path) -> None:
        call = [self.programs / program, "--port", str(port), "--bind_ip", "127.0.0.1", "--nounixsocket", *options]
        if self.auth:
            call += ["--keyFile", self.folder / "key"]
        for name, value in {**parameters, **self.parameters, "enableTestCommands": 1}.items():
            call += ["--setParameter", f"{name}={value}"]
        with open(self.folder / f"{port}.log", "w") as log:
            process = subprocess.Popen(call, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.processes[port] = self._cleanup.enter_context(process)
        self._cleanup.callback(process.kill)

    def _initiate(self, name: str, ports: list[int]) -> None:
        members = [{"_id": index, "host": addresses([port])} for index, port in enumerate(ports)]
        config = {"_id": name, "configsvr": name == "config", "members": members}
        if len(ports) > 1:
            config["settings"] = FAST_ELECTIONS
        for port in ports:
            self._wait_for(port, "to start")
        with connect(ports[0]) as client:
            client.admin.command("replSetInitiate", config)
        self._wait_for(ports[0], "to find a primary", has_primary)

    def _wait_for(self, port: int, what: str, condition: Callable[[dict[str, Any]], bool] = bool) -> None:
        """Waits until the server's reply to `hello` meets the condition."""

        def is_ready() -> bool:
            log = self.folder / f"{port}.log"
            assert self.processes[port].poll() is None, f"the server on port {port} exited:\n{log.read_text()[-2000:]}"
            with contextlib.suppress(pymongo.errors.PyMongoError), pymongo.timeout(5):
                return condition(client.admin.command("hello"))
            return False

        with connect(port) as client:
            eventually(is_ready, f"the server on port {port} {what}", START_TIMEOUT, interval=0.05)


def has_primary(hello: dict[str, Any]) -> bool:
    return hello["isWritablePrimary"] or hello.get("primary") not in (None, hello.get("me"))


def connect(port: int) -> pymongo.MongoClient:
    """A client with a direct connection to the process on this port."""
    return pymongo.MongoClient("127.0.0.1", port, directConnection=True, serverSelectionTimeoutMS=START_TIMEOUT * 1000)


def addresses(ports: Iterable[int]) -> str:
    return ",".join(f"127.0.0.1:{port}" for port in ports)
