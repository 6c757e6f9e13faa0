"""Large filters are answered within a cap on memory. LargeFilterTests compares their answers and charged work."""

import re
from pathlib import Path

import pytest
from support.memory import run_capped

pytestmark = pytest.mark.slow

GENERATOR = Path(__file__).with_name("large_filters.js").read_text()
# Smaller growth may not show in the peak, because it reuses memory that the setup has freed.
RESOLUTION_MIB = 4


def run_script(program, script):
    """Returns the last line of the output, and the peak memory."""
    lines, peak = run_capped(program, "shell", "--script", "-", input=f"{GENERATOR}{script}\n")
    return lines[-1], peak


def test_memory_grows_linearly(program, sample):
    for seed in sample([0, 1, 2, 5, 11], range(18)):
        peaks = []
        for size in (5, 500, 5_000):
            answers, peak = run_script(program, f"prepare({seed}, 1e6); answers(largeFilter({seed}, {size}))")
            assert re.fullmatch(r"\d+,\d", answers), f"seed {seed}"
            peaks.append(peak)
        idle, small, large = peaks
        assert large - idle <= 15 * max(small - idle, RESOLUTION_MIB), f"seed {seed}"


@pytest.mark.parametrize("query", [
    "{ a: { $in: range(1000) }, b: 'x'.repeat(4e6) }",
    "{ a: 'x'.repeat(4e6), b: { $in: range(1000) } }",
    "{ a: { $in: range(200) }, b: { $nin: range(1e5) } }",
])
def test_combined_fields_do_not_multiply_large_values(program, query):
    script = f"sh.shardCollection('test.t', {{ a: 1, b: 1 }}); db.t.find({query}).sort({{ b: 1 }}).itcount()"
    assert run_script(program, script)[0] == "0"
