"""Runs shardlab in its own folder, and fails if it ever prints the database's password."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from postgres import PASSWORD, Postgres

ROOT = Path(__file__).resolve().parent.parent.parent
PROGRAM = ROOT / ".build/release/shardlab"
LIMIT_SECONDS = 300
SOLUTION = "db.items.insertOne({ _id: 1 })"
LAB = f"""---
title: One item
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: {{ shards: 1 }}
database: shop
---

## Add it

```step
minutes: 5
points: 4
```

```check points=4 "An item"
db.items.countDocuments() == 1   // There is no item.
```

```shell solution
{SOLUTION}
```
"""


def without_password(url: str) -> str:
    return url.replace(":" + PASSWORD, "")


class StoreCase(unittest.TestCase):
    postgres: Postgres
    maxDiff = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="shardlab-stores-")))
        self.default_folder = self.folder / "home/.local/share/shardlab"
        self.environment = {"HOME": str(self.folder / "home"), "PATH": "/usr/bin:/bin"}
        (self.folder / "labs/sample").mkdir(parents=True)
        (self.folder / "labs/sample/item.md").write_text(LAB)
        self.url = self.postgres.new_database()

    def start(self, *words, env=None, **options) -> subprocess.Popen:
        """It is killed at the end of the test."""
        options = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | options
        process = self.enterContext(subprocess.Popen(
            [PROGRAM, *words], cwd=self.folder, env=self.environment | (env or {}), text=True, **options))
        self.addCleanup(process.kill)
        return process

    def call(self, *words, status: int | None = 0, typed="", env=None) -> subprocess.CompletedProcess:
        process = self.start(*words, env=env)
        output, error = process.communicate(typed, timeout=LIMIT_SECONDS)
        self.assertNotIn(PASSWORD, output + error, words)
        if status is not None:
            self.assertEqual(process.returncode, status, (words, output[-500:], error))
        return subprocess.CompletedProcess(words, process.returncode, output, error)

    def json(self, *words, **options):
        return json.loads(self.call(*words, "--json", **options).stdout)

    def refusal(self, *words, **options) -> str:
        return self.call(*words, status=2, **options).stderr

    def solve(self, learner: str, *options, env=None):
        typed = f"{SOLUTION}\n:check\n"
        return self.call("run", "sample/item", "--learner", learner, "--script", "-", *options, typed=typed, env=env)

    def names(self, *options, env=None) -> list[str]:
        return [learner["id"] for learner in self.json("learners", "list", *options, env=env)]

    def tables(self, url: str) -> list[str]:
        return self.postgres.query(url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
