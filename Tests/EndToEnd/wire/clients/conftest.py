"""Shared setup for the client tests."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import pymongo
from sandbox import Sandbox

HERE = Path(__file__).resolve().parent
TIMEOUT_SECONDS = 120


class ClientCase(unittest.TestCase):
    """Each test has a cluster, a folder, and a database in which `items` is sharded by a hashed `_id`."""

    def setUp(self):
        self.uri = os.environ.get("MONGODB_URI") or self.enterContext(Sandbox("--shards", "2")).uri
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="shardlab-clients-")))
        self.client = self.enterContext(pymongo.MongoClient(self.uri))
        self.db = self.database("clients_shop")
        self.client.admin.command("shardCollection", self.db.items.full_name, key={"_id": "hashed"})

    def database(self, name):
        self.addCleanup(self.client.drop_database, name)
        return self.client[name]

    def call(self, program, *arguments, **options):
        """Returns the output of a program, which must succeed."""
        if not shutil.which(program):
            self.skipTest(f"{program} is not installed")
        done = subprocess.run(
            [program, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, **options
        )
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout
