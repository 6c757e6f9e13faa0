"""A step that was begun before an upgrade is finished as it was begun."""

import shutil
import sqlite3
from contextlib import closing

from support.paths import RELEASED
from support.server import Server

from .test_classes import send, signed_in

FOLDER, LEARNER, LAB = RELEASED / "0.8.0", "Uma Patel", "platform/stress-test"


def test_an_untested_alert_earns_its_points(program):
    """Input 20 adds an alert without the severity that later editions require."""
    (program.folder / "data").mkdir()
    with closing(sqlite3.connect(shutil.copy(FOLDER / "progress.sqlite", program.folder / "data"))) as db, db:
        [attempt] = db.execute("SELECT id FROM attempt WHERE learner = ? AND lab = ?", (LEARNER, LAB))
        db.execute("DELETE FROM line WHERE attempt = ? AND n > 20", attempt)
        db.execute("UPDATE attempt SET status = NULL WHERE id = ?", attempt)
    # Each server decides again which edition the attempt uses.
    for lines in ["6 * 7"], ["badNight()", ":answer 2 3", ":check"]:
        with Server(program, "serve", "--host", "127.0.0.1", "--workers", 1, "--data-dir", "data") as server:
            for line in lines:
                send(signed_in(server, FOLDER, LEARNER), f"/labs/{LAB}", line)
    rows = program.json("progress", "--data-dir", "data")
    assert [(row["passed"], row["points"]) for row in rows if (row["learner"], row["lab"]) == (LEARNER, LAB)] == [(4, 31)]
