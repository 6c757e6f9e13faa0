"""A server whose database becomes unreachable."""

import sys
from pathlib import Path

from abilities import World, ability, expect
from accessibility import findings

sys.path.append(str(Path(__file__).resolve().parent.parent / "Postgres"))
from postgres import Postgres  # noqa: E402

LAB = "/labs/scale-out/overview"
COMMAND = "db.items.insertOne({ name: 'typed' })"


@ability("keep what they typed while the database is down")
def database_down(world: World):
    with Postgres(fsync="off") as postgres, world.site("--host", "127.0.0.1", "--store", postgres.new_database()) as site:
        learner = world.person(site, "Learner 07")
        learner.open(LAB)
        postgres.stop()
        learner.type(COMMAND)
        expect("cannot reach its database" in learner.status, f"The page says: {learner.status}")
        expect(learner.field("Command").input_value() == COMMAND, "The command is gone.")
        window = learner.second_window()
        window.open(LAB)
        found = findings(window)
        expect("Temporarily unavailable" in window.text and not found, "\n".join([window.text, *found]))

        postgres.start()
        for _ in range(100):
            window.page.get_by_role("link", name="Try again").click()
            window.wait()
            if window.field("Command").count():
                break
            window.page.wait_for_timeout(100)
        learner.press("Run")
        learner.type("db.items.countDocuments()")
        expect(learner.answers[-1].endswith("1"), f"The command has not run once: {learner.answers}")
