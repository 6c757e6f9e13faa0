"""Many clients, and clients that misbehave."""

import contextlib
import struct
import uuid
from concurrent.futures import ThreadPoolExecutor

import bson
import raw
from case import SandboxCase
from pymongo.errors import AutoReconnect, OperationFailure


class ConnectionTests(SandboxCase):
    def setUp(self):
        self.client = self.start().client()

    def status(self):
        return self.client.admin.command("serverStatus")

    def fail_command(self, **data):
        self.client.admin.command("configureFailPoint", "failCommand", mode={"times": 1}, data=data)

    def test_500_connections_beside_clients_that_stop_reading_or_die(self):
        self.client.db.large.insert_one({"text": "x" * 4_000_000})
        before = self.status()["network"]["bytesOut"]
        self.connect().send(raw.message({"find": "large"}, "db") * 200)
        dying = self.connect()
        batch = raw.message({"insert": "a"}, "db", documents=[{"dying": index} for index in range(1_000)])
        dying.send(batch[: len(batch) // 2])
        connections = [self.connect() for _ in range(500)]
        dying.close()
        for index, connection in enumerate(connections):
            connection.send(raw.message({"insert": "a"}, "db", request_id=index, documents=[{"_id": index}]))
        replies = [connection.receive() for connection in connections]
        self.assertEqual([(r.response_to, r.document["n"]) for r in replies], [(index, 1) for index in range(500)])
        self.assertEqual(self.client.db.a.count_documents({}), 500)
        self.assertLess(self.status()["network"]["bytesOut"] - before, 50_000_000)

    def test_stalled_uploads_are_closed_when_the_buffers_are_full(self):
        start = struct.pack("<iiii", 48_000_000, 1, 0, raw.OP_MSG) + bytes(47_000_000)
        stalled = [self.connect() for _ in range(13)]
        for connection in stalled:
            with contextlib.suppress(ConnectionError):
                connection.send(start)
        self.assertTrue(stalled[0].is_closed())
        self.assertTrue(stalled[-1].is_silent())
        self.client.db.a.insert_one({})

    def test_a_transaction_parks_only_the_conflicting_write_and_survives_its_connection(self):
        self.client.db.a.insert_one({"_id": 1, "n": 0})
        session = {"id": bson.Binary.from_uuid(uuid.uuid4())}
        transaction = {"lsid": session, "txnNumber": bson.Int64(1), "autocommit": False}
        increment = {"update": "a", "updates": [{"q": {"_id": 1}, "u": {"$inc": {"n": 1}}}]}
        owner, writer, dying = self.connect(), self.connect(), self.connect()
        self.assertEqual(owner.run(increment | transaction | {"startTransaction": True}, "db")["n"], 1)
        for connection in (writer, dying):
            connection.send(raw.message(increment, "db"))
            self.assertTrue(connection.is_silent())
        owner.close()
        dying.close()
        self.assertEqual(self.client.db.a.find_one()["n"], 0)
        self.assertEqual(self.connect().run({"commitTransaction": 1} | transaction)["ok"], 1)
        self.assertEqual(writer.receive().document["n"], 1)
        self.eventually(lambda: self.client.db.a.find_one()["n"] == 3)

    def test_concurrent_transactions_lose_no_update(self):
        self.client.db.a.insert_one({"_id": 1, "n": 0})

        def increment(session):
            value = self.client.db.a.find_one(session=session)["n"]
            self.client.db.a.update_one({}, {"$set": {"n": value + 1}}, session=session)

        def run(_):
            with self.client.start_session() as session:
                session.with_transaction(increment)

        with ThreadPoolExecutor(4) as pool:
            list(pool.map(run, range(40)))
        self.assertEqual(self.client.db.a.find_one()["n"], 40)

    def test_fail_command_hits_only_the_named_application(self):
        named = self.sandbox.client(appname="shop")
        self.fail_command(failCommands=["find"], errorCode=2, appName="shop")
        self.assertIsNone(self.client.db.a.find_one())
        self.assertRaises(OperationFailure, named.db.a.find_one)

    def test_close_connection_closes_the_socket_and_the_driver_retries(self):
        self.fail_command(failCommands=["insert"], closeConnection=True)
        self.assertRaises(AutoReconnect, self.sandbox.client(retryWrites=False).db.a.insert_one, {})
        self.fail_command(failCommands=["insert"], closeConnection=True)
        self.client.db.a.insert_one({})
        self.assertEqual(self.client.db.a.count_documents({}), 1)

    def test_block_connection_holds_only_that_reply(self):
        self.fail_command(failCommands=["count"], blockConnection=True, blockTimeMS=3_600_000)
        blocked = self.connect()
        blocked.send(raw.message({"count": "a"}, "db"))
        self.assertTrue(blocked.is_silent())
        self.client.db.a.insert_one({})
        self.sandbox.admin("wait", "1h")
        self.assertEqual(blocked.receive().document["ok"], 1)

    def test_fail_command_applies_to_a_handshake(self):
        self.fail_command(failCommands=["hello"], errorCode=91, appName="shop")
        hello = {"hello": 1, "client": {"application": {"name": "shop"}}}
        self.assertEqual([self.connect().run(hello).get("code") for _ in range(2)], [91, None])
