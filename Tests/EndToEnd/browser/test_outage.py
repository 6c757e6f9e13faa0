"""A server whose database becomes unreachable."""


import pytest
from support.accessibility import findings
from support.first_lab import PATH
from support.postgres import Postgres
from support.waiting import eventually

from .samples import SHARED, serve

COMMAND = "db.items.insertOne({ name: 'typed' })"


@pytest.mark.slow
def test_database_down(browser, program):
    """A learner can keep what they typed while the database is down."""
    with Postgres(fsync="off") as database, serve(program, *SHARED, "--store", database.new_database()) as site:
        learner = browser.person(site.address, "Learner 07")
        learner.open(PATH)
        database.stop()
        learner.type(COMMAND)
        assert "cannot reach its database" in learner.status, f"The page says: {learner.status}"
        assert learner.field("Command").input_value() == COMMAND, "The command is gone."
        window = learner.second_window()
        window.open(PATH)
        found = findings(window)
        assert "Temporarily unavailable" in window.text and not found, "\n".join([window.text, *found])

        def try_again() -> bool:
            window.page.get_by_role("link", name="Try again").click()
            window.wait()
            return window.field("Command").count() > 0

        database.start()
        eventually(try_again, "the lab's page", interval=0.1)
        learner.press("Run")
        learner.type("db.items.countDocuments()")
        assert learner.answers[-1].endswith("1"), f"The command did not run exactly once: {learner.answers}"
