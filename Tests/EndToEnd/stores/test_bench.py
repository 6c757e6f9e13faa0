"""bench serve --store leaves the database and the machine as it found them."""

import signal
import time

from case import LIMIT_SECONDS, PASSWORD, StoreCase

SCHEMAS = "SELECT nspname FROM pg_namespace WHERE nspname LIKE 'shardlab_bench_%'"


class BenchTests(StoreCase):
    def setUp(self):
        super().setUp()
        self.temporary = self.folder / "tmp"
        self.temporary.mkdir()
        self.environment |= {"TMPDIR": str(self.temporary), "SHARDLAB_STORE": self.url}

    def assert_nothing_is_left(self):
        self.assertEqual(self.postgres.query(self.url, SCHEMAS), [])
        self.assertEqual(list(self.temporary.glob("shardlab-bench-*")), [])

    def test_existing_data_stays_as_it_is(self):
        self.solve("Ann")
        before = self.call("learners", "export", "Ann").stdout
        parts = ["--part", "moving", "--part", "campus", "--part", "database"]
        url = self.url + "?options=-csearch_path%3Dpublic"
        results = {each["name"]: each for each in self.json("bench", "serve", "--store", url, *parts, "--divisor", "50")}
        self.assertEqual((self.names(), self.call("learners", "export", "Ann").stdout), (["Ann"], before))
        self.assertEqual(self.postgres.query(self.url, "SELECT COUNT(*) FROM class"), ["0"])
        self.assert_nothing_is_left()
        self.assertLessEqual({"sqlite-campus", "postgres-campus", "postgres-server-cpu"}, set(results))
        moved = results["move-replayed"]
        self.assertEqual((moved["value"], moved["wanted"]), (3, 3))
        self.assertGreater(moved["peers"][0]["value"], 3)

    def test_an_interruption_drops_the_schema(self):
        bench = self.start("bench", "serve", "--store", "env:SHARDLAB_STORE", "--part", "database")
        deadline = time.monotonic() + LIMIT_SECONDS
        while not self.postgres.query(self.url, "SELECT 1 FROM pg_tables WHERE tablename = 'line'"):
            self.assertTrue(bench.poll() is None and time.monotonic() < deadline)
            time.sleep(0.1)
        bench.send_signal(signal.SIGTERM)
        # The server shares this standard error, so it has ended too when this returns.
        output, error = bench.communicate(timeout=LIMIT_SECONDS)
        self.assertNotIn(PASSWORD, output + error)
        self.assertEqual(bench.returncode, 128 + signal.SIGTERM, error)
        self.assert_nothing_is_left()

    def test_refusals(self):
        self.assertIn("requires --store", self.refusal("bench", "serve", "--part", "stores"))
        self.assertIn("only be used with serve", self.refusal("bench", "kernel", "--store", self.url))
        self.assertIn("absent", self.refusal("bench", "serve", "--store", self.postgres.url("absent")))
