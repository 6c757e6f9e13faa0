"""A lab's file is saved while the server runs."""

import time

from support.learners import HOMEWORK, LAB, LAB_TEXT, SOLUTION, Learner
from support.server import Server
from support.visitor import Visitor
from support.waiting import eventually

DASHBOARD = "/classes/1"
BROKEN = "---\ntitle: ["
# Longer than a server waits before it looks at a file again.
RESCAN_SECONDS = 1.5


def save(program, text):
    (program.folder / f"labs/{LAB}.md").write_text(text)


def titled(title):
    return LAB_TEXT.replace("The shop", title)


def test_a_server_for_one_user_loads_it(program, data):
    with Server(program, "serve", "--data-dir", data) as server:
        learner = Learner("Ada").enter(server)
        learner.type(SOLUTION)
        save(program, titled("New title"))
        eventually(lambda: "New title" in learner.page(), "the new text")
        eventually(lambda: "New title" in learner.get("/"), "the new catalogue")
        save(program, BROKEN)
        eventually(lambda: "New title" in learner.get("/") and "keep its previous version" in server.log, "the warning")
        assert "New title" in learner.page()
        assert learner.evaluate("db.items.countDocuments()").strip() == "1"


def test_a_class_gets_it_when_an_instructor_loads_it(program, serve):
    with serve("--workers", 1) as server:
        instructor = Visitor(server.port).sign_in(server.instructor_link)
        learner = Learner("Ada").enter(server)
        save(program, titled("New title"))
        eventually(lambda: "<button>Load</button>" in instructor.get(DASHBOARD), "the notice")
        # The worker has not read the lab before it was saved.
        learner.type(SOLUTION)
        assert "The shop" in learner.page()
        assert "New title" not in learner.get("/")
        learner.post(f"{DASHBOARD}/load/{LAB}", status=403)

        instructor.post(f"{DASHBOARD}/load/{LAB}")
        assert "was saved" not in instructor.get(DASHBOARD)
        assert "New title" in learner.get("/")
        eventually(lambda: "New title" in learner.page(), "the new text")

        save(program, BROKEN)
        eventually(lambda: "saved with errors" in instructor.get(DASHBOARD), "the notice of the errors")
        assert "Not loaded" in instructor.post(f"{DASHBOARD}/load/{LAB}", status=422).text
        save(program, titled("Third title").replace("db.items.countDocuments() == 1", "db.items.findOne().cuont == 1"))
        assert "An item" in instructor.post(f"{DASHBOARD}/load/{LAB}", status=422).text

    for draft in (BROKEN, titled("Third title")):
        save(program, draft)
        with serve("--workers", 1) as server:
            assert "New title" in learner.enter(server).page()


def test_verify_grades_the_servers_work_after_an_edit(program, data, serve):
    with serve("--workers", 1) as server:
        Visitor(server.port).sign_in(server.instructor_link).post(f"{DASHBOARD}/labs/{LAB}", HOMEWORK)
        learner = Learner("Ada").enter(server)
        for line in (SOLUTION, ":check"):
            learner.type(line)
    save(program, LAB_TEXT.replace("== 1", "== 2"))
    report = program.output("verify", "--data-dir", data)
    assert "4 of 4 points" in report
    assert "as the server offered it" in report
    assert "Ada" in program.output("class", "--data-dir", data)

    # Anybody can hand in a data folder, so its editions count only if it is trusted.
    for options in ([], ["--labs", "labs"]):
        assert f"Ada, {LAB}: refused." in program.run("verify", data, *options).stdout


def test_a_second_server_that_fails_on_the_port_loads_nothing(program, data):
    options = ["serve", "--host", "127.0.0.1", "--workers", 1, "--data-dir", data]
    with Server(program, *options) as server:
        save(program, titled("New title"))
        assert "already in use" in program.run(*options, "--port", server.port).stderr
        assert "The shop" in Learner("Ada").enter(server).page()


def test_a_changed_script_waits_too(program, serve):
    script = program.folder / "labs/sample/seed.js"
    script.write_text("db.seeds.insertOne({ _id: 'old' })")
    save(program, LAB_TEXT.replace("```check", "```shell setup file=seed.js\n```\n\n```check"))
    with serve("--workers", 1) as first, serve("--workers", 1) as second:
        Learner("Ada").enter(first).type("1")
        script.write_text("db.seeds.insertOne({ _id: 'new' })")
        assert "old" in Learner("Ben").enter(second).evaluate("db.seeds.findOne()._id")
        Visitor(first.port).sign_in(first.instructor_link).post(f"{DASHBOARD}/load/{LAB}")
        time.sleep(RESCAN_SECONDS)
        assert "new" in Learner("Cy").enter(second).evaluate("db.seeds.findOne()._id")


def test_adding_a_pack_that_drops_an_assigned_lab_needs_a_confirmation(program, data, serve):
    for week in (1, 2):
        (program.folder / "sources/db").mkdir(parents=True, exist_ok=True)
        (program.folder / f"sources/db/week{week}.md").write_text(LAB_TEXT)
        program.output("pack", f"sources/db/week{week}.md", "--name", "db", "-o", f"week{week}.labs")
    for week in (2, 1):
        program.output("add", f"week{week}.labs", "--data-dir", data)
    with serve("--workers", 1) as server:
        instructor = Visitor(server.port).sign_in(server.instructor_link)
        instructor.post(f"{DASHBOARD}/labs", {"do": "save", "lab": "db/week1"})
        assert "the assigned lab db/week1" in program.run("add", "week2.labs", "--data-dir", data).stderr
        assert "removed  db/week1" in program.output("add", "week2.labs", "--data-dir", data, "--yes")
