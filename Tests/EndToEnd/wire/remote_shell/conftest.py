import uuid

import pytest
from support.tools import require_libmongoc

from .shell import Shell


@pytest.fixture(scope="package", autouse=True)
def libmongoc():
    require_libmongoc()


@pytest.fixture
def db(database):
    """The name is unique, because a real cluster's change log keeps the migrations of dropped databases."""
    return database(f"shell_{uuid.uuid4().hex[:8]}")


@pytest.fixture
def shell(program, cluster, db):
    return Shell(program, cluster.port, db.name)
