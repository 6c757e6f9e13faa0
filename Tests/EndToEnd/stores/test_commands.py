"""Every command works on a store in PostgreSQL, and it is always clear which store is used."""

import io
import json
import re
import shlex
import zipfile

from case import LAB, SOLUTION, StoreCase, without_password
from postgres import PASSWORD
from serving import Server, wait_until


class Commands(StoreCase):
    def test_work_at_a_terminal_needs_no_data_folder(self):
        store = ["--store", self.url]
        for name in ("Ada", "Bo", "Cy"):
            self.solve(name, *store)
        self.call("learners", "rename", "Ada", "Ada L.", *store)
        self.call("learners", "merge", "Cy", "Bo", *store)
        self.assertEqual(len(json.loads(self.call("learners", "export", "Bo", *store).stdout)["attempts"]), 2)
        self.call("learners", "forget", "Bo", *store)
        self.assertEqual([row["points"] for row in self.json("progress", *store)], [4])

        self.call("submit", "--all", "-o", "handed-in", *store)
        self.call("report", "sample/item", "--learner", "Ada L.", "-o", "evidence", "--json", *store)
        self.call("export", "sample/item", "--learner", "Ada L.", *store)
        variable = {"SHARDLAB_STORE": self.url}
        for words, env in (([self.url], {}), (store, {}), (["env:DB"], {"DB": self.url}), ([], variable)):
            [verdict] = self.json("verify", *words, env=env)
            self.assertEqual((verdict["file"], verdict["result"]["points"]), (without_password(self.url), 4))
        self.assertEqual([verdict["file"][:9] for verdict in self.json("verify", "handed-in", env=variable)], ["handed-in"])
        self.assertIn("Ada L.", self.call("class", *store).stdout)

        self.assertFalse(self.default_folder.exists())
        for file in filter(lambda path: path.is_file(), self.folder.rglob("*")):
            self.assertNotIn(PASSWORD.encode(), file.read_bytes(), file)

    def test_server_checks_and_grades_an_uploaded_pack(self):
        server = Server(self, "--store", self.url)
        self.assertIn(f"Work is stored in {without_password(self.url)}\n", server.greeting)
        instructor = server.sign_in(self.call("learners", "link", "--instructor", "--store", self.url).stdout)
        with zipfile.ZipFile(pack := io.BytesIO(), "w") as archive:
            archive.writestr("labs/uploaded/item.md", LAB)
        page = instructor.upload("/classes/1/packs", "pack", "uploaded.zip", pack.getvalue())
        wait_until(lambda: not instructor.get(page.partition("?")[0] + "/progress"), "the check of the pack")

        learner = server.join("Ada")
        learner.press("uploaded/item", "line", line=SOLUTION)
        learner.press("uploaded/item", "check")
        self.assertGreater(len(lines := server.command_lines()), 1)
        self.assertNotIn(PASSWORD, "".join(lines) + server.greeting)

        self.assertEqual([verdict["result"]["points"] for verdict in self.json("verify", self.url)], [4])
        self.call("submit", "uploaded/item", "--learner", "Ada", "-o", "a.submission", "--store", self.url)
        self.call("verify", "a.submission", status=1)
        self.call("verify", "a.submission", "--store", self.url)
        self.assertFalse(self.default_folder.exists())

    def test_options_come_before_the_variable(self):
        other = self.postgres.new_database()
        env = {"SHARDLAB_STORE": self.url}
        self.assertEqual(self.solve("Variable", env=env).stderr, "")
        self.solve("Option", "--store", other, "--data-dir", "packs", env=env)
        warning = self.solve("Folder", "--data-dir", "data", env=env).stderr
        self.assertEqual(warning.count("SHARDLAB_STORE is ignored"), 1)
        self.solve("Default", env={"SHARDLAB_STORE": ""})
        stores = (["--store", self.url], ["--store", other], ["--data-dir", "data"], [])
        self.assertEqual([self.names(*store) for store in stores], [["Variable"], ["Option"], ["Folder"], ["Default"]])
        self.assertFalse((self.folder / "packs").exists())

        self.assertIn("--store env:SHARDLAB_STORE", self.refusal("serve", "--port", "0", "--data-dir", "data", env=env))
        server = Server(self, "--data-dir", "data", "--store", "env:SHARDLAB_STORE", env=env)
        server.join("Browser").press("sample/item", "line", line=SOLUTION)
        self.assertIn("Browser", [row["learner"] for row in self.json("progress", env=env)])

    def test_reading_creates_no_tables(self):
        self.assertEqual(self.json("progress", "--store", self.url), [])
        for words in (["verify"], ["class"], ["learners", "link", "--instructor"]):
            self.assertIn("has no ShardLab tables", self.refusal(*words, "--store", self.url))
        self.assertEqual(self.tables(self.url), [])

    def test_suggested_commands_repeat_the_store(self):
        url = self.url + "?sslmode=disable"
        self.call("pack", "--name", "mine", "--store", url)
        calls = (["list"], ["show", "sample/item"], ["add", "mine.labs"], ["run", "sample/item", "--script", "-"])
        for words in calls:
            output = self.call(*words, "--store", url, typed=":quit\n").stdout
            suggested = shlex.split(re.findall(r"shardlab (run .*)", output)[-1])
            self.assertEqual(suggested[-2:], ["--store", without_password(url)])
        self.call(*suggested, "--script", "-", env={"PGPASSWORD": PASSWORD})
        self.call("remove", "mine", "--store", url)
        self.assertIn("--store env:DB\n", self.call("show", "sample/item", "--store", "env:DB", env={"DB": url}).stdout)
