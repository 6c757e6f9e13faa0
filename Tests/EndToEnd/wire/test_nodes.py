"""The ports of routers and members, and what faults do to them."""

import pytest
from pymongo import ReadPreference, WriteConcern
from support.waiting import eventually

from . import raw

pytestmark = pytest.mark.quick


def test_a_killed_router_closes_its_sockets_until_it_restarts(start, connect):
    sandbox = start("--routers", "2")
    first, second = sandbox.ports("router")
    assert second == first + 1
    admin, old = connect(sandbox, first), connect(sandbox, second)
    old.run({"ping": 1})
    admin.run({"shardlab": "faults.kill", "arguments": ["router-2", "1h"]})
    assert old.is_closed()
    assert connect(sandbox, second).is_closed()
    admin.run({"shardlab": "wait", "arguments": ["2h"]})
    assert connect(sandbox, second).run({"ping": 1})["ok"] == 1


def test_a_paused_router_is_silent(start, connect):
    sandbox = start("--routers", "2")
    first, second = sandbox.ports("router")
    admin = connect(sandbox, first)
    admin.run({"shardlab": "faults.pause", "arguments": ["router-2"]})
    waiting = [connect(sandbox, second), connect(sandbox, second)]
    for connection, name in zip(waiting, ["hello", "ping"], strict=True):
        connection.send(raw.message({name: 1}))
        assert connection.is_silent()
    admin.run({"shardlab": "faults.clear"})
    assert [connection.receive().document["ok"] for connection in waiting] == [1, 1]


def test_a_driver_discovers_a_shard_and_follows_its_failover(start):
    sandbox = start("--members")
    ports = sandbox.ports("shard-01")
    client = sandbox.client(f"mongodb://127.0.0.1:{ports[1]}/?replicaSet=shard-01")
    client.admin.command("ping")
    eventually(lambda: sorted(port for _, port in client.nodes) == ports, "the driver to find all members")
    old = client.primary
    sandbox.admin("faults.kill", "shard-01")
    sandbox.admin("wait", "30s")
    eventually(lambda: client.primary not in (None, old), "a new primary")
    assert client.admin.command("hello")["isWritablePrimary"]


def test_a_waiting_monitor_learns_of_an_election(start, connect):
    sandbox = start("--members")
    monitor = connect(sandbox, sandbox.ports("shard-01")[1])
    before = monitor.run({"hello": 1})
    monitor.send(raw.message({"hello": 1, "topologyVersion": before["topologyVersion"], "maxAwaitTimeMS": 600_000}))
    sandbox.admin("faults.kill", "shard-01")
    sandbox.admin("wait", "30s")
    after = monitor.receive().document
    assert after["topologyVersion"]["counter"] > before["topologyVersion"]["counter"]


def test_a_replica_set_accepts_writes_after_a_failover_and_after_a_restore(start, connect):
    sandbox = start("--shards", "0")
    client = sandbox.client()
    orders = client.db.get_collection("orders", write_concern=WriteConcern("majority"))
    orders.insert_one({"_id": 1})
    assert orders.with_options(read_preference=ReadPreference.SECONDARY).find_one() == {"_id": 1}
    first = client.primary
    secondary = connect(sandbox, sandbox.ports("rs0")[-1])
    secondary.run({"shardlab": "save"})
    secondary.run({"shardlab": "faults.kill", "arguments": ["rs0"]})
    secondary.run({"shardlab": "wait", "arguments": ["30s"]})
    orders.insert_one({"_id": 2})
    assert client.primary != first
    secondary.run({"shardlab": "restore"})
    orders.insert_one({"_id": 3})
    assert (client.primary, orders.distinct("_id")) == (first, [1, 3])
