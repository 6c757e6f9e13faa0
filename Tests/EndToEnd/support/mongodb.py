"""A real sharded MongoDB on loopback, in a temporary folder, for as long as a `with` block lasts.

    with RealCluster(shards=2) as cluster:
        pymongo.MongoClient(cluster.uri).admin.command("listShards")

The shards are named like the sandbox's: shard-01, shard-02 and so on. `.ci/setup test` installs the programs.
"""

import concurrent.futures
import contextlib
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time

import pymongo

ROOT = pathlib.Path(__file__).resolve().parents[2]
START_TIMEOUT_SECONDS = 300
# Both are needed: with only the first, shards of a debug build abort. A resharding then takes 5 s instead of 330.
FAST_RESHARDING = {
    "reshardingMinimumOperationDurationMillis": 0,
    "reshardingDelayBeforeRemainingOperationTimeQueryMillis": 0,
}
FAST_ELECTIONS = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}


def find_programs():
    """The folder with mongod and mongos, or None."""
    mongod = shutil.which("mongod", path=ROOT / ".build/tools/mongod/bin") or shutil.which("mongod")
    return pathlib.Path(mongod).parent if mongod else None


def free_ports(count):
    """Adjacent loopback ports that are free now."""
    for _ in range(100):
        with contextlib.ExitStack() as stack, contextlib.suppress(OSError, OverflowError):
            sockets = [stack.enter_context(socket.socket()) for _ in range(count)]
            sockets[0].bind(("127.0.0.1", 0))
            first = sockets[0].getsockname()[1]
            for offset in range(1, count):
                sockets[offset].bind(("127.0.0.1", first + offset))
            return list(range(first, first + count))
    raise RuntimeError(f"could not find {count} adjacent free ports")


def connect(port):
    """A client of the one process on this port."""
    return pymongo.MongoClient("127.0.0.1", port, directConnection=True, serverSelectionTimeoutMS=START_TIMEOUT_SECONDS * 1000)


class RealCluster:
    """One config server, `shards` replica sets of `members` processes, and `routers` routers on adjacent ports from `port`.

    `parameters` are set on every mongod. Inside the block, `router_ports` is a list, `shard_ports` has a list for each
    shard's name, `processes` has the process of each port, and the logs are in `folder`.
    """

    def __init__(self, programs=None, *, shards=2, routers=1, members=1, port=None, test_commands=True, parameters=None):
        self.programs = programs or find_programs()
        if not self.programs:
            raise RuntimeError("mongod is not installed. Run .ci/setup test, or put MongoDB 8.0 on PATH.")
        self.test_commands, self.parameters = test_commands, FAST_RESHARDING | (parameters or {})
        ports = free_ports(routers + 1 + shards * members)
        self.router_ports = list(range(port, port + routers)) if port else ports[:routers]
        self.config_port, rest = ports[routers], ports[routers + 1 :]
        self.shard_ports = {f"shard-{index + 1:02}": rest[index * members : (index + 1) * members] for index in range(shards)}
        self.processes = {}

    @property
    def uri(self):
        return f"mongodb://{addresses(self.router_ports)}/"

    def __enter__(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="shardlab-mongodb-"))
        try:
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for process in reversed(self.processes.values()):
            process.kill()
            process.wait()
        shutil.rmtree(self.folder)

    def start(self):
        sets = {"config": [self.config_port]} | self.shard_ports
        for name, ports in sets.items():
            for port in ports:
                self.start_member(name, port)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(self.initiate, sets, sets.values()))
        for port in self.router_ports:
            self.spawn("mongos", port, {}, "--configdb", f"config/{addresses([self.config_port])}")
        for port in self.router_ports:
            self.wait_until(port, lambda client: client.admin.command("ping"))
        with connect(self.router_ports[0]) as router:
            for name, ports in self.shard_ports.items():
                router.admin.command("addShard", f"{name}/{addresses(ports)}", name=name)

    def start_member(self, name, port):
        data = self.folder / str(port)
        data.mkdir()
        role = "--configsvr" if name == "config" else "--shardsvr"
        parameters = self.parameters | {"diagnosticDataCollectionEnabled": "false"}
        self.spawn("mongod", port, parameters, role, "--replSet", name, "--dbpath", data, "--wiredTigerCacheSizeGB", "0.25")

    def spawn(self, program, port, parameters, *options):
        call = [pathlib.Path(self.programs) / program, "--port", str(port), "--bind_ip", "127.0.0.1", "--nounixsocket", *options]
        for name, value in (parameters | {"enableTestCommands": int(self.test_commands)}).items():
            call += ["--setParameter", f"{name}={value}"]
        with open(self.folder / f"{port}.log", "w") as log:
            self.processes[port] = subprocess.Popen(call, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def initiate(self, name, ports):
        members = [{"_id": index, "host": addresses([port])} for index, port in enumerate(ports)]
        config = {"_id": name, "configsvr": name == "config", "members": members}
        if len(ports) > 1:
            config["settings"] = FAST_ELECTIONS
        for port in ports:
            self.wait_until(port, lambda client: client.admin.command("ping"))
        with connect(ports[0]) as client:
            client.admin.command("replSetInitiate", config)
        self.wait_until(ports[0], lambda client: (hello := client.admin.command("hello"))["isWritablePrimary"] or is_led(hello))

    def wait_until(self, port, condition):
        deadline = time.monotonic() + START_TIMEOUT_SECONDS
        with connect(port) as client:
            while self.processes[port].poll() is None and time.monotonic() < deadline:
                with contextlib.suppress(pymongo.errors.PyMongoError), pymongo.timeout(5):
                    if condition(client):
                        return
                time.sleep(0.05)
        log = (self.folder / f"{port}.log").read_text()[-2000:]
        raise RuntimeError(f"the server on port {port} did not start. Its log ends with:\n{log}")


def is_led(hello):
    """Whether another member is the primary."""
    return hello.get("primary") not in (None, hello.get("me"))


def addresses(ports):
    return ",".join(f"127.0.0.1:{port}" for port in ports)
