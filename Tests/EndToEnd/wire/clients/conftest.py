import os
import subprocess

import pytest
from support.tools import require
from support.waiting import TIMEOUT


@pytest.fixture
def db(database):
    """A database in which `items` is sharded by a hashed `_id`."""
    db = database("shop")
    db.client.admin.command("shardCollection", db.items.full_name, key={"_id": "hashed"})
    return db


@pytest.fixture
def call(tmp_path):
    """Runs a tool, which must succeed, and returns its output. Keyword arguments are environment variables."""

    def call(tool, *arguments, **environment):
        command = [tool if os.path.isabs(tool) else require(tool), *arguments]
        done = subprocess.run(
            command, cwd=tmp_path, env=os.environ | environment, capture_output=True, text=True, timeout=TIMEOUT
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return call
