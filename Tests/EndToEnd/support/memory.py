"""Measures the peak memory of a command."""

import sys
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from .program import Program

SECONDS = 240
# A process inherits its parent's peak memory, so the parent must be smaller than pytest.
PARENT = f"""
import resource, subprocess, sys
resource.setrlimit(resource.RLIMIT_AS, (3 << 30, 3 << 30))
subprocess.run(sys.argv[1:], check=True, timeout={SECONDS})
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)
"""


class Measured(NamedTuple):
    lines: list[str]
    peak_mib: float


def run_capped(program: Program, *arguments: object, input: str = "") -> Measured:
    """Runs a command that must succeed within 3 GiB of address space."""
    python = replace(program, path=Path(sys.executable))
    *lines, peak = python.output("-c", PARENT, program.path, *arguments, input=input, timeout=SECONDS + 10).splitlines()
    return Measured(lines, int(peak) / 1024)
