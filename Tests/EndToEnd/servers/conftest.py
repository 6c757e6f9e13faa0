import pytest
from support.learners import write_lab
from support.postgres import Postgres


@pytest.fixture
def program(program):
    write_lab(program.folder)
    return program


@pytest.fixture
def own_postgres():
    """A PostgreSQL that tests may crash. Only processes are killed, so their writes survive without fsync."""
    with Postgres(fsync="off") as server:
        yield server
