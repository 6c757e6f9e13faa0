"""A driver's change stream while the cluster changes."""

import threading

import pytest
from pymongo.errors import OperationFailure
from support.waiting import TIMEOUT

pytestmark = pytest.mark.quick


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
