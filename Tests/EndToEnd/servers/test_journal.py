"""Inputs that alternate between two servers leave the same journal as on one server with SQLite."""

import contextlib
import itertools
import json
import random
import re
import sqlite3
import subprocess

from cluster import Cluster, Node
from hosted import expect
from people import Person
from postgres import Postgres
from program import Program

LINES = [
    "db.kept.insertOne({ at: new Date(), chance: Math.random() })", "db.kept.find()", 'wait("3s")', "sh.status()",
    "total = db.kept.countDocuments() + 1", "db.kept.updateMany({}, { $inc: { seen: 1 } })", "notDefined",
]
QUERY = "SELECT json FROM line ORDER BY attempt, n"


def prove(program: Program, postgres: Postgres, generator: random.Random) -> str:
    lines = LINES + generator.choices(LINES, k=200 if program.is_thorough else 20)
    data = program.folder / "single"
    with Cluster(program, postgres) as cluster:
        counts = cluster.query("SELECT (SELECT count(*) FROM class), count(*) FROM learner WHERE administrator")
        expect(counts == ["1|1"], f"two servers that start at once create these classes and administrators: {counts}")
        learner = Person(cluster, "Learner 01").join()
        # The copy has the same class and person, and so the same seed.
        subprocess.run([program.path, "store", "copy", cluster.store, data], check=True, stdout=subprocess.DEVNULL)
        single = Node(cluster, "single-server", ["--data-dir", data])
        cluster.others.append(single)
        twin = learner.second_window()
        twin.port = single.start().wait_until_ready().port

        requests = []
        for line in lines:
            for person in (learner, twin):
                person.type(line)
            requests.append(learner.headers["X-Request-Id"])
        for number in range(len(lines) - len(LINES), len(lines)):
            outputs = [person.get(f"/output?n={number + 1}") for person in (learner, learner, twin)]
            expect(len(set(outputs)) == 1, f"{lines[number]} prints {outputs}")

        answered = {event.get("request"): node.name for node in cluster.nodes for event in node.events()}
        servers = [answered[request] for request in requests]
        expect(all(a != b for a, b in itertools.pairwise(servers)), f"the requests do not alternate: {servers}")
        with contextlib.closing(sqlite3.connect(data / "progress.sqlite")) as database:
            expected = [without_clock(line) for (line,) in database.execute(QUERY)]
        found = [without_clock(line) for line in cluster.query(QUERY)]
        expect(len(found) == len(expected) == len(lines), f"the journals have {len(found)} and {len(expected)} lines")
        for line, wanted in zip(found, expected):
            expect(line == wanted, f"the journal has {line} instead of {wanted}")
        expect(re.search(rf'name="n" value="{len(lines)}"', learner.get()), "the page shows another version")
    return f"{len(lines)} inputs"


def without_clock(line: str) -> dict:
    return json.loads(line) | {"clock": None}
