"""A tiny puzzle, and a learner who plays it over HTTP."""

import html
import re
from typing import Self

from support.learners import LAB
from support.visitor import Response, Visitor

PUZZLE = "sample/fruit"
PATH = f"/labs/{PUZZLE}"
CASES = ["apple", "cherry", "lemon", "plum"]
PUZZLE_TEXT = "\n".join([
    "---\ntitle: Fruit\nkind: puzzle\nshardlab: 0.11.0\nminutes: 1\nmodes: [lab]\nsandbox: { shards: 1 }",
    f"prerequisites: [{LAB}]\ncases:",
    *(f"  - {{ id: {case}, title: The secret of the {case} }}" for case in CASES),
    "---",
    *(f'```shell setup case={case}\nconst wanted = "{case}"\n```' for case in CASES),
    "## Stock it\n```step\nminutes: 1\npoints: 10\n```",
    *(f'```pin "The order" case={case}\nInsert one {case}.\n```' for case in CASES),
    '```check points=10 "In stock"\ndb.fruit.findOne()?._id == wanted   // It is not in stock.\n```',
    *(f'```shell solution case={case}\ndb.fruit.insertOne({{ _id: "{case}" }})\n```' for case in CASES),
    "```hint\nUse its name as the key.\n```\n",
])


def case_in(text: str) -> str:
    return re.findall(r"Insert one (\w+)\.", text)[-1]


class Player(Visitor):
    path = PATH

    def join(self, name: str, at: str = "/name") -> Self:
        self.post(at, {"name": name})
        return self

    def page(self) -> str:
        return html.unescape(self.get(self.path))

    def version(self) -> str:
        return re.search(r'data-version="(\d+)"', self.page())[1]

    def press(self, action: str, status: int | None = 303, **fields: object) -> Response:
        return self.post(self.path, {"do": action, "n": self.version()} | fields, status)

    def solve(self) -> str:
        """Returns the case."""
        case = case_in(self.page())
        self.press("line", line=f'db.fruit.insertOne({{ _id: "{case}" }})')
        self.press("check")
        return case
