"""store copy copies everything or nothing, and does not change its source."""

import concurrent.futures
import contextlib
import os
import shutil
import sqlite3
import subprocess
import threading

from case import ROOT, StoreCase
from serving import Server, wait_until

RELEASED = ROOT / "Tests/CommandLineTests/Released"
# A personal link in the data folder from version 0.2.0.
LINK = "/me/4EJUH39k-VcJBo7gn93p4g"


class Copying(StoreCase):
    def sqlite(self, folder: str) -> sqlite3.Connection:
        connection = sqlite3.connect(self.folder / folder / "progress.sqlite", isolation_level=None)
        return self.enterContext(contextlib.closing(connection))

    def add_files(self, count: int):
        """Files of 1 MiB in a new data folder."""
        self.solve("Ada", "--data-dir", "data")
        self.sqlite("data").execute(
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) "
            "INSERT INTO lab_file SELECT i, randomblob(1 << 20) FROM n", [count])

    def verdicts(self, store: str) -> list[dict]:
        return [verdict | {"file": ""} for verdict in self.json("verify", store, status=None)]

    def test_released_folders_verify_alike_and_their_links_work(self):
        for version in ("0.1.0", "0.2.0"):
            (self.folder / version).mkdir()
            file = self.folder / version / "progress.sqlite"
            shutil.copy(RELEASED / version / "progress.sqlite", file)
            url, back = self.postgres.new_database(), f"backups/{version}"
            there = self.json("store", "copy", version, url)
            self.assertEqual(file.read_bytes(), (RELEASED / version / "progress.sqlite").read_bytes())
            self.assertEqual(self.json("store", "copy", "env:DB", back, env={"DB": url})["tables"], there["tables"])
            self.assertEqual(os.listdir(self.folder / back), ["progress.sqlite"])
            modes = [(self.folder / path).stat().st_mode & 0o777 for path in (back, f"{back}/progress.sqlite")]
            self.assertEqual(modes, [0o700, 0o600])
            self.assertTrue(expected := self.verdicts(version))
            progress = self.json("progress", "--data-dir", version)
            for option, store in (("--store", url), ("--data-dir", back)):
                self.assertEqual(self.verdicts(store), expected)
                self.assertEqual(self.json("progress", option, store), progress)
                if version == "0.2.0":
                    self.assertIn("Zoë Müller", Server(self, option, store).sign_in(LINK).get("/"))

    def test_copy_is_a_snapshot_while_a_learner_types(self):
        for option, store, name in (("--data-dir", "data", "sqlite"), ("--store", self.url, "postgres")):
            learner, has_ended = Server(self, option, store).join("Ada"), threading.Event()

            def work():
                while not has_ended.is_set() and learner.inputs < 5000:
                    learner.press("sample/item", "line", line="1 + 1")

            with concurrent.futures.ThreadPoolExecutor() as pool:
                working = pool.submit(work)
                try:
                    for copy in (f"{name}-1", f"{name}-2"):
                        before = learner.inputs
                        wait_until(lambda: learner.inputs > before or working.done(), "an input")
                        acknowledged = learner.inputs
                        self.call("store", "copy", store, copy)
                        [lines] = self.sqlite(copy).execute("SELECT COUNT(*) FROM line").fetchone()
                        self.assertGreaterEqual(lines, acknowledged)
                        # The status is stored with each line, in another table.
                        [attempt] = self.json("progress", "--data-dir", copy)
                        self.assertEqual(attempt["inputs"], lines)
                finally:
                    has_ended.set()
                working.result()

    def test_refusals_change_nothing(self):
        self.solve("Ada", "--data-dir", "data")
        self.solve("Bo", "--store", self.url)
        self.solve("Cy", "--data-dir", "other")
        (self.folder / "alias").symlink_to("data")
        empty = self.postgres.new_database()
        for source, destination, message in (
            ("data", self.url, "is not empty"), (self.url, "data", "already exists"), ("data", "other", "already exists"),
            ("data", "alias", "the same store"), (self.url, self.url, "the same store"),
            (self.url, self.url + "?sslmode=disable", "is not empty"), ("missing", empty, "has no progress file"),
            (empty, "new", "has no ShardLab tables"), ("data", "labs/sample/item.md", "Cannot create the folder"),
            ("env:UNSET", "new", "UNSET is not set"), ("data", "", "must be a folder"),
        ):
            self.assertIn(message, self.refusal("store", "copy", source, destination))
        stores = (["--data-dir", "data"], ["--store", self.url], ["--data-dir", "other"])
        self.assertEqual([self.names(*store) for store in stores], [["Ada"], ["Bo"], ["Cy"]])
        self.assertEqual(self.tables(empty), [])
        self.assertFalse((self.folder / "new").exists())

    def test_failed_copy_leaves_nothing(self):
        self.solve("Ada", "--data-dir", "data")
        self.call("store", "copy", "data", self.url)
        # A trigger drops one row, which the copy only detects after it has filled the other tables.
        self.postgres.query(self.url, """
            DELETE FROM learner; DELETE FROM logic; DELETE FROM setting;
            CREATE FUNCTION drop_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
            CREATE TRIGGER lossy BEFORE INSERT ON line FOR EACH ROW WHEN (NEW.n = 2) EXECUTE FUNCTION drop_row()""")
        self.assertIn("line has 2 rows, but its copy has 1", self.refusal("store", "copy", "data", self.url))
        self.assertEqual(self.names("--store", self.url), [])

    def test_killed_copy_can_be_repeated(self):
        self.solve("Ada", "--store", self.url)
        # The copy waits for this table, after it has written others.
        psql = [self.postgres.client("psql"), "--no-psqlrc", "-qAt", self.url]
        with subprocess.Popen(psql, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as lock:
            print("BEGIN; LOCK TABLE line; SELECT 1;", file=lock.stdin, flush=True)
            lock.stdout.readline()
            process = self.start("store", "copy", self.url, "backup")
            waiting = "SELECT 1 FROM pg_locks WHERE NOT granted"
            wait_until(lambda: self.postgres.query(self.url, waiting), "the copy to reach the lock")
            process.kill()
            process.wait()
        self.assertIn("has no progress file", self.refusal("store", "copy", "backup", "other"))
        self.call("store", "copy", self.url, "backup")
        self.assertEqual(os.listdir(self.folder / "backup"), ["progress.sqlite"])

    def test_large_rows_need_little_memory(self):
        self.add_files(160)
        for source, destination in (("data", self.url), (self.url, "back")):
            process = self.start("store", "copy", source, destination)
            _, status, usage = os.wait4(process.pid, 0)
            self.assertEqual(status, 0, process.stderr.read())
            self.assertLess(usage.ru_maxrss >> 10, 130, "MiB")
        copy = self.sqlite("back")
        copy.execute("ATTACH ? AS original", [str(self.folder / "data/progress.sqlite")])
        same = "SELECT COUNT(*) FROM lab_file JOIN original.lab_file USING (hash, content)"
        self.assertEqual(copy.execute(same).fetchone(), (160,))

    def test_installed_packs_are_named(self):
        self.solve("Ada", "--data-dir", "data")
        self.call("pack", "--name", "mine")
        self.call("add", "mine.labs", "--data-dir", "data")
        result = self.call("store", "copy", "data/progress.sqlite", "backup")
        self.assertRegex(result.stdout, r"^Copied 1 person, 0 classes and 1 attempt \(\d+ rows\) from data to backup\.\n$")
        self.assertIn("were not copied: mine.", result.stderr)
