"""A lab with a written question, and an exam on it."""

import contextlib
import csv
import io
import sqlite3
import time

from . import exam
from .server import Server
from .visitor import Visitor
from .waiting import TIMEOUT

PATH = "/labs/shop/first"
MODEL = "An unsharded collection stays on the primary shard of its database."
SOLUTION = "db.items.insertOne({})"
LAB = f"""---
title: The shop
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: {{ shards: 2 }}
---

## Fill it

```step
minutes: 4
points: 4
```

```quiz points=3
ask: Why will the second shard stay empty?
model: {MODEL}
```

Insert one item.

```check "An item"
db.items.countDocuments() == 1   // There must be exactly one item.
```

```shell solution
{SOLUTION}
```

## Close it

```step
minutes: 1
```

The shop is closed.
"""


class Exam(exam.Exam):
    """Makes the lab an exam on a server that stores its data in the folder `data`."""

    def __init__(self, server: Server, *other_labs: str, **fields: object):
        super().__init__(Visitor(server.port).sign_in(server.instructor_link), "shop/first", *other_labs, **fields)
        self.server = server

    def sql(self, statement: str, *arguments: object) -> list[tuple]:
        file = self.server.program.folder / "data/progress.sqlite"
        with contextlib.closing(sqlite3.connect(file, timeout=TIMEOUT)) as db, db:
            return db.execute(statement, arguments).fetchall()

    def end_in(self, seconds: int) -> int:
        """Moves everybody's start back, because no form sets a limit in seconds. Returns the exam's last second."""
        end = int(time.time()) + seconds
        self.sql("UPDATE exam_start SET started = ?", end - 60 * self.MINUTES)
        self.sql("UPDATE class SET schedule_revision = ?", f"ends {end}")
        # The server forgets what it has cached about accounts when somebody joins.
        Visitor(self.server.port).post("/name", {"name": f"Latecomer {end}"})
        return end

    def add_minutes(self, name: str, minutes: int) -> None:
        [(person,)] = self.sql("SELECT person FROM learner WHERE name = ?", name)
        fields = {"do": "minutes", "minutes": minutes, "confirmed": 1}
        self.instructor.post(f"/classes/1/people/{person}/grades/{self.id}", fields)

    def answers(self) -> dict[str, str]:
        """The instructor's download, by learner."""
        text = self.instructor.get("/classes/1/answers/shop/first").removeprefix("\ufeff")
        return {row["learner"]: row["answer"] for row in csv.DictReader(io.StringIO(text))}
