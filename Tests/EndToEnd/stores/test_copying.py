"""`store copy` copies everything or nothing, and does not change its source."""

import concurrent.futures
import contextlib
import json
import os
import re
import shutil
import sqlite3
import subprocess
import threading

import pytest
from support.learners import LAB, Learner
from support.memory import run_capped
from support.paths import RELEASED
from support.visitor import Visitor
from support.waiting import TIMEOUT, eventually

from .commands import tables

# A personal link in the data folder from version 0.2.0.
LINK = "/me/4EJUH39k-VcJBo7gn93p4g"


def database_in(folder):
    return contextlib.closing(sqlite3.connect(folder / "progress.sqlite", isolation_level=None))


def verdicts(program, store):
    return [verdict | {"file": ""} for verdict in json.loads(program.run("verify", store, "--json").stdout)]


@pytest.mark.slow
@pytest.mark.parametrize("version", ["0.1.0", "0.2.0"])
def test_copies_of_released_folders_have_the_same_verdicts(program, url, version):
    original, file, back = RELEASED / version / "progress.sqlite", program.folder / "data/progress.sqlite", "backups/1"
    file.parent.mkdir()
    shutil.copy(original, file)
    there = program.json("store", "copy", "data", url)
    assert file.read_bytes() == original.read_bytes()
    assert program.json("store", "copy", "env:DB", back, env={"DB": url})["tables"] == there["tables"]
    assert os.listdir(program.folder / back) == ["progress.sqlite"]
    modes = [(program.folder / path).stat().st_mode & 0o777 for path in (back, f"{back}/progress.sqlite")]
    assert modes == [0o700, 0o600]

    assert (expected := verdicts(program, "data"))
    progress = program.json("progress", "--data-dir", "data")
    for option, store in (("--store", url), ("--data-dir", back)):
        assert verdicts(program, store) == expected
        assert program.json("progress", option, store) == progress
        if version == "0.2.0":
            with program.server(option, store) as server:
                assert "Zoë Müller" in Visitor(server.port).sign_in(LINK).get("/")


@pytest.mark.parametrize("option", ["--data-dir", "--store"])
def test_copy_is_a_snapshot_while_a_learner_types(program, url, option):
    store, has_ended = url if option == "--store" else "data", threading.Event()

    def work():
        while not has_ended.is_set() and learner.inputs < 5000:
            learner.type("1 + 1")

    with program.server(option, store) as server, concurrent.futures.ThreadPoolExecutor(1) as pool:
        learner = Learner("Ada").enter(server)
        working = pool.submit(work)
        try:
            for copy in ("first", "second"):
                before = learner.inputs
                eventually(lambda before=before: learner.inputs > before or working.done(), "an input")
                acknowledged = learner.inputs
                program.output("store", "copy", store, copy)
                with database_in(program.folder / copy) as database:
                    [lines] = database.execute("SELECT COUNT(*) FROM line").fetchone()
                assert lines >= acknowledged
                # The status is stored with each line, in another table.
                [attempt] = program.json("progress", "--data-dir", copy)
                assert attempt["inputs"] == lines
        finally:
            has_ended.set()
        working.result()


def test_refusals_change_nothing(program, postgres, url):
    program.solve("Ada", "--data-dir", "data")
    program.solve("Bo", "--store", url)
    program.solve("Cy", "--data-dir", "other")
    (program.folder / "alias").symlink_to("data")
    empty = postgres.new_database()
    for source, destination, message in (
        ("data", url, "is not empty"), (url, "data", "already exists"), ("data", "other", "already exists"),
        ("data", "alias", "the same store"), (url, url, "the same store"),
        (url, url + "?sslmode=disable", "is not empty"), ("missing", empty, "has no progress file"),
        (empty, "new", "has no ShardLab tables"), ("data", f"labs/{LAB}.md", "Cannot create the folder"),
        ("env:UNSET", "new", "UNSET is not set"), ("data", "", "must be a folder"),
    ):
        assert message in program.refusal("store", "copy", source, destination)
    stores = (["--data-dir", "data"], ["--store", url], ["--data-dir", "other"])
    assert [program.learners(*store) for store in stores] == [["Ada"], ["Bo"], ["Cy"]]
    assert tables(postgres, empty) == []
    assert not (program.folder / "new").exists()


def test_failed_copy_leaves_nothing(program, postgres, url):
    program.solve("Ada", "--data-dir", "data")
    program.output("store", "copy", "data", url)
    # A trigger drops one row, which the copy only detects after it has filled the other tables.
    postgres.query(url, """
        DELETE FROM learner; DELETE FROM logic; DELETE FROM setting;
        CREATE FUNCTION drop_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
        CREATE TRIGGER lossy BEFORE INSERT ON line FOR EACH ROW WHEN (NEW.n = 2) EXECUTE FUNCTION drop_row()""")
    assert "line has 2 rows, but its copy has 1" in program.refusal("store", "copy", "data", url)
    assert program.learners("--store", url) == []


def test_killed_copy_can_be_repeated(program, start, postgres, url):
    program.solve("Ada", "--store", url)
    # The copy waits for this table, after it has written others.
    psql = [postgres.programs / "psql", "--no-psqlrc", "-qAt", url]
    with subprocess.Popen(psql, env=postgres.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as lock:
        os.write(lock.stdin.fileno(), b"BEGIN; LOCK TABLE line; SELECT 1;\n")
        lock.stdout.readline()
        process = start("store", "copy", url, "backup")
        eventually(lambda: postgres.query(url, "SELECT 1 FROM pg_locks WHERE NOT granted"), "the copy to block")
        process.kill()
        process.wait(TIMEOUT)
    assert "has no progress file" in program.refusal("store", "copy", "backup", "other")
    program.output("store", "copy", url, "backup")
    assert os.listdir(program.folder / "backup") == ["progress.sqlite"]


@pytest.mark.slow
def test_large_rows_need_little_memory(program, url):
    program.solve("Ada", "--data-dir", "data")
    with database_in(program.folder / "data") as database:
        database.execute(
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 160) "
            "INSERT INTO lab_file SELECT i, randomblob(1 << 20) FROM n")
    for source, destination in (("data", url), (url, "back")):
        assert run_capped(program, "store", "copy", source, destination).peak_mib < 130
    with database_in(program.folder / "back") as database:
        database.execute("ATTACH ? AS original", [str(program.folder / "data/progress.sqlite")])
        same = "SELECT COUNT(*) FROM lab_file JOIN original.lab_file USING (hash, content)"
        assert database.execute(same).fetchone() == (160,)


def test_backup_has_the_installed_packs_with_their_editions(program, url):
    def packs(folder):
        root = program.folder / folder / "packs"
        return {file.relative_to(root): file.read_bytes() for file in root.rglob("*") if file.is_file()}

    program.solve("Ada", "--data-dir", "data")
    lab = program.folder / f"labs/{LAB}.md"
    for _ in range(2):
        program.output("pack", "--name", "mine")
        program.output("add", "mine.labs", "--data-dir", "data")
        lab.write_text(lab.read_text() + "\nMore text.\n")
    shutil.rmtree(program.folder / "labs")
    assert re.fullmatch(
        r"Copied 1 person, 0 classes and 1 attempt \(\d+ rows\) from data to backup\.\nCopied the pack mine\.\n",
        program.output("store", "copy", "data/progress.sqlite", "backup"))
    program.output("verify", "backup", "--data-dir", "backup")
    program.output("store", "copy", "backup", url, "--data-dir", "machine")
    program.output("store", "copy", url, "second", "--data-dir", "machine")
    (program.folder / "data/progress.sqlite").unlink()
    assert "pack" not in program.output("store", "copy", "second", "data")
    assert packs("data") == packs("backup") == packs("second")
