"""The scope and fields of size reports on routers and members, and `compact`."""

import json
import random

import pytest
from support.mongodb import RealCluster, connect
from support.sandbox import Sandbox
from support.waiting import eventually

pytestmark = pytest.mark.slow

# These depend on the storage engine, so only their presence is compared.
PHYSICAL = ("torageSize", "ndexSize", "ndexSizes", "totalSize", "totalSizeMb", "sizeOnDisk", "fsUsedSize", "fsTotalSize")
IGNORED = ("$", "wiredTiger", "indexDetails", "indexBuilds", "operationTime", "ok", "numOrphanDocs")
REPORTS = [
    ("shop", {"dbStats": 1}),
    ("shop", {"dbStats": 1, "scale": 4, "freeStorage": 1}),
    ("other", {"dbStats": 1}),
    ("shop", {"collStats": "orders", "scale": 100}),
    ("shop", {"collStats": "audit"}),
    ("admin", {"listDatabases": 1, "filter": {"name": {"$in": ["shop", "other", "local"]}}}),
    ("shop", {"compact": "orders"}),
    *(
        ("shop", {"compact": "audit", "force": True} | options)
        for options in ({}, {"dryRun": True}, {"freeSpaceTargetMB": 0}, {"force": 1}, {"x": 1}, {"compact": 1})
    ),
]
LAB = """---
title: Files
sandbox: { shards: 1 }
---

## Delete and compact

Watch the size of the file.
"""


def comparable(value, key=""):
    if key.endswith(PHYSICAL) or (key.startswith("shard-") and isinstance(value, int)):
        return "a size"
    if isinstance(value, list):
        return [comparable(item) for item in value]
    if isinstance(value, dict):
        return {k.split("/")[0]: comparable(v, k) for k, v in value.items() if not k.startswith(IGNORED)}
    return value


def reports(ports):
    """The replies of the router, which has the first port, and of each shard."""
    with connect(ports[0]) as router:
        for database in ("shop", "other"):
            router.admin.command("enableSharding", database, primaryShard="shard-01")
            router[database].audit.insert_one({"_id": 1})
        router.admin.command("shardCollection", "shop.orders", key={"_id": 1})
        router.admin.command("moveRange", "shop.orders", min={"_id": 30}, toShard="shard-02")
        router.shop.orders.insert_many({"_id": number} for number in range(100))
    for port in ports:
        with connect(port) as node:
            for database, command in REPORTS:
                yield command, comparable(node[database].command(command, check=False))


def test_scope_and_fields(program):
    with RealCluster() as real, Sandbox(program, "--replicas", 1, "--members") as sandbox:
        expected = reports([real.port, *(ports[0] for ports in real.shard_ports.values())])
        assert list(reports([sandbox.port, *sandbox.ports("shard-")])) == list(expected)


def assert_only_compact_shrinks(full, deleted, compacted):
    assert deleted["size"] == full["size"] / 4
    assert deleted["storageSize"] >= full["storageSize"]
    assert deleted["freeStorageSize"] > full["size"] / 2
    assert compacted["storageSize"] < full["storageSize"] / 2


def test_files_of_mongodb():
    parameters = {"minSnapshotHistoryWindowInSeconds": 0}
    with RealCluster(shards=0, parameters=parameters) as real, connect(real.port) as server:
        db, chance = server.shop, random.Random(1)

        def checkpoint():
            # Deleted documents stay in the file until later writes have made them obsolete.
            db.items.update_one({}, {"$set": {"pad": chance.randbytes(10_000)}})
            server.admin.command("fsync")
            return db.command("collStats", "items")

        db.items.insert_many({"_id": n, "pad": chance.randbytes(10_000)} for n in range(1_200))
        full = checkpoint()
        db.items.delete_many({"_id": {"$not": {"$mod": [4, 0]}}})
        eventually(lambda: checkpoint()["freeStorageSize"] > full["size"] / 2, "free space in the file")
        deleted = db.command("collStats", "items")
        db.command("compact", "items", force=True, freeSpaceTargetMB=1)
        assert_only_compact_shrinks(full, deleted, db.command("collStats", "items"))


def test_files_of_the_sandbox(program):
    (program.folder / "files.md").write_text(LAB)
    script = """
        db.items.insertMany(Array.from({ length: 1200 }, (_, _id) => ({ _id, pad: "x".repeat(10000) }))).acknowledged
        member = connect("shard-01-a/" + db.getName()); sizes = [member.items.stats()]
        db.items.deleteMany({ _id: { $not: { $mod: [4, 0] } } }); sizes.push(member.items.stats())
        member.runCommand({ compact: "items", force: true, freeSpaceTargetMB: 1 }); sizes.push(member.items.stats())
        print(JSON.stringify(sizes))
    """
    output = program.run("run", "files.md", "--script", "-", input=script).stdout
    [line] = [line for line in output.splitlines() if line.startswith('[{"')]
    assert_only_compact_shrinks(*json.loads(line))
