import functools
import zlib

import pytest
from playwright.sync_api import expect
from support import accessibility
from support.first_lab import LAB_ID
from support.program import Program
from support.visitor import Visitor
from support.waiting import TIMEOUT

from .samples import SHARED, serve, write_released_lab

# The default of five seconds is too short for a busy machine.
expect.set_options(timeout=1000 * TIMEOUT)


@pytest.fixture(scope="package")
def learner_site(program_path, tmp_path_factory):
    """The server of `learner`. A module that needs other labs replaces it with one from sites.py."""
    with serve(Program(program_path, tmp_path_factory.mktemp("site"))) as server:
        yield server


@pytest.fixture(scope="package")
def released_site(program_path, tmp_path_factory):
    """A `learner_site` with a released edition of the first lab, for tests that need its lines to stay the same."""
    folder = tmp_path_factory.mktemp("site")
    write_released_lab(folder, LAB_ID)
    with serve(Program(program_path, folder)) as server:
        yield server


@pytest.fixture
def learner(browser, learner_site, request):
    """`learner(**options)` is a new browser profile of this test's learner. Options are those of `Browser.person`.

    Tests share a server for one learner. It stores work by name, so each test starts afresh under a name of its own.
    """
    Visitor(learner_site.port).post("/name", {"name": f"Learner {zlib.crc32(request.node.nodeid.encode()):08x}"})
    return functools.partial(browser.person, learner_site.address)


@pytest.fixture
def site(program):
    """A new server for one learner, with its data in the test's folder."""
    with serve(program) as server:
        yield server


@pytest.fixture
def shared_site(program):
    """A server for a class, with an instructor."""
    with serve(program, *SHARED) as server:
        yield server


@pytest.fixture
def assert_accessible(sample, rng):
    """Checks each of the widths in a different colour scheme. With --all, it checks every width in both schemes."""

    def check(person, name, widths=(1280, 320)):
        screens = zip(widths, rng.sample(("light", "dark"), 2))
        accessibility.assert_accessible(person, name, sample(screens, accessibility.SCREENS))

    return check
