import pytest
from support.learners import write_lab
from support.postgres import Postgres


@pytest.fixture
def program(program):
    write_lab(program.folder)
    return program


@pytest.fixture
def own_postgres():
    """For tests that crash it. Only processes are killed, so the kernel keeps what they wrote without fsync."""
    with Postgres(fsync="off") as server:
        yield server
