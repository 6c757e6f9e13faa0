"""The shell sends only what was typed, and only once."""

from base64 import b64encode

from case import TIMEOUT_SECONDS, ShellCase
from proxy import Proxy

READS = {
    "aggregate", "balancerStatus", "buildInfo", "collStats", "dataSize", "dbStats", "endSessions", "explain", "find", "getMore",
    "listCollections", "listShards", "ping",
}  # fmt: skip


class SafetyTests(ShellCase):
    def test_prompt_completion_and_pictures_only_read(self):
        self.client.admin.command("shardCollection", f"{self.name}.orders", key={"_id": 1})
        self.db.orders.insert_one({"quantity": 1})
        with Proxy(self.port) as proxy, self.terminal(self.uri(proxy.port)) as terminal:
            terminal.prompt()
            terminal.type("db.ord\t")
            terminal.expect("ers")
            terminal.type(".deleteMany({ qua\t")
            terminal.expect("ntity")
            terminal.type(": db.orders.drop().\t\x05\x15")
            terminal.run("1")
            for line in (":topology", ":help sh", "cluster.shards()", f'cluster.chunks("{self.name}.orders")', "cluster.migrations()", "sh.status()"):
                self.assertNotIn("Error", terminal.run(line))
        names = {next(iter(command)) for command in proxy.commands}
        self.assertLessEqual(names, READS)
        self.assertLessEqual({"listCollections", "find", "listShards"}, names)
        self.assertNotRegex(str(proxy.named("aggregate")), r"\$out|\$merge")

    def test_each_input_is_sent_once(self):
        increment = "db.c.updateOne({ _id: 1 }, { $inc: { n: 1 } }, { upsert: true })"
        with Proxy(self.port) as proxy:
            self.answers(increment, f"{increment}; nothing", ":undo", ":topology", f"[{increment}]", "it", uri=self.uri(proxy.port))
        self.assertEqual(len(proxy.named("update")), 3)
        self.assertEqual(self.db.c.find_one()["n"], 3)

    def test_a_retry_after_a_lost_reply_does_not_write_twice(self):
        self.db.c.insert_one({"_id": 1, "n": 0})
        with Proxy(self.port, lose="update") as proxy:
            answers = self.answers("db.c.updateOne({ _id: 1 }, { $inc: { n: 1 } }).modifiedCount", uri=self.uri(proxy.port))
        first, second = proxy.named("update")
        self.assertEqual((first["lsid"], first["txnNumber"]), (second["lsid"], second["txnNumber"]))
        self.assertEqual((answers, self.db.c.find_one()["n"]), (["1"], 1))

    def test_other_writes_are_not_retried(self):
        self.db.c.insert_one({"_id": 1, "n": 0})
        for method, options in (("updateMany", ""), ("updateOne", "?retryWrites=false")):
            with Proxy(self.port, lose="update") as proxy:
                answers = self.answers(f"db.c.{method}({{ _id: 1 }}, {{ $inc: {{ n: 1 }} }})", "db.c.countDocuments()", uri=self.uri(proxy.port, options))
            self.assertIn("HostUnreachable", answers[0])
            self.assertEqual((answers[1], len(proxy.named("update"))), ("1", 1))
        self.assertEqual(self.db.c.find_one()["n"], 2)

    def test_the_server_sees_the_shells_session_and_options(self):
        with Proxy(self.port) as proxy:
            answers = self.answers(
                "const s = db.getMongo().startSession(); s.getDatabase(name).c.insertOne({}); tojson(s.getSessionId().id)",
                "db.c.findOne()",
                uri=self.uri(proxy.port, "?w=1&readPreference=nearest"),
            )
        (insert,), (find,) = proxy.named("insert"), proxy.named("find")
        self.assertIn(b64encode(insert["lsid"]["id"]).decode(), answers[0])
        self.assertEqual((insert["writeConcern"], find["$readPreference"]), ({"w": 1}, {"mode": "nearest"}))

    def test_control_c(self):
        with Proxy(self.port, hold="insert") as proxy, self.terminal(self.uri(proxy.port)) as terminal:
            terminal.prompt()
            terminal.type("const kept = 7; db.c.insertOne({}); db.d.insertOne({})\ndb.e.insertOne({})\n")
            self.assertTrue(proxy.holding.wait(TIMEOUT_SECONDS))
            terminal.type("\x03")
            terminal.expect("Stopped")
            terminal.prompt()
            for line in ('print("go" + kept); sleep(1e7)', 'print("go" + kept); while (true) {}'):
                terminal.type(line + "\n")
                terminal.expect("go7")
                terminal.type("\x03")
                terminal.expect("Stopped")
                terminal.prompt()
            self.assertIn("found1", terminal.run('"found" + db.c.countDocuments()'))
        (insert,), (kill,) = proxy.named("insert"), proxy.named("killSessions")
        self.assertEqual(kill["killSessions"], [insert["lsid"]])
