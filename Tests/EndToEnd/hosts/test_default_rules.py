"""Clusters behave realistically, however they are started."""

import pytest
from support.hosts import HostShell, write_files
from support.sandbox import Sandbox

OLD_LAB = """---
title: Old
shardlab: 0.1.0
sandbox: { shards: 1, keepFileSizes: false, oplogDiffs: false }
---

## Try {.reading}

Begin.
"""


@pytest.fixture(params=[("shell", "--shards", 1), ("run", "old.md", "--learner", "Ada")], ids=["shell", "lab"])
def shell(program, request):
    write_files(program.folder, {"old.md": OLD_LAB})
    with HostShell(program, *request.param) as shell:
        yield shell


@pytest.mark.slow
def test_idle_time_is_not_lag(shell):
    shell.output('db.items.insertOne({}); wait("1h"); faults.pause("shard-01-c", "3s"); db.items.insertOne({})')
    times = 'connect("shard-01/admin").adminCommand({ replSetGetStatus: 1 }).members.map(member => +member.optimeDate)'
    assert int(shell.output(f"const times = {times}; Math.max(...times) - Math.min(...times)")) <= 10_000


@pytest.mark.slow
def test_deleting_documents_frees_no_disk_space(shell):
    shell.output('db.items.insertMany([{ text: "a" }, { text: "b" }]); db.items.deleteMany({})')
    assert shell.output("db.items.stats().storageSize > 0") == "true"


def test_the_oplog_has_diffs(shell):
    shell.output("db.items.insertOne({ n: 1 }); db.items.updateOne({}, { $inc: { n: 1 } })")
    assert shell.output('connect("shard-01/local").oplog.rs.countDocuments({ ns: "test.items", "o.$v": 2 })') == "1"


@pytest.mark.slow
def test_a_driver_reads_diffs_in_the_oplog_of_a_sandbox(program):
    with Sandbox(program, "--shards", 0) as sandbox:
        client = sandbox.client()
        client.shop.items.insert_one({"n": 1})
        client.shop.items.update_one({}, {"$inc": {"n": 1}})
        assert client.local.oplog.rs.find_one({"op": "u"})["o"] == {"$v": 2, "diff": {"u": {"n": 2}}}
