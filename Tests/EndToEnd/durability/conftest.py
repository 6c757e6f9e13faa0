import contextlib
import sqlite3

import pytest
from support.learners import write_lab
from support.server import Server
from support.waiting import TIMEOUT


@pytest.fixture
def program(program):
    write_lab(program.folder)
    return program


@pytest.fixture
def data(tmp_path):
    return tmp_path / "data"


@pytest.fixture
def sql(data):
    """Runs a statement on the store in `data`, and returns its rows."""
    def run(statement, *arguments):
        with contextlib.closing(sqlite3.connect(data / "progress.sqlite", timeout=TIMEOUT)) as db, db:
            return db.execute(statement, arguments).fetchall()

    return run


@pytest.fixture
def serve(program, data):
    """Returns a server on `data` that has not been started. The input `trap` crashes the worker that runs it."""
    def server(*options, trap=None):
        env = {"SHARDLAB_TEST_TRAP": trap} if trap else {}
        return Server(program, "serve", "--host", "127.0.0.1", "--data-dir", data, *options, env=env)

    return server
