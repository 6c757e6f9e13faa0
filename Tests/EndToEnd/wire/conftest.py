import contextlib

import pymongo
import pytest
from support.mongodb import RealCluster
from support.sandbox import Sandbox

from . import raw


@pytest.fixture
def start(program):
    """`start("--shards", 0)` starts a sandbox. The test fails unless it exits with status 0 afterwards."""
    with contextlib.ExitStack() as stack:
        yield lambda *arguments: stack.enter_context(Sandbox(program, *arguments))


@pytest.fixture
def sandbox(start):
    return start()


@pytest.fixture
def client(sandbox):
    return sandbox.client()


@pytest.fixture
def connect():
    """`connect(sandbox)` opens a raw connection to its first router, and `connect(sandbox, port)` to another node."""
    with contextlib.ExitStack() as stack:
        yield lambda sandbox, port=None: stack.enter_context(contextlib.closing(raw.Connection(sandbox, port)))


@pytest.fixture(scope="session")
def real_cluster():
    with RealCluster(shards=2) as cluster:
        yield cluster


@pytest.fixture(params=["sandbox", pytest.param("mongodb", marks=pytest.mark.slow)])
def cluster(request, start):
    """Two shards. The run on MongoDB shows that a test expects what a real server does."""
    return start("--shards", 2) if request.param == "sandbox" else request.getfixturevalue("real_cluster")


@pytest.fixture
def database(cluster):
    """`database("shop")` is a database of the cluster that is dropped after the test."""
    with pymongo.MongoClient(cluster.uri) as client, contextlib.ExitStack() as stack:

        def database(name):
            stack.callback(client.drop_database, name)
            return client[name]

        yield database
