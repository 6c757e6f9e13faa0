"""Options and fixtures of all end-to-end tests."""

import os
import random
import re
import signal
import socket
from pathlib import Path

import pytest

pytest.register_assert_rewrite("support")
from support.browser import Browser, launch_chromium  # noqa: E402
from support.paths import BUILD  # noqa: E402
from support.postgres import Postgres  # noqa: E402
from support.program import Program  # noqa: E402


def pytest_addoption(parser):
    parser.addoption("--all", action="store_true", help="also run the slow tests, and use full sizes")
    parser.addoption("--seed", type=int, default=1, help="the seed of samples and random choices (default: 1)")
    parser.addoption("--program", type=Path, default=BUILD / "shardlab", help="the shardlab to test")
    parser.addoption("--screenshots", type=Path, help="the folder in which browser tests save screenshots")
    parser.addoption("--lab", action="append", help="a lab whose cards to test, instead of a sample")
    parser.addoption("--lab-folder", type=Path, help="test the cards of the labs in this folder")


def pytest_configure(config):
    if not config.option.all and not config.option.markexpr:
        config.option.markexpr = "not slow"
    # A background job starts with these signals ignored, and its children would inherit that. With a handler, they
    # get the default action. The interrupt also makes pytest tear down its fixtures, and so stop their servers.
    for number in (signal.SIGINT, signal.SIGQUIT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)


def pytest_report_header(config):
    return f"seed: {config.getoption('seed')}, program: {config.getoption('program')}"


def pytest_keyboard_interrupt():
    if test := os.environ.get("PYTEST_CURRENT_TEST"):
        print(f"\nUnfinished: {test}")


@pytest.fixture(scope="session")
def program_path(pytestconfig):
    path = pytestconfig.getoption("program").absolute()
    if not os.access(path, os.X_OK):
        pytest.exit(f"{path} does not exist. Run `make build`, or name another program with --program.")
    return path


@pytest.fixture
def program(program_path, tmp_path):
    return Program(program_path, tmp_path)


@pytest.fixture
def closed_port():
    """The port is bound but not listening, so connections are refused and no other process can take it."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield reserved.getsockname()[1]


@pytest.fixture(scope="session")
def postgres():
    """Shared by all tests: each takes a `new_database()`. A test that stops or crashes PostgreSQL starts its own."""
    with Postgres(fsync="off") as server:
        yield server


@pytest.fixture(scope="session")
def chromium():
    with launch_chromium() as chromium:
        yield chromium


@pytest.fixture
def browser(chromium, request):
    """Creates people with browser profiles of their own. If the test fails, it saves screenshots of their pages."""
    browser, failures = Browser(chromium), request.session.testsfailed
    yield browser
    if request.session.testsfailed > failures:
        browser.save_screenshots(BUILD.parent / "browser-failures", re.sub(r"\W+", "-", request.node.name))
    browser.close()


@pytest.fixture
def screenshot(pytestconfig):
    """`screenshot(person, name)` saves the person's page if --screenshots is given."""

    def save(person, name):
        if folder := pytestconfig.getoption("screenshots"):
            person.page.wait_for_load_state()
            person.page.screenshot(path=folder / f"{name}.png")

    return save


@pytest.fixture(scope="session")
def sample(pytestconfig):
    """`sample(20, 200)` is 20, or 200 with --all."""
    return lambda sampled, full: full if pytestconfig.getoption("all") else sampled


@pytest.fixture
def rng(request):
    """A random generator that depends only on the test's name and seed."""
    return random.Random(f"{request.node.name} {request.config.getoption('seed')}")
