"""Starts `shardlab sandbox` for a test.

with Sandbox("--shards", "2") as sandbox:
    sandbox.client().shop.orders.insert_one({})
    sandbox.admin("faults.kill", "shard-01")
"""

import json
import os
import subprocess
from pathlib import Path

import pymongo

PROGRAM = os.environ.get("SHARDLAB") or str(Path(__file__).resolve().parents[2] / ".build/release/shardlab")


class Sandbox:
    """A sandbox on free loopback ports, unless the arguments name a port. It is ready when the constructor returns."""

    def __init__(self, *arguments, program=None):
        port = [] if "--port" in arguments else ["--port", "0"]
        command = [program or PROGRAM, "sandbox", "--json", *port, *map(str, arguments)]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        line = self.process.stdout.readline()
        if not line:
            raise RuntimeError(f"shardlab sandbox exited with status {self.process.wait()}")
        self.ready = json.loads(line)
        self.uri, self.port, self.nodes = self.ready["uri"], self.ready["port"], self.ready["nodes"]
        self._clients = []
        self._admin = None

    def client(self, uri=None, **options):
        """A pymongo client that is closed with the sandbox."""
        self._clients.append(pymongo.MongoClient(uri or self.uri, **options))
        return self._clients[-1]

    def admin(self, method, *arguments):
        """Runs the admin command and returns its result."""
        if self._admin is None:
            self._admin = self.client()
        return self._admin.admin.command("shardlab", method, arguments=arguments)["result"]

    def stop(self):
        """Returns the exit status, which is 0 unless the sandbox has crashed."""
        try:
            for client in self._clients if self.process.poll() is None else []:
                client.close()
        finally:
            self.process.terminate()
            self.process.stdout.close()
        return self.process.wait(60)

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        status = self.stop()
        if status != 0 and kind is None:
            raise RuntimeError(f"shardlab sandbox exited with status {status}")
