"""A failure prints the command that repeats its seed."""

import pytest
from support.slow import slow_except

SEEDS_PER_ROUND = {"swarm": 50, "elastic-swarm": 13, "fuzz": 50}


@pytest.mark.parametrize("number", slow_except(range(40), [0]))
@pytest.mark.parametrize("name", SEEDS_PER_ROUND)
def test_round(program, sample, name, number):
    seeds = SEEDS_PER_ROUND[name]
    program.output("bench", name, "--from", number * seeds + 1, "--seeds", sample(seeds // 4, seeds), timeout=None)
