"""A driver's change stream while the cluster changes."""

import threading

import pytest
from bson import Int64
from pymongo.errors import OperationFailure
from support.waiting import TIMEOUT, eventually

from . import raw


def test_a_waiting_stream_survives_a_failover_and_a_migration(start):
    sandbox = start("--shards", "2")
    client = sandbox.client()
    client.admin.command("enableSharding", "db", primaryShard="shard-01")
    client.admin.command("shardCollection", "db.a", key={"_id": 1})
    stream = client.db.a.watch(max_await_time_ms=600_000)
    seen = []
    reader = threading.Thread(target=lambda: seen.extend(e.get("documentKey") for e in stream), daemon=True)
    reader.start()
    client.db.a.insert_one({"_id": 1})
    sandbox.admin("faults.kill", "shard-01")
    sandbox.admin("wait", "30s")
    client.db.a.insert_one({"_id": 2})
    client.admin.command("moveChunk", "db.a", find={"_id": 1}, to="shard-02")
    client.db.a.insert_one({"_id": 3})
    client.db.a.drop()
    reader.join(TIMEOUT)
    assert not reader.is_alive()
    assert seen == [{"_id": 1}, {"_id": 2}, {"_id": 3}, None, None]


def next_id(stream):
    return eventually(stream.try_next, "an event")["documentKey"]["_id"]


@pytest.mark.slow
@pytest.mark.parametrize("shards", [0, 2])
@pytest.mark.parametrize("is_opened_before_save", [True, False])
def test_a_stream_continues_with_the_writes_after_a_restore(start, shards, is_opened_before_save):
    sandbox = start("--shards", shards)
    collection = sandbox.client().db.a
    collection.insert_one({"_id": "saved"})
    stream = collection.watch() if is_opened_before_save else None
    sandbox.admin("save")
    stream = stream or collection.watch()
    for _ in range(2):
        sandbox.admin("wait", "1h")
        collection.insert_one({"_id": "read"})
        assert next_id(stream) == "read"
        collection.insert_one({"_id": "unread"})
        sandbox.admin("restore")
        collection.insert_one({"_id": "new"})
        assert next_id(stream) == "new"


@pytest.mark.slow
def test_a_waiting_stream_continues_after_a_restore(sandbox, client, connect):
    client.db.a.insert_one({"_id": "saved"})
    reader = connect(sandbox)
    cursor = reader.run({"aggregate": "a", "pipeline": [{"$changeStream": {}}], "cursor": {}}, "db")["cursor"]
    get_more = {"getMore": Int64(cursor["id"]), "collection": "a", "maxTimeMS": 600_000}
    reader.send(raw.message(get_more, "db"))
    assert reader.is_silent()
    sandbox.admin("save")
    sandbox.admin("restore")
    assert reader.receive().document["cursor"]["nextBatch"] == []
    client.db.a.insert_one({"_id": "new"})
    assert [event["documentKey"] for event in reader.run(get_more, "db")["cursor"]["nextBatch"]] == [{"_id": "new"}]


@pytest.mark.slow
@pytest.mark.parametrize("option", ["resume_after", "start_after"])
def test_a_resume_token_from_the_discarded_future_is_refused(sandbox, client, option):
    sandbox.admin("save")
    sandbox.admin("wait", "1h")
    with client.db.a.watch() as stream:
        client.db.a.insert_one({})
        token = next(stream)["_id"]
    sandbox.admin("restore")
    with pytest.raises(OperationFailure, match="discarded by restore") as caught:
        client.db.a.watch(**{option: token})
    assert caught.value.has_error_label("NonResumableChangeStreamError")


def test_a_user_watches_only_what_it_may_read(start):
    sandbox = start("--user", "owner", "--password", "secret")
    owner = sandbox.client(username="owner", password="secret")
    owner.db.command("createUser", "reader", pwd="secret", roles=["read"])
    owner.admin.command("createUser", "visitor", pwd="secret", roles=[{"role": "read", "db": "admin"}])
    reader = sandbox.client(username="reader", password="secret", authSource="db")
    visitor = sandbox.client(username="visitor", password="secret")
    for allowed in owner, reader.db, reader.db.a:
        allowed.watch().close()
    for refused in reader, reader.other, visitor:
        with pytest.raises(OperationFailure) as caught:
            refused.watch()
        assert caught.value.code == 13
