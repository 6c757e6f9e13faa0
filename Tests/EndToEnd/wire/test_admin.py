"""The clock, and the admin command."""

from datetime import UTC, datetime, timedelta

import pytest
from pymongo.errors import OperationFailure

from . import raw


def server_time(client):
    return client.admin.command("serverStatus")["localTime"].replace(tzinfo=UTC)


def assert_is_now(client):
    before = datetime.now(UTC)
    time = server_time(client)
    assert before - timedelta(minutes=1) < time < datetime.now(UTC) + timedelta(minutes=1), time


@pytest.mark.slow
def test_ttl_index_expires_documents_with_client_dates(sandbox, client):
    assert_is_now(client)
    client.db.a.create_index("at", expireAfterSeconds=3_600)
    client.db.a.insert_one({"at": datetime.now(UTC)})
    sandbox.admin("wait", "30m")
    assert client.db.a.count_documents({}) == 1
    sandbox.admin("wait", "35m")
    assert client.db.a.count_documents({}) == 0


@pytest.mark.slow
def test_waits_longer_than_a_lab_may(start):
    sandbox = start("--shards", 0, "--replicas", 1)
    documents = sandbox.client().db.a
    documents.create_index("at", expireAfterSeconds=62 * 86_400)
    documents.insert_one({"at": datetime.now(UTC)})
    sandbox.admin("wait", "61d")
    assert documents.count_documents({}) == 1
    sandbox.admin("wait", "2d")
    assert documents.count_documents({}) == 0


@pytest.mark.slow
def test_a_fault_ends_while_no_client_sends_anything(sandbox, connect):
    connection = connect(sandbox)
    assert connection.run({"shardlab": "faults.pause", "arguments": ["mongos", "300ms"]})["ok"] == 1
    assert connection.run({"ping": 1})["ok"] == 1
    assert connection.run({"shardlab": "faults.list"})["result"] == []


def test_restore_resets_data_faults_and_the_clock(sandbox, client):
    client.db.a.insert_one({"_id": 1})
    sandbox.admin("save")
    for _ in range(2):
        client.db.a.insert_one({"_id": 2})
        sandbox.admin("faults.kill", "shard-01")
        sandbox.admin("wait", "2h")
        client.db.b.insert_one({})
        sandbox.admin("restore")
        assert (list(client.db.a.find()), client.db.list_collection_names()) == ([{"_id": 1}], ["a"])
        assert sandbox.admin("faults.list") == []
        assert_is_now(client)


@pytest.mark.slow
def test_sessions_continue_after_a_restore_and_cursors_do_not(sandbox, client):
    client.db.a.insert_many([{} for _ in range(5)])
    sandbox.admin("save", "filled")
    with client.start_session() as session:
        client.db.b.insert_many([{} for _ in range(50)], session=session)
        sandbox.admin("restore", "filled")
        assert client.db.b.count_documents({}, session=session) == 0
    cursors = []
    for _ in range(2):
        sandbox.admin("restore", "filled")
        cursors.append(client.db.a.find(batch_size=2))
        next(cursors[-1])
    assert cursors[0].cursor_id != cursors[1].cursor_id
    with pytest.raises(OperationFailure, match="not found"):
        list(cursors[0])
    assert len(list(cursors[1])) == 4


@pytest.mark.slow
def test_restore_interrupts_a_waiting_command(sandbox, client, connect):
    client.db.a.insert_one({"_id": 1})
    sandbox.admin("save")
    writer = connect(sandbox)
    with client.start_session() as session:
        session.start_transaction()
        client.db.a.delete_one({}, session=session)
        writer.send(raw.message({"delete": "a", "deletes": [{"q": {}, "limit": 1}]}, "db"))
        assert writer.is_silent()
        sandbox.admin("restore")
    assert writer.receive().document["codeName"] == "Interrupted"
    assert writer.run({"count": "a"}, "db")["n"] == 1


def test_lists_what_has_happened(sandbox, client):
    client.admin.command("enableSharding", "db", primaryShard="shard-01")
    client.admin.command("shardCollection", "db.a", key={"_id": 1})
    with client.start_session() as session, session.start_transaction():
        client.db.a.insert_one({"_id": 1}, session=session)
    client.admin.command("moveChunk", "db.a", find={"_id": 1}, to="shard-02")
    sandbox.admin("faults.kill", "shard-01")
    sandbox.admin("wait", "30s")
    assert [each["set"] for each in sandbox.admin("cluster.events") if each["event"] == "election won"] == ["shard-01"]
    assert [(each["to"], each["documents"]) for each in sandbox.admin("cluster.migrations")] == [("shard-02", 1)]
    assert [each["state"] for each in sandbox.admin("cluster.transactions")] == ["committed"]
    assert sandbox.admin("cluster.rollbacks") == []


@pytest.mark.slow
def test_help_lists_the_methods_of_a_namespace(sandbox):
    assert "oneWayPartition(" in sandbox.admin("faults.help")
    assert "start(" in sandbox.admin("load.help")
    with pytest.raises(OperationFailure, match="no such method"):
        sandbox.admin("Math.help")


def test_a_fixed_date(start):
    client = start("--date", "2030-05-06").client()
    assert str(server_time(client).date()) == "2030-05-06"


def test_mistakes_are_explained(sandbox, connect):
    connection = connect(sandbox)
    for command, text in [
        ({"shardlab": 1}, "name of a method"),
        ({"shardlab": "kill"}, "faults.kill"),
        ({"shardlab": "faults.kil"}, "faults.kil"),
        ({"shardlab": "faults.kill", "args": []}, '"arguments"'),
        ({"shardlab": "faults.kill", "arguments": "shard-01"}, "must be an array"),
        ({"shardlab": "faults.kill", "arguments": ["shard-09"]}, "shard-01"),
        ({"shardlab": "wait"}, "one argument"),
        ({"shardlab": "wait", "arguments": ["1001d"]}, "at most 1000 days old"),
        ({"shardlab": "cluster.events", "arguments": [{"last": "5m"}]}, "no arguments"),
        ({"shardlab": "restore"}, 'Use "save" first'),
    ]:
        assert text in connection.run(command)["errmsg"]
    assert connection.run({"shardlab": "save"}, "db")["code"] == 13


@pytest.mark.slow
def test_the_number_of_snapshots_is_limited(sandbox):
    for index in range(32):
        sandbox.admin("save", str(index))
    with pytest.raises(OperationFailure, match="At most 32"):
        sandbox.admin("save", "more")
    sandbox.admin("discard", "0")
    sandbox.admin("save", "more")
