"""Keeps some cases of a test out of the gate."""

from collections.abc import Container, Iterable

import pytest


def slow_except(values: Iterable, gate: Container) -> list:
    """Parameters for a test. Those that are not in `gate` have the marker `slow`."""
    return [pytest.param(value, marks=() if value in gate else pytest.mark.slow) for value in values]
