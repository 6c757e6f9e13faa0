"""Repeats a randomized test. The seed picks the times of the kills, but what they hit also depends on the machine."""

import pytest
from support.slow import slow_except


def rounds(sampled: int, full: int) -> pytest.MarkDecorator:
    """How often the test runs in the gate and with --all. Each round has its own name, and so its own `rng`."""
    return pytest.mark.parametrize("_round", slow_except(range(full), range(sampled)))
