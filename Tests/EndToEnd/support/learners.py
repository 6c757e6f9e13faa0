"""Learners who work in a sample lab over HTTP, and who notice if an acknowledged input is lost or runs twice."""

import concurrent.futures
import contextlib
import io
import json
import threading
import zipfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Self

from .server import Server
from .visitor import Response, Visitor
from .waiting import eventually

LAB = "sample/shop"
LAB_PATH = f"/labs/{LAB}"
SOLUTION = "db.items.insertOne({ _id: 1 })"
LAB_TEXT = f"""---
title: The shop
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: {{ shards: 2 }}
database: shop
---

## Add an item

```step
minutes: 5
points: 4
```

```check points=4 "An item"
db.items.countDocuments() == 1   // There is no item.
```

```shell solution
{SOLUTION}
```
"""

# The fields of the form for a lab's rules, which also assigns it.
PRACTICE = {"do": "save", "confirmed": 1, "mode": "lab", "hints": "on", "solutions": "open"}
HOMEWORK = PRACTICE | {"graded": "on"}

# Where a learner can type. Each is stored in its own way.
PLACES = ["lab", "copy", "sandbox"]
LIST_KEPT = "EJSON.stringify(db.kept.find().toArray().map((kept) => kept.item).sort())"
# How many inputs a working learner may be ahead. Otherwise one slow replay would make all later replays longer.
MAX_LEAD = 3
# A single command, which ends only at the step limit.
RUNAWAY = (
    "db.t.insertMany(Array.from({ length: 4000 }, (_, i) => ({ i })));"
    ' db.t.aggregate([{ $lookup: { from: "t", localField: "a", foreignField: "b", as: "m" } }, { $unwind: "$m" },'
    ' { $group: { _id: "$i", n: { $sum: 1 } } }])')


def write_lab(folder: Path) -> None:
    """Makes the sample lab available to a program that runs in `folder`."""
    file = folder / f"labs/{LAB}.md"
    file.parent.mkdir(parents=True)
    file.write_text(LAB_TEXT)


def zipped(lab: str, text: str = LAB_TEXT) -> bytes:
    """A zip file with one lab, for an instructor to upload."""
    with zipfile.ZipFile(content := io.BytesIO(), "w") as archive:
        archive.writestr(f"labs/{lab}.md", text)
    return content.getvalue()


class Learner(Visitor):
    """Types one input after the other. An input that gets no response is resent to the next server."""

    def __init__(self, name: str, place: str = "lab"):
        super().__init__(port=0)
        self.name, self.place = name, place
        self.path = "/sandbox" if place == "sandbox" else LAB_PATH
        self.is_ready = False
        self.joins = 0
        self.inputs = 0
        self.unanswered: str | None = None
        self.items: list[str] = []
        self.acknowledged = 0

    @property
    def version(self) -> int:
        """The field `n` of the page's forms."""
        return (self.inputs + 1) << 22 if self.place == "copy" else self.inputs

    def enter(self, server: Server) -> Self:
        """Joins if that has not happened yet, and repeats the input that an earlier server did not answer."""
        # The name of the session cookie ends with the port.
        self.cookies = {name.replace(f"-{self.port}", f"-{server.port}"): value for name, value in self.cookies.items()}
        self.port = server.port
        if not self.cookies:
            # The name may have been taken by a request that was not answered.
            name = f"{self.name}, {self.joins}" if self.joins else self.name
            self.joins += 1
            self.post("/name", {"name": name})
        if self.place == "copy" and not self.is_ready:
            self.press("copy")
        self.is_ready = True
        if self.unanswered:
            self.type(self.unanswered)
        return self

    def insert(self) -> Response:
        """The document has no `_id`, so an input that runs twice leaves two."""
        self.items.append(f"item {len(self.items)}")
        response = self.type(f'db.kept.insertOne({{ item: "{self.items[-1]}" }})')
        self.acknowledged += 1
        return response

    def assert_items_are_stored_once(self) -> None:
        assert json.loads(self.evaluate(LIST_KEPT)) == sorted(self.items), f"{self.name} has lost or duplicate items"

    def evaluate(self, line: str) -> str:
        self.type(line)
        return self.page(f"/output?n={self.inputs}")

    def type(self, line: str) -> Response:
        self.unanswered = line
        response = self.press("line", line=line)
        self.unanswered = None
        self.inputs += 1
        return response

    def press(self, action: str, status: int | None = 303, **fields: object) -> Response:
        return self.post(self.path, {"do": action, "n": self.version} | fields, status)

    def page(self, suffix: str = "") -> str:
        return self.get(self.path + suffix)

    def has_running_input(self) -> bool:
        return 'data-running=""' not in self.page()


def one_in_each_place() -> list[Learner]:
    return [Learner(f"Learner in the {place}", place) for place in PLACES]


@contextlib.contextmanager
def working(learners: list[Learner], pause: float = 0) -> Iterator[Callable[[int], None]]:
    """The learners insert items and load their pages until the end of the `with` statement. No request may fail.

    Yields a function that waits until each learner has inserted a given number of additional items.
    """
    has_ended = threading.Event()

    def work(learner: Learner) -> None:
        while not has_ended.wait(pause):
            if learner.acknowledged >= min(other.acknowledged for other in learners) + MAX_LEAD:
                has_ended.wait(0.005)
                continue
            learner.insert()
            learner.page()

    def wait_for_inputs(count: int) -> None:
        wanted = [(learner, learner.acknowledged + count) for learner in learners]

        def have_inserted() -> bool:
            for job in jobs:
                if job.done():
                    job.result()
            return all(learner.acknowledged >= total for learner, total in wanted)

        eventually(have_inserted, "the learners' inputs", interval=0.005)

    with concurrent.futures.ThreadPoolExecutor(len(learners)) as pool:
        jobs = [pool.submit(work, learner) for learner in learners]
        try:
            yield wait_for_inputs
        finally:
            has_ended.set()
    for job in jobs:
        job.result()
    for learner in learners:
        learner.assert_items_are_stored_once()
