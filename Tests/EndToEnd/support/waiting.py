"""Waiting with a deadline."""

import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

# Long enough for a busy machine. Only a failing test waits this long.
TIMEOUT = 120.0


def eventually(condition: Callable[[], T], what: str, timeout: float = TIMEOUT, interval: float = 0.02) -> T:
    """Polls until the condition returns a true value, and returns it. `what` completes "timed out waiting for …"."""
    deadline = time.monotonic() + timeout
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out after {timeout:g} s waiting for {what}; last value: {value!r}")
        time.sleep(interval)
    return value
