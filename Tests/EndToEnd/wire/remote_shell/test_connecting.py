"""Connection strings, passwords and the library."""

import socket
import subprocess
import tempfile
from pathlib import Path

from case import ROOT, ShellCase
from proxy import Proxy
from real_cluster import connect, free_ports
from sandbox import Sandbox

PASSWORD = "hunter2secret"


class ConnectingTests(ShellCase):
    def refused(self, uri, message, *arguments, **environment):
        done = self.shell("", *arguments, uri=uri, **environment)
        self.assertEqual(done.returncode, 2, done.stdout)
        self.assertIn(message, done.stderr)
        self.assertNotIn("secret", done.stdout + done.stderr)

    def test_declarations_match_the_headers(self):
        flags = subprocess.check_output(["pkg-config", "--cflags", "libmongoc-1.0"], text=True).split()
        subprocess.run(["clang", "-fsyntax-only", "-w", *flags, "-include", "mongoc/mongoc.h", "-xc", ROOT / "Sources/CMongoC/shim.h"], check=True)

    def test_missing_library(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        Path(folder, "libmongoc-1.0.so.0").touch()
        self.refused(self.uri(), "install libmongoc-1.0-0", LD_LIBRARY_PATH=folder)

    def test_bad_addresses(self):
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        host = f"127.0.0.1:{closed.getsockname()[1]}"
        self.refused(f"mongodb://kim:{PASSWORD}@{host}/", f"Cannot connect to mongodb://kim@{host}/")
        self.refused(f"mongo://kim:{PASSWORD}@{host}/", "starts with mongodb://")
        self.refused(f"mongodb://kim:1/{PASSWORD}@{host}/", "Percent-encode")
        self.refused(f"mongodb://kim:%{PASSWORD}@{host}/", "not a valid connection string")
        self.refused(f"mongodb://kim@{host}/", "no password was given")
        self.refused(f"mongodb://{host}/?tsl=true", 'option "tsl"')
        self.refused(f"mongodb://{host}/", "Omit them with --uri", "--shards", "3")

    def test_passwords_are_not_shown_or_stored(self):
        port = self.enterContext(Sandbox("--user", "kim", "--password", PASSWORD)).port
        home = self.enterContext(tempfile.TemporaryDirectory())
        plain, full = f"mongodb://kim@127.0.0.1:{port}/", f"mongodb://kim:{PASSWORD}@127.0.0.1:{port}/"
        self.refused(full.replace("hunter", "wrong"), "Authentication failed")
        self.assertEqual(self.shell("show dbs\n", uri=plain, SHARDLAB_MONGODB_PASSWORD=PASSWORD).returncode, 0)
        lines = [
            "use admin", "db.logout()", "db.c.findOne()", 'db.auth("kim", "wrongsecret")', f'db.auth("kim", "{PASSWORD}")', '"n" + db.c.countDocuments()',
            f'db.createUser({{ user: "bo", pwd: "{PASSWORD}", roles: 5 }})', f'Mongo("{full}")', f'db.auth("kim" "{PASSWORD}")',
        ]  # fmt: skip
        for arguments in ([], ["--json"]):
            done = self.shell("\n".join(lines) + "\n", *arguments, uri=full)
            self.assertNotIn("secret", done.stdout + done.stderr)
            self.assertRegex(done.stdout, r"(?s)Unauthorized.*AuthenticationFailed.*n0")
        with self.terminal(plain, HOME=home, XDG_DATA_HOME=home) as terminal:
            terminal.expect("Password: ")
            terminal.type(PASSWORD + "\n")
            self.assertNotIn("secret", terminal.prompt())
            terminal.run("'earlier'")
            terminal.run(f'db.getSiblingDB("admin").auth("kim", "{PASSWORD}")')
            terminal.type("\x1b[A")
            self.assertNotIn("secret", terminal.expect("earlier|secret"))
        self.assertEqual(list(Path(home).iterdir()), [])
        with self.terminal(full) as terminal:
            terminal.prompt()
            self.assertNotIn(b"secret", Path(f"/proc/{terminal.pid}/cmdline").read_bytes())

    def test_a_standalone_server_gets_no_retries(self):
        if not self.programs:
            self.skipTest("it needs --all and mongod")
        (port,) = free_ports(1)
        folder = self.enterContext(tempfile.TemporaryDirectory())
        call = [self.programs / "mongod", "--port", str(port), "--bind_ip", "127.0.0.1", "--nounixsocket", "--dbpath", folder]
        server = self.enterContext(subprocess.Popen(call, stdout=subprocess.DEVNULL))
        self.addCleanup(server.kill)
        self.enterContext(connect(port)).admin.command("ping")
        with Proxy(port, lose="insert") as proxy:
            answers = self.answers("db.c.insertOne({})", "db.c.insertOne({}).acknowledged", "db.c.countDocuments()", uri=self.uri(proxy.port))
        self.assertEqual((answers[1:], len(proxy.named("insert"))), (["true", "2"], 2))
