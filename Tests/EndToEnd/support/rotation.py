"""Varies the tests and seeds from commit to commit. `.ci/test` sets SHARDLAB_ROTATION to a number from the commit."""

import os
import zlib
from collections.abc import Container, Iterable

import pytest

# A case with the marker `rotating` runs on one of this many commits.
PERIOD = 4
# The period of a test with many long cases, such as one for each bundled lab.
LONG_PERIOD = 20
# A test with the marker `reseeded` gets one of this many seeds, from --seed on.
SEEDS = 3


def rotation() -> int | None:
    value = os.environ.get("SHARDLAB_ROTATION")
    return int(value) if value else None


def is_due(item: pytest.Item) -> bool:
    """Whether the case runs without --all. Without a rotation, all rotating cases do."""
    if item.get_closest_marker("full"):
        return False
    marker = item.get_closest_marker("rotating")
    if marker is None or (number := rotation()) is None:
        return True
    period = marker.kwargs.get("period", PERIOD)
    return zlib.crc32(item.nodeid.encode()) % period == number % period


def seed_of(test: pytest.Item) -> int:
    return test.config.getoption("seed") + ((rotation() or 0) % SEEDS if test.get_closest_marker("reseeded") else 0)


def cases(values: Iterable, always: Container, period: int = PERIOD) -> list:
    """Parameters for a test. Those that are not in `always` rotate."""
    rotating = pytest.mark.rotating(period=period)
    return [pytest.param(value, marks=() if value in always else rotating) for value in values]
