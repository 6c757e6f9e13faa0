"""Inputs that alternate between two servers leave the same journal as on one server with SQLite."""

import contextlib
import itertools
import json
import sqlite3

from .deployment import Deployment, Node
from .people import Person

LINES = [
    "db.kept.insertOne({ at: new Date(), chance: Math.random() })", "db.kept.find()", 'wait("3s")', "sh.status()",
    "total = db.kept.countDocuments() + 1", "db.kept.updateMany({}, { $inc: { seen: 1 } })", "notDefined",
]
JOURNAL = "SELECT json FROM line ORDER BY attempt, n"
CLASSES_AND_ADMINISTRATORS = "SELECT (SELECT count(*) FROM class), count(*) FROM learner WHERE administrator"


def test_journal_equals_that_of_a_single_server(program, postgres, rng, sample):
    lines = LINES + rng.choices(LINES, k=sample(20, 200))
    data = program.folder / "single"
    with Deployment(program, postgres) as deployment:
        assert deployment.query(CLASSES_AND_ADMINISTRATORS) == ["1|1"], "both servers have set up the empty database"
        learner = Person(deployment, "Learner 01").join()
        # The copy has the same class and person, and therefore the same seed.
        program.output("store", "copy", deployment.store, data)
        with Node(deployment, "single-server", ["--data-dir", data]) as single:
            twin = learner.second_window(single.port)
            requests = []
            for line in lines:
                requests.append(learner.type(line).headers["X-Request-Id"])
                twin.type(line)
            for number in range(len(lines) - len(LINES), len(lines)):
                output = f"/output?n={number + 1}"
                assert learner.page(output) == learner.page(output) == twin.page(output), lines[number]

        answered = {event.get("request"): node.name for node in deployment.nodes for event in node.events()}
        servers = [answered[request] for request in requests]
        assert all(a != b for a, b in itertools.pairwise(servers)), f"the requests do not alternate: {servers}"
        with contextlib.closing(sqlite3.connect(data / "progress.sqlite")) as database:
            journal = [without_clock(line) for (line,) in database.execute(JOURNAL)]
        assert len(journal) == len(lines)
        assert [without_clock(line) for line in deployment.query(JOURNAL)] == journal
        assert f'name="n" value="{len(lines)}"' in learner.page()


def without_clock(line):
    return json.loads(line) | {"clock": None}
