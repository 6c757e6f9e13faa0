"""Large filters are answered within a cap on memory. LargeFilterTests compares their answers and charged work."""

import os
import re
import resource
import subprocess
from pathlib import Path

import pytest

GENERATOR = Path(__file__).with_name("large_filters.js").read_text()


def run_capped(program, script):
    """Returns the last line of the output, and the peak memory."""
    process = program.start("shell", "--script", "-", stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    with process:
        for kind, limit in ((resource.RLIMIT_AS, 3 << 30), (resource.RLIMIT_CPU, 120)):
            resource.prlimit(process.pid, kind, (limit, limit))
        process.stdin.write(f"{GENERATOR}{script}\n")
        process.stdin.close()
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, output[-500:]
    return output.splitlines()[-1], usage.ru_maxrss


def test_memory_grows_linearly(program, sample):
    for seed in sample([0, 1, 2, 5, 11], range(18)):
        peaks = []
        for size in (500, 5_000):
            answers, peak = run_capped(program, f"prepare({seed}, 1e6); answers(largeFilter({seed}, {size}))")
            assert re.fullmatch(r"\d+,\d", answers), f"seed {seed}"
            peaks.append(peak)
        assert peaks[1] <= 15 * peaks[0], f"seed {seed}"


@pytest.mark.parametrize("query", [
    "{ a: { $in: range(1000) }, b: 'x'.repeat(4e6) }",
    "{ a: 'x'.repeat(4e6), b: { $in: range(1000) } }",
    "{ a: { $in: range(200) }, b: { $nin: range(1e5) } }",
])
def test_combined_fields_do_not_multiply_large_values(program, query):
    script = f"sh.shardCollection('test.t', {{ a: 1, b: 1 }}); db.t.find({query}).sort({{ b: 1 }}).itcount()"
    assert run_capped(program, script)[0] == "0"
