"""Builds small labs of exercises on three orders, and grades answers to them."""

import json

from .sample import LAB_ID

ORDERS = """db.orders.insertMany([
  { _id: 1, name: "ann", total: 5, to: { city: "Oslo", zip: 1 } },
  { _id: 2, name: "bo", total: 20, to: { city: "Rome", zip: 2 } },
  { _id: 3, name: "cy", total: 30, to: { city: "Rome", zip: 3 } }
])
db.log.insertOne({ at: new Date() })"""


def block(info: str, code: str = "") -> str:
    return f"```{info}\n{code}\n```\n\n"


def exercise(answer: str, attributes: str = "", title: str = "Task") -> str:
    return block(f'exercise {attributes} "{title}"') + block("exercise answer", answer)


def variant(code: str) -> str:
    return block('exercise variant "with other orders"', code)


def lab_text(blocks: str) -> str:
    front = "---\ntitle: Orders\nsandbox: { shards: 2 }\n---\n\n"
    return f"{front}{block('shell setup', ORDERS)}## Tasks\n\nSolve them.\n\n{blocks}"


def write(program, blocks: str) -> None:
    (program.folder / f"labs/{LAB_ID}.md").write_text(lab_text(blocks))


def play(program, *lines: str) -> list[dict]:
    """Returns the record of each run of an exercise."""
    done = program.run("run", LAB_ID, "--learner", "Ada", "--script", "-", "--json", input="\n".join(lines))
    records = [record for record in map(json.loads, done.stdout.splitlines()) if record["type"] == "exercised"]
    assert records, done
    return records
