"""Prepares the class of a new server for tests that are not about its setup: anybody can join, and it has all labs.

That is how an upgrade leaves a class of an earlier release. No page can set it up, so this writes to the store.
"""

import contextlib
import sqlite3
from collections.abc import Mapping
from pathlib import Path

from .paths import DOCUMENTS
from .postgres import query
from .waiting import TIMEOUT


def open_class(folder: Path, arguments: list[object], environment: Mapping[str, str], since: int) -> None:
    """Does nothing to a class from before `since`. The other parameters are those of the server's process."""
    options = {str(name): str(value) for name, value in zip(arguments, arguments[1:])}
    is_new = f"class.id = 1 AND class.created >= {since}"
    labs = " UNION ".join(f"SELECT '{lab}' AS lab" for lab in lab_ids(folder / options.get("--labs", "labs")))
    script = f"""
        BEGIN;
        UPDATE class SET admission = 'open', schedule_revision = 'all labs' WHERE {is_new};
        INSERT INTO assignment (class, lab, follows_platform, is_implicit)
            SELECT id, lab, TRUE, TRUE FROM class, ({labs}) AS labs WHERE {is_new} ON CONFLICT DO NOTHING;
        INSERT INTO class_attempt (class, attempt, origin)
            SELECT class.id, attempt.id, 'regular'
            FROM class JOIN member ON member.class = class.id JOIN learner USING (person)
                JOIN attempt ON attempt.learner = learner.id
            WHERE {is_new} AND attempt.lab IN ({labs}) ON CONFLICT DO NOTHING;
        COMMIT;
        """
    store = options.get("--store", environment.get("SHARDLAB_STORE", ""))
    if store.startswith("env:"):
        store = environment[store.removeprefix("env:")]
    if store.startswith("postgres"):
        # The URL's first host may be a standby.
        query(store, script, {**environment, "PGTARGETSESSIONATTRS": "read-write"})
        return
    default = Path(environment.get("XDG_DATA_HOME", folder / ".local/share")) / "shardlab"
    file = folder / options.get("--data-dir", default) / "progress.sqlite"
    with contextlib.closing(sqlite3.connect(file, timeout=TIMEOUT)) as database:
        database.executescript(script)


def lab_ids(own_folder: Path) -> list[str]:
    """The bundled labs and those in the folder, without puzzles."""
    files = {f"{file.parent.name}/{file.stem}": file for file in DOCUMENTS + sorted(own_folder.glob("*/*.md"))}
    return [
        lab for lab, file in files.items()
        if not lab.startswith("courses/") and not lab.endswith((".test", "/enhancements"))
        and b"\nkind: puzzle" not in file.read_bytes()]
