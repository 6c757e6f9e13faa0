"""Runs terminal commands on the data folder of a test's server."""

import json
from pathlib import Path

from support.program import Program


def run_lab(program: Program, lab: str, lines: list[str], learner: str) -> list[dict]:
    """Types the lines into `shardlab run`, and returns its events."""
    options = ["--learner", learner, "--json", "--data-dir", "data", "--script", "-"]
    result = program.run("run", lab, *options, input="".join(line + "\n" for line in lines))
    return [json.loads(line) for line in result.stdout.splitlines()]


def verified_points(program: Program, path: Path | str) -> list[int]:
    """The points of each submission, according to `shardlab verify`."""
    return [file["result"]["points"] for file in program.json("verify", path)]
