import pytest

from .samples import SHARED, serve


@pytest.fixture
def site(program):
    """A server for one learner."""
    with serve(program) as server:
        yield server


@pytest.fixture
def shared_site(program):
    """A server for a class, with an instructor."""
    with serve(program, *SHARED) as server:
        yield server
