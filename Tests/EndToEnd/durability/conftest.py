import pytest
from support.learners import write_lab
from support.server import Server


@pytest.fixture
def program(program):
    write_lab(program.folder)
    return program


@pytest.fixture
def data(tmp_path):
    return tmp_path / "data"


@pytest.fixture
def serve(program, data):
    """Returns a server on `data` that has not been started. The input `trap` crashes the worker that runs it."""
    def server(*options, trap=None):
        env = {"SHARDLAB_TEST_TRAP": trap} if trap else {}
        return Server(program, "serve", "--host", "127.0.0.1", "--data-dir", data, *options, env=env)

    return server
