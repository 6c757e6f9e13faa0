"""The ports of routers and members, and what faults do to them."""

import raw
from case import SandboxCase
from pymongo import ReadPreference, WriteConcern


class NodeTests(SandboxCase):
    def ports(self, prefix):
        return [node["port"] for node in self.sandbox.nodes if node["name"].startswith(prefix)]

    def test_a_killed_router_closes_its_sockets_until_it_restarts(self):
        self.start("--routers", "2")
        first, second = self.ports("router")
        self.assertEqual(second, first + 1)
        admin, old = self.connect(first), self.connect(second)
        old.run({"ping": 1})
        admin.run({"shardlab": "faults.kill", "arguments": ["router-2", "1h"]})
        self.assertTrue(old.is_closed())
        self.assertTrue(self.connect(second).is_closed())
        admin.run({"shardlab": "wait", "arguments": ["2h"]})
        self.assertEqual(self.connect(second).run({"ping": 1})["ok"], 1)

    def test_a_paused_router_is_silent(self):
        self.start("--routers", "2")
        first, second = self.ports("router")
        admin = self.connect(first)
        admin.run({"shardlab": "faults.pause", "arguments": ["router-2"]})
        waiting = [self.connect(second), self.connect(second)]
        for connection, name in zip(waiting, ["hello", "ping"], strict=True):
            connection.send(raw.message({name: 1}))
            self.assertTrue(connection.is_silent())
        admin.run({"shardlab": "faults.clear"})
        self.assertEqual([connection.receive().document["ok"] for connection in waiting], [1, 1])

    def test_a_driver_discovers_a_shard_and_follows_its_failover(self):
        self.start("--members")
        ports = self.ports("shard-01")
        client = self.sandbox.client(f"mongodb://127.0.0.1:{ports[1]}/?replicaSet=shard-01")
        client.admin.command("ping")
        self.eventually(lambda: sorted(port for _, port in client.nodes) == ports)
        old = client.primary
        self.sandbox.admin("faults.kill", "shard-01")
        self.sandbox.admin("wait", "30s")
        self.eventually(lambda: client.primary not in (None, old))
        self.assertTrue(client.admin.command("hello")["isWritablePrimary"])

    def test_a_waiting_monitor_learns_of_an_election(self):
        self.start("--members")
        monitor = self.connect(self.ports("shard-01")[1])
        before = monitor.run({"hello": 1})
        monitor.send(raw.message({"hello": 1, "topologyVersion": before["topologyVersion"], "maxAwaitTimeMS": 600_000}))
        self.sandbox.admin("faults.kill", "shard-01")
        self.sandbox.admin("wait", "30s")
        after = monitor.receive().document
        self.assertGreater(after["topologyVersion"]["counter"], before["topologyVersion"]["counter"])

    def test_a_replica_set_takes_writes_after_a_failover_and_after_a_restore(self):
        client = self.start("--shards", "0").client()
        orders = client.db.get_collection("orders", write_concern=WriteConcern("majority"))
        orders.insert_one({"_id": 1})
        self.assertEqual(orders.with_options(read_preference=ReadPreference.SECONDARY).find_one(), {"_id": 1})
        first = client.primary
        secondary = self.connect(self.ports("rs0")[-1])
        secondary.run({"shardlab": "save"})
        secondary.run({"shardlab": "faults.kill", "arguments": ["rs0"]})
        secondary.run({"shardlab": "wait", "arguments": ["30s"]})
        orders.insert_one({"_id": 2})
        self.assertNotEqual(client.primary, first)
        secondary.run({"shardlab": "restore"})
        orders.insert_one({"_id": 3})
        self.assertEqual((client.primary, orders.distinct("_id")), (first, [1, 3]))
