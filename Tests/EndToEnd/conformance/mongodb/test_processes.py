"""The same mongod, mongos and kill lines have the same outcomes in the sandbox and with MongoDB."""

import re

import pytest
from support.mongodb import FAST_ELECTIONS
from support.ports import free_ports

from .machines import LOOPBACK

SECONDARY, RECOVERING = 2, 3
MISTAKES = {
    "mongod --dbpath missing": "NonExistentPath: Data directory .*missing not found",
    "mongod --dbpath empty --fork": "--fork has to be used with --logpath or --syslog",
    "mongod --dbpath empty --logpath missing/log": "Failed to open .*missing/log",
    "mongod --dbpath empty --replSet r --keyFile open.key": "permissions on .*open.key are too open",
    "mongod --dbpath empty --replSet r --keyFile no.key": "Error reading file .*no.key: No such file or directory",
    "mongod --dbpath empty --replSet r --auth": "keyFile is required when authorization is enabled with replica sets",
    "mongod --dbpath empty --replset r": "unrecognised option '--replset'",
    "mongod --dbpath empty --smallfiles": "unrecognised option '--smallfiles'",
    "mongod --dbpath empty --shardsvr": "Cannot start a shardsvr as a standalone server",
    "mongod --dbpath empty --replSet r --shardsvr --configsvr": "shardsvr is not allowed when configsvr is specified",
    "mongod --dbpath empty --wiredTigerCacheSizeGB 0.1": "cacheSizeGB must be greater than or equal to 0.25",
    "mongod --dbpath missing --fork --logpath log": "child process failed, exited with 1\n",
    "mongod -f missing.conf": "Error opening config file '.*missing.conf'",
    "mongod -f misspelt.conf": "Unrecognized option: storage.dbpath",
    "mongos": "no args for --configdb",
    "mongos --configdb localhost": "configdb supports only replica set connection string",
    "mongos --dbpath empty": "unrecognised option '--dbpath'",
}


@pytest.mark.slow
def test_mistakes_of_beginners(machine):
    used, free = free_ports(2)
    machine.mongod(used, "--replSet r")
    machine.output("mkdir empty; echo c2VjcmV0 > open.key; echo 'storage:\n  dbpath: empty' > misspelt.conf")
    mistakes = {f"{line} --port {free}": message for line, message in MISTAKES.items()} | {
        f"mongod --replSet r --dbpath empty --port {used}": "Address already in use",
        f"mongod --replSet r --dbpath data/{used} --port {free}": "DBPathInUse: Unable to lock the lock file",
    }
    replies = {line: machine.type(f"{line} {LOOPBACK}") for line in mistakes}
    assert not {
        line: reply for line, reply in replies.items() if not (reply.failed and re.search(mistakes[line], reply.text))}


@pytest.mark.slow
def test_valid_settings_and_a_private_key_file_are_accepted(machine):
    [port] = free_ports(1)
    machine.output("echo c2VjcmV0 > key && chmod 400 key")
    machine.output("cat > m.conf <<EOF\nsystemLog:\n  verbosity: 0\noperationProfiling:\n  slowOpThresholdMs: 50\nEOF")
    machine.mongod(port, "--config m.conf --replSet=r --keyFile key --slowms 20 --maxConns 100 --directoryperdb")
    machine.initiate("r", [port])
    assert machine.command(port, "shop", find="orders")["code"] == 13


def test_a_cluster_on_one_host(machine):
    config, shard, router = free_ports(3)
    machine.mongod(config, "--replSet cfg")
    initial = {"_id": "cfg", "configsvr": True, "members": [{"_id": 0, "host": f"localhost:{config}"}]}
    assert machine.command(config, "admin", replSetInitiate=initial)["code"] == 93
    machine.kill(config)
    machine.output("mkdir configdb")
    machine.fork("mongod --replSet cfg --configsvr --dbpath configdb", config)
    machine.initiate("cfg", [config], configsvr=True)
    machine.mongod(shard, "--replSet a --shardsvr")
    machine.initiate("a", [shard])
    machine.fork(f"mongos --configdb cfg/localhost:{config}", router)

    assert machine.command(router, "admin", addShard=f"localhost:{shard}")["code"] == 96
    assert machine.command(router, "admin", addShard=f"a/localhost:{shard}", maxSize=10)["code"] == 72
    assert machine.succeed(router, "admin", addShard=f"a/localhost:{shard}")["shardAdded"] == "a"
    machine.succeed(router, "admin", shardCollection="shop.orders", key={"_id": "hashed"})
    machine.succeed(router, "shop", insert="orders", documents=[{"_id": 1}])

    machine.kill(shard)
    machine.mongod(shard, "--replSet a")
    machine.until(lambda: machine.primary([shard]), "a primary")
    assert machine.succeed(shard, "shop", find="orders")["cursor"]["firstBatch"] == [{"_id": 1}]
    assert machine.command(router, "shop", find="orders").get("code") == 203


def reconfigure(machine, primary, **changes):
    def is_accepted():
        config = machine.succeed(primary, "admin", replSetGetConfig=1)["config"]
        kept = {"_id": "r", "version": config["version"] + 1, "members": config["members"]}
        return machine.command(primary, "admin", replSetReconfig=kept | changes)["ok"]

    machine.until(is_accepted, "the new configuration")


def start_set(machine, options=""):
    """Returns three ports, the primary's first. No election timeout expires during a test."""
    ports = free_ports(3)
    for port in ports:
        machine.mongod(port, f"--replSet r {options}")
    primary = machine.initiate("r", ports, settings=FAST_ELECTIONS)
    reconfigure(machine, primary, settings=FAST_ELECTIONS | {"electionTimeoutMillis": 3_600_000})
    machine.until(
        lambda: all(machine.command(port, "admin", hello=1).get("setVersion") == 2 for port in ports), "version 2")
    machine.succeed(primary, "shop", insert="orders", documents=[{"_id": 1}], writeConcern={"w": 3})
    return sorted(ports, key=lambda port: port != primary)


@pytest.mark.slow
def test_a_primary_hands_over_when_it_stops_cleanly(machine):
    primary, *others = start_set(machine)
    assert machine.command(primary, "shop", shutdown=1)["code"] == 13
    machine.output(f"kill {machine.pids[primary]}")
    successor = machine.until(lambda: machine.primary(others), "another primary")
    assert machine.succeed(successor, "shop", count="orders")["n"] == 1


@pytest.mark.slow
def test_a_killed_primary_has_no_successor_before_the_election_timeout(machine):
    primary, *others = start_set(machine)
    machine.kill(primary, "-9")
    machine.output("sleep 2")
    assert [machine.status(port)["myState"] for port in others] == [SECONDARY, SECONDARY]
    assert machine.command(others[0], "shop", insert="orders", documents=[{}])["code"] == 10107


@pytest.mark.slow
def test_a_stale_member_recovers_only_on_an_empty_directory(machine):
    # MongoDB truncates its oplog only after a checkpoint.
    options = "--oplogSize 1 --syncdelay 1"
    primary, secondary, stale = start_set(machine, options)
    machine.kill(stale, "-9")
    machine.succeed(primary, "shop", insert="missed", documents=[{"text": "x" * 8000}])
    grow = {"q": {}, "u": [{"$set": {"copies": ["$text"] * 40}}]}
    shrink = {"q": {}, "u": {"$unset": {"copies": 1}}}

    def has_overwritten_the_insert():
        machine.succeed(primary, "shop", update="missed", updates=[grow, shrink])
        count = {"count": "oplog.rs", "query": {"op": "i", "ns": "shop.missed"}, "$readPreference": {"mode": "nearest"}}
        return all(machine.command(port, "local", **count).get("n") == 0 for port in (primary, secondary))

    machine.until(has_overwritten_the_insert, "the oplogs to wrap around")
    machine.mongod(stale, f"--replSet r {options}")
    machine.until(lambda: machine.status(stale).get("tooStale"), "the member to be too stale")
    read = {"find": "orders", "$readPreference": {"mode": "nearest"}}
    assert machine.status(stale)["myState"] == RECOVERING
    assert machine.command(stale, "shop", **read)["code"] == 13436
    machine.until(lambda: "Too stale to catch up" in machine.output(f"cat {stale}.log"), "the log message")

    machine.kill(stale, "-9")
    machine.output(f"rm -r data/{stale}/*")
    machine.mongod(stale, f"--replSet r {options}")
    machine.until(lambda: machine.status(stale).get("myState") == SECONDARY, "the initial sync")
    assert machine.succeed(stale, "shop", **read)["cursor"]["firstBatch"] == [{"_id": 1}]


@pytest.mark.slow
def test_an_index_build_waits_for_its_commit_quorum(machine):
    primary, _, stopped = start_set(machine)
    machine.kill(stopped, "-9")

    def build(collection, field, **options):
        indexes = [{"key": {field: 1}, "name": field}]
        return machine.command(primary, "shop", createIndexes=collection, indexes=indexes, **options).get("code")

    assert build("orders", "all", maxTimeMS=1000) == 50
    assert build("orders", "four", commitQuorum=4) == 278
    assert build("orders", "majority", commitQuorum="majority") is None
    assert build("orders", "two", commitQuorum=2) is None
    assert build("empty", "all") is None
    indexes = machine.succeed(primary, "shop", listIndexes="orders")["cursor"]["firstBatch"]
    assert {index["name"] for index in indexes} == {"_id_", "majority", "two"}


@pytest.mark.slow
def test_each_member_has_its_own_oplog_size_and_keeps_it(machine):
    ports = start_set(machine, "--oplogSize 990")
    assert machine.command(ports[1], "admin", replSetResizeOplog=1, size=989)["code"] == 2
    machine.succeed(ports[1], "admin", replSetResizeOplog=1, size=2000)
    machine.kill(ports[1])
    machine.mongod(ports[1], "--replSet r --oplogSize 990")
    machine.until(lambda: machine.status(ports[1]).get("myState") == SECONDARY, "the member to rejoin")
    stats = {"collStats": "oplog.rs", "$readPreference": {"mode": "nearest"}}
    assert [machine.succeed(port, "local", **stats)["maxSize"] / 2**20 for port in ports] == [990, 2000, 990]


@pytest.mark.slow
def test_an_idle_set_writes_no_ops(machine):
    [port] = free_ports(1)
    machine.mongod(port, "--replSet r")
    machine.initiate("r", [port])
    query = {"op": "n", "o.msg": "periodic noop"}
    machine.until(lambda: machine.succeed(port, "local", count="oplog.rs", query=query)["n"], "a periodic no-op")
