"""Runs the sample lab at the terminal, and reads from the output which items were acknowledged and which are stored."""

import json
import re
from pathlib import Path

from support.learners import LAB
from support.program import Program

LIST_STORED = 'EJSON.stringify(db.items.distinct("_id"))'


def arguments(data: Path, learner: str = "me") -> list[object]:
    return ["run", LAB, "--script", "-", "--learner", learner, "--data-dir", data]


def inserts(items: list[str]) -> str:
    return "".join(f'db.items.insertOne({{ _id: "{item}" }})\n' for item in items)


def acknowledged(output: str) -> set[str]:
    return set(re.findall(r"\{ acknowledged: true, insertedId: '([^']+)' \}", output))


def listed(output: str) -> set[str] | None:
    """The result of LIST_STORED, or None if the output ends before it."""
    result = re.search(re.escape(LIST_STORED) + r"\n(\[.*\])\n", output)
    return set(json.loads(result[1])) if result else None


def stored(program: Program, data: Path) -> set[str]:
    """The items that the program finds after a restart."""
    output = program.output(*arguments(data), input=LIST_STORED + "\n")
    assert (items := listed(output)) is not None, output
    return items
