"""What works on a real cluster. pymongo checks the results."""

import datetime
import json
import re

import pytest


def test_writes_and_reads_across_batches(db, shell):
    answers = shell.answers(
        "db.c.insertMany(Array.from({ length: 250 }, (_, i) => ({ _id: i }))).acknowledged",
        "db.c.find().batchSize(7).toArray().length",
        "db.c.updateOne({ _id: 3 }, { $set: { a: 1 } }).modifiedCount",
        "db.c.insertOne({ _id: 3 })",
        "show collections",
        'db.c.find().readPref("secondaryPreferred").itcount()',
    )
    assert answers[:3] + answers[4:] == ["true", "250", "1", "c", "250"]
    assert "E11000 duplicate key" in answers[3]
    assert db.c.find_one({"a": 1}) == {"_id": 3, "a": 1}


@pytest.mark.slow
def test_transactions(db, shell):
    db.c.insert_one({"_id": 0})
    answers = shell.answers(
        "const s = db.getMongo().startSession(), c = s.getDatabase(name).c",
        "s.startTransaction(); c.insertOne({ _id: 1 }); [c.countDocuments(), db.c.countDocuments()]",
        "s.commitTransaction()",
        "s.startTransaction(); c.insertOne({ _id: 2 }); s.abortTransaction()",
        "s.withTransaction(() => { c.insertOne({ _id: 3 }) })",
        "s.startTransaction(); c.insertOne({ _id: 4 }).acknowledged",
    )
    assert answers == ["", "[ 2, 1 ]", "", "", "", "true"]
    # This would wait if the last transaction had stayed open.
    db.command("insert", "c", documents=[{"_id": 4}], maxTimeMS=30_000)
    assert sorted(db.c.distinct("_id")) == [0, 1, 3, 4]


@pytest.mark.slow
def test_ids_are_unique_and_dates_are_current(db, shell):
    session = "db.getMongo().startSession().getSessionId().id"
    script = f"db.c.insertOne({{ u: UUID(), s: {session}, r: Math.random(), d: new Date() }})"
    start = datetime.datetime.now(datetime.UTC).replace(microsecond=0)
    shell.answers(script)
    shell.answers(script)
    first, second = db.c.find()
    for field in "usr":
        assert first[field] != second[field]
    assert first["_id"].binary[4:9] != second["_id"].binary[4:9]
    for date in (first["d"].replace(tzinfo=datetime.UTC), first["_id"].generation_time):
        assert start <= date <= datetime.datetime.now(datetime.UTC), date


@pytest.mark.slow
def test_shards_chunks_migrations_and_picture(db, shell):
    ns = f"{db.name}.c"
    db.client.admin.command("enableSharding", db.name, primaryShard="shard-01")
    db.c.insert_many({"_id": number} for number in range(100))
    answers = shell.answers(
        f'sh.shardCollection("{ns}", {{ _id: 1 }}).ok',
        f'sh.splitAt("{ns}", {{ _id: 30 }}).ok',
        f'tojson(cluster.chunks("{ns}").map(c => [c.shard, c.documents, c.bytes]))',
        f'sh.moveChunk("{ns}", {{ _id: 0 }}, "shard-02").ok',
        f'tojson(cluster.chunks("{ns}").map(c => [c.shard, c.documents, c.bytes]))',
        f'tojson(cluster.migrations({{ last: "1h" }}).filter(m => m.ns == "{ns}")'
        ".map(m => [m.from, m.to, m.documents, m.state]))",
        f'tojson([cluster.where("{ns}"), cluster.where("{ns}", {{ _id: {{ $lt: 40 }} }})]'
        '.map(w => [w["shard-01"], w["shard-02"]]))',
        "tojson(cluster.shards().slice(0, 2).map(s => [s.name, s.state, s.chunks > 0, s.documents >= 30]))",
        ":topology",
        "sh.status()",
        f'cluster.chunks("{db.name}.other")',
    )
    assert answers[:2] + answers[3:4] == ["1", "1", "1"]
    assert json.loads(answers[2]) == [["shard-01", 30, 420], ["shard-01", 70, 980]]
    # shard-01 still has the orphans.
    assert json.loads(answers[4]) == [["shard-02", 30, 420], ["shard-01", 70, 980]]
    assert json.loads(answers[5]) == [["shard-01", "shard-02", 30, "committed"]]
    assert json.loads(answers[6]) == [[70, 30], [10, 30]]
    assert json.loads(answers[7]) == [["shard-01", "active", True, True], ["shard-02", "active", True, True]]
    assert f"{ns} by {{ _id: 1 }}, 2 chunks" in answers[8]
    assert re.search(r"Migrations today \(UTC\)(.|\n)*shard-01 \S+ shard-02", answers[8])
    assert ns in answers[9]
    assert "NamespaceNotSharded" in answers[10]


# The members of a sandbox have simulated host names.
@pytest.mark.slow
@pytest.mark.parametrize("cluster", ["mongodb"], indirect=True)
def test_members_and_replica_sets(db, shell):
    host = db.client.admin.command("listShards")["shards"][0]["host"]
    member = host.split("/")[1]
    assert shell.value('cluster.members("shard-01")') == [{"host": member, "stateStr": "PRIMARY"}]
    answers = shell.answers(
        'db = connect("shard-01"); rs.status().set',
        f'connect("{host}").getName()',
        ":replication",
        'cluster.members("x")',
    )
    assert answers[:2] + answers[3:] == ["shard-01", "test", "null"]
    assert re.search(member + " +PRIMARY", answers[2])
    answers = shell.answers(
        "rs.conf().members[0].host", "cluster.shards()", uri=f"mongodb://{member}/?replicaSet=shard-01"
    )
    assert answers[0] == member
    assert "not a router" in answers[1]


@pytest.mark.slow
def test_simulation_is_refused_by_name(db, shell):
    calls = {
        "faults.kill": '("shard-01")', "load.start": "({})", "servers.list": "()", "pools.create": '("p")',
        "stress.run": "({})", "cluster.changeTier": '("M30")', "cluster.events": "()", "cluster.transactions": "()",
        "cluster.rollbacks": "()", "events.on": '("*", e => 1)', "fork": "(() => db.c.insertOne({}))",
        "start": "(() => db.c.insertOne({}))", "meanwhile": "(() => db.c.insertOne({}), () => 1)", ":undo": "",
        ":explain": " db.c.insertOne({})", ":timeline": "", "testRace": "({})", "measureRequest": "(() => 1)",
        "testDesign": "({})",
    }  # fmt: skip
    for name, answer in zip(calls, shell.answers(*(name + rest for name, rest in calls.items())), strict=True):
        assert f"{name} is not available on a real cluster" in answer
    assert db.c.count_documents({}) == 0


@pytest.mark.slow
def test_exit_codes(shell):
    assert shell.run("1\n").returncode == 0
    assert shell.run("nothing\n").returncode == 2


@pytest.mark.slow
def test_lines_of_mongosh_scripts(db, shell):
    db.c.insert_one({"_id": 1})
    answers = shell.answers(
        "new Mongo().getDB(name).c.countDocuments()",
        "connect(db.getMongo().getURI()).hello().ok",
        'db.c.ensureIndex({ a: 1 }); db.c.hideIndex("a_1"); db.c.getIndexKeys()',
        "db.c.totalSize() > 0",
        "db.c.explain().findOneAndDelete({ _id: 1 }).ok",
    )
    assert answers == ["1", "1", "[ { _id: 1 }, { a: 1 } ]", "true", "1"]
    assert db.c.index_information()["a_1"]["hidden"]
    assert shell.run("if (true) { quit(0) }\ndb.c.drop()\n").returncode == 0
    assert db.c.count_documents({}) == 1
