"""The clock, and the admin command."""

from datetime import UTC, datetime, timedelta

import raw
from case import SandboxCase
from pymongo.errors import OperationFailure


class AdminTests(SandboxCase):
    def server_time(self, client):
        return client.admin.command("serverStatus")["localTime"].replace(tzinfo=UTC)

    def assert_is_now(self, client):
        before = datetime.now(UTC)
        time = self.server_time(client)
        self.assertTrue(before - timedelta(minutes=1) < time < datetime.now(UTC) + timedelta(minutes=1), time)

    def test_documents_expire_by_the_dates_of_the_application(self):
        client = self.start().client()
        self.assert_is_now(client)
        client.db.a.create_index("at", expireAfterSeconds=3_600)
        client.db.a.insert_one({"at": datetime.now(UTC)})
        self.sandbox.admin("wait", "30m")
        self.assertEqual(client.db.a.count_documents({}), 1)
        self.sandbox.admin("wait", "35m")
        self.assertEqual(client.db.a.count_documents({}), 0)

    def test_a_fault_ends_while_no_client_sends_anything(self):
        self.start()
        connection = self.connect()
        self.assertEqual(connection.run({"shardlab": "faults.pause", "arguments": ["mongos", "300ms"]})["ok"], 1)
        self.assertEqual(connection.run({"ping": 1})["ok"], 1)
        self.assertEqual(connection.run({"shardlab": "faults.list"})["result"], [])

    def test_restore_brings_back_data_faults_and_the_clock(self):
        client = self.start().client()
        client.db.a.insert_one({"_id": 1})
        self.sandbox.admin("save")
        for _ in range(2):
            client.db.a.insert_one({"_id": 2})
            self.sandbox.admin("faults.kill", "shard-01")
            self.sandbox.admin("wait", "2h")
            client.db.b.insert_one({})
            self.sandbox.admin("restore")
            self.assertEqual((list(client.db.a.find()), client.db.list_collection_names()), ([{"_id": 1}], ["a"]))
            self.assertEqual(self.sandbox.admin("faults.list"), [])
            self.assert_is_now(client)

    def test_sessions_continue_after_a_restore_and_cursors_do_not(self):
        client = self.start().client()
        client.db.a.insert_many([{} for _ in range(5)])
        self.sandbox.admin("save", "filled")
        with client.start_session() as session:
            client.db.b.insert_many([{} for _ in range(50)], session=session)
            self.sandbox.admin("restore", "filled")
            self.assertEqual(client.db.b.count_documents({}, session=session), 0)
        cursors = []
        for _ in range(2):
            self.sandbox.admin("restore", "filled")
            cursors.append(client.db.a.find(batch_size=2))
            next(cursors[-1])
        self.assertNotEqual(cursors[0].cursor_id, cursors[1].cursor_id)
        self.assertRaisesRegex(OperationFailure, "not found", list, cursors[0])
        self.assertEqual(len(list(cursors[1])), 4)

    def test_restore_interrupts_a_waiting_command(self):
        client = self.start().client()
        client.db.a.insert_one({"_id": 1})
        self.sandbox.admin("save")
        writer = self.connect()
        with client.start_session() as session:
            session.start_transaction()
            client.db.a.delete_one({}, session=session)
            writer.send(raw.message({"delete": "a", "deletes": [{"q": {}, "limit": 1}]}, "db"))
            self.assertTrue(writer.is_silent())
            self.sandbox.admin("restore")
        self.assertEqual(writer.receive().document["codeName"], "Interrupted")
        self.assertEqual(writer.run({"count": "a"}, "db")["n"], 1)

    def test_a_fixed_date(self):
        client = self.start("--date", "2030-05-06").client()
        self.assertEqual(str(self.server_time(client).date()), "2030-05-06")

    def test_mistakes_are_explained(self):
        self.start()
        connection = self.connect()
        for command, text in [
            ({"shardlab": 1}, "name of a method"),
            ({"shardlab": "kill"}, "faults.kill"),
            ({"shardlab": "faults.kil"}, "faults.kil"),
            ({"shardlab": "faults.kill", "args": []}, '"arguments"'),
            ({"shardlab": "faults.kill", "arguments": "shard-01"}, "must be an array"),
            ({"shardlab": "faults.kill", "arguments": ["shard-09"]}, "shard-01"),
            ({"shardlab": "wait"}, "one argument"),
            ({"shardlab": "wait", "arguments": ["8d"]}, "at most 7 days"),
            ({"shardlab": "restore"}, 'Use "save" first'),
        ]:
            self.assertIn(text, connection.run(command)["errmsg"])
        self.assertEqual(connection.run({"shardlab": "save"}, "db")["code"], 13)

    def test_the_number_of_snapshots_is_limited(self):
        self.start()
        for index in range(32):
            self.sandbox.admin("save", str(index))
        self.assertRaisesRegex(OperationFailure, "At most 32", self.sandbox.admin, "save", "more")
        self.sandbox.admin("discard", "0")
        self.sandbox.admin("save", "more")
