"""Options and fixtures of all end-to-end tests."""

import os
import random
import signal
from pathlib import Path

import pytest
from support.paths import BUILD

pytest.register_assert_rewrite("support.program")
from support.postgres import Postgres  # noqa: E402
from support.program import Program  # noqa: E402


def pytest_addoption(parser):
    parser.addoption("--all", action="store_true", help="run every test in full instead of a seeded sample")
    parser.addoption("--seed", type=int, default=1, help="the seed of samples and random choices (default: 1)")
    parser.addoption("--program", type=Path, default=BUILD / "shardlab", help="the shardlab to test")
    parser.addoption("--screenshots", type=Path, help="the folder in which browser tests save screenshots")


def pytest_configure(config):
    # A background job starts with these signals ignored, and its children would inherit that. With a handler, they
    # get the default action. The interrupt also makes pytest tear down its fixtures, and so stop their servers.
    for number in (signal.SIGINT, signal.SIGQUIT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)


def pytest_report_header(config):
    return f"seed: {config.getoption('seed')}, program: {config.getoption('program')}"


def pytest_collection_modifyitems(config, items):
    if not config.getoption("all"):
        config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker("full")])
        items[:] = [item for item in items if not item.get_closest_marker("full")]


@pytest.fixture(scope="session")
def program_path(pytestconfig):
    path = pytestconfig.getoption("program").absolute()
    if not os.access(path, os.X_OK):
        pytest.exit(f"{path} does not exist. Run `make build`, or name another program with --program.")
    return path


@pytest.fixture
def program(program_path, tmp_path):
    return Program(program_path, tmp_path)


@pytest.fixture(scope="session")
def postgres():
    """Shared by all tests: each takes a `new_database()`. A test that stops or crashes PostgreSQL starts its own."""
    with Postgres(fsync="off") as server:
        yield server


@pytest.fixture(scope="session")
def sample(pytestconfig):
    """`sample(20, 200)` is 20, or 200 with --all."""
    return lambda sampled, full: full if pytestconfig.getoption("all") else sampled


@pytest.fixture
def rng(request):
    """A random generator that depends only on --seed and the test's name."""
    return random.Random(f"{request.node.name} {request.config.getoption('seed')}")
