"""Records a class that came through LTI with a released shardlab, and restores it for a test.

    cd Tests/EndToEnd && python -m lti.released PATH/shardlab

It writes the store and the platform's ids into Tests/Support/Released/VERSION/lti. The store contains the signing key
that the server generated for this recording.
"""

import json
import shutil
import sqlite3
import sys
import tempfile
from contextlib import closing
from pathlib import Path
from typing import Any

from support.paths import RELEASED
from support.program import Program

from .lms import Moodle, names
from .lms.courses import Course, User
from .people import Class
from .servers import LAB, ShardLab
from .world import World

ISSUER = "https://moodle.example.org"
# How many of the lab's four steps each learner solves.
STEPS = {"Learner 01": 4, "Learner 02": 2, "Learner 03": 0}


def record(program: Program) -> None:
    folder = RELEASED / program.output("--version").strip() / "lti"
    folder.mkdir(parents=True)
    with ShardLab(program) as server:
        world = World(server, program)
        with world.stack:
            lesson = Class(world, Moodle(ISSUER))
            for name, steps in STEPS.items():
                learner = lesson.learner(name)
                if steps:
                    learner.solve_steps(steps)
                    lesson.wait_for_grade(learner, 25 * steps)
            lesson.instructor.wait_until_idle()
            facts = {
                "address": lesson.platform.site.address,
                "client": lesson.platform.client_id,
                "deployment": lesson.course.deployment,
                "course": lesson.course.id,
                "link": lesson.link.id,
                "column": lesson.column.id,
                "users": {user.name: user.id for user in lesson.course.roles},
                "grades": lesson.instructor.get(f"{lesson.instructor.path}/grades.csv?form=plain").source,
                "keys": json.loads(lesson.instructor.get("/lti/jwks").source),
            }
            server.stop()
            # The store must be copied before the platform is unregistered.
            shutil.copy(program.folder / "data/progress.sqlite", folder)
    (folder / "platform.json").write_text(json.dumps(facts, indent=2) + "\n")


def restore(world: World, folder: Path) -> tuple[Moodle, Course, dict[str, Any]]:
    """Starts the recorded platform, and a server on a copy of the recorded store."""
    facts = json.loads((folder / "platform.json").read_text())
    platform = world.start(Moodle(ISSUER))
    platform.client_id, platform.deployments = facts["client"], [facts["deployment"]]
    course = platform.courses[facts["course"]] = Course("Databases", facts["deployment"], facts["course"])
    link = course.add_link(LAB)
    link.id = link.line_item.link_id = facts["link"]
    link.line_item.id = facts["column"]
    for name, user in facts["users"].items():
        course.enrol(User(name, id=user), names.LEARNER if name in STEPS else names.INSTRUCTOR)

    data = world.program.folder / "data"
    data.mkdir()
    replace_address(shutil.copy(folder / "progress.sqlite", data), facts["address"], platform.site.address)
    platform.install(world.own_server().url)
    return platform, course, facts


def replace_address(store: str, old: str, new: str) -> None:
    """The platform listens on a different port each time."""
    with closing(sqlite3.connect(store)) as db, db:
        query = "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'"
        for table, column in db.execute(query).fetchall():
            update = f'UPDATE "{table}" SET "{column}" = replace("{column}", ?1, ?2) WHERE instr("{column}", ?1)'
            db.execute(update, (old, new))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as home:
        record(Program(Path(sys.argv[1]).absolute(), Path(home)))
