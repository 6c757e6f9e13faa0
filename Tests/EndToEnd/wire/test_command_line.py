"""Starting and stopping the sandbox, and logging in."""

import os
import signal
import subprocess

import bson
import raw
from case import SandboxCase
from pymongo.errors import OperationFailure
from sandbox import PROGRAM

LOGIN = ("--user", "ann", "--password", "secret")


class CommandLineTests(SandboxCase):
    def refusal(self, *arguments):
        environment = {name: value for name, value in os.environ.items() if name != "SHARDLAB_PASSWORD"}
        result = subprocess.run(
            [PROGRAM, "sandbox", *arguments], capture_output=True, text=True, timeout=raw.TIMEOUT, env=environment
        )
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        return result.stderr

    def test_prints_the_connection_string_and_exits_on_a_signal(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            with subprocess.Popen([PROGRAM, "sandbox", "--port", "0"], stdout=subprocess.PIPE, text=True) as process:
                line = process.stdout.readline()
                process.send_signal(number)
                self.assertRegex(line, r"^mongodb://127\.0\.0\.1:\d+/\n$")
                self.assertEqual(process.wait(raw.TIMEOUT), 0)

    def test_refusals(self):
        self.assertIn("another --port", self.refusal("--port", str(self.start().port)))
        # This address is reserved for documentation, so nothing could listen on it even without the check.
        self.assertIn("requires --user and a password", self.refusal("--host", "192.0.2.1"))
        self.assertIn("requires a password", self.refusal("--host", "192.0.2.1", "--user", "ann"))
        self.assertIn("1, 3, 5 or 7", self.refusal("--replicas", "2"))
        self.assertIn("2026 to 2037", self.refusal("--date", "1999-01-01"))

    def test_scram(self):
        self.start(*LOGIN)
        for options in ({}, {"authMechanism": "SCRAM-SHA-1"}, {"authMechanism": "SCRAM-SHA-256"}):
            self.sandbox.client(username="ann", password="secret", **options).db.a.insert_one({})
        wrong = self.sandbox.client(username="ann", password="wrong")
        self.assertRaisesRegex(OperationFailure, "Authentication failed", wrong.db.a.find_one)
        anonymous = self.connect()
        self.assertEqual(anonymous.run({"find": "a"}, "db")["code"], 13)
        mechanisms = anonymous.run({"hello": 1, "saslSupportedMechs": "admin.ann"})["saslSupportedMechs"]
        self.assertCountEqual(mechanisms, ["SCRAM-SHA-1", "SCRAM-SHA-256"])

    def test_the_admin_command_needs_privileges_and_restore_keeps_logins(self):
        root = self.start(*LOGIN).client(username="ann", password="secret")
        root.admin.command("createUser", "bob", pwd="other", roles=["readWriteAnyDatabase"])
        self.assertEqual(self.connect().run({"shardlab": "save"})["code"], 13)
        root.admin.command("shardlab", "save")
        bob = self.sandbox.client(username="bob", password="other")
        self.assertRaisesRegex(OperationFailure, "root", bob.admin.command, "shardlab", "restore")
        root.admin.command("shardlab", "restore")
        bob.db.a.insert_one({})

    def test_nonces_do_not_follow_from_the_seed(self):
        start = {"saslStart": 1, "mechanism": "SCRAM-SHA-256", "payload": bson.Binary(b"n,,n=ann,r=abc")}
        payloads = []
        for _ in range(2):
            self.start(*LOGIN, "--date", "2026-01-01")
            payloads.append(self.connect().run(start)["payload"].split(b",")[0])
        self.assertNotEqual(*payloads)
        self.assertEqual(self.connect().run(start | {"payload": bson.Binary(b"n,,n=ann,r=" + b"a" * 20_000)})["ok"], 0)
