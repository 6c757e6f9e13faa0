"""A class with the default settings: what learners can see, and what they cannot gain by a detour."""

import csv
import html
import re
import time

import pytest
from support.exam import Exam
from support.learners import LAB, LAB_PATH, LAB_TEXT, SOLUTION, zipped
from support.server import Server
from support.visitor import Visitor
from support.waiting import eventually

CLASS = "/classes/1"
BUNDLED = "mongodb/documents"
# A step of 8 points, half of them for a question.
TEXT = LAB_TEXT.replace("[lab]", "[lab, demo]").replace("points: 4", "points: 8") + """
```quiz points=4
ask: How many items are there?
answer: 1
```

```hint
Insert one.
```
"""
SOLVE = (SOLUTION, ":answer 1", ":check")
ROSTER = """Student,ID,SIS User ID,SIS Login ID,Section,The shop (71)
    Points Possible,,,,,8
"Lee, Ann",101,S1,alee,A,
"""


class Player(Visitor):
    def join(self, server, name, **fields):
        self.post(server.join_path, {"name": name} | fields)
        return self

    def press(self, action, **fields):
        version = re.search(r'data-version="(\d+)"', self.get(LAB_PATH))[1]
        self.post(LAB_PATH, {"do": action, "n": version} | fields)

    def type(self, *lines):
        for line in lines:
            self.press("line", line=line)

    def status(self, path):
        return self.request("GET", path).status


class Instructor(Visitor):
    def assign(self, **fields):
        self.post(f"{CLASS}/labs", {"do": "save", "lab": LAB, "confirmed": 1} | fields)

    def grades(self, column=LAB):
        _maximum, *rows = csv.DictReader(self.get(f"{CLASS}/grades.csv?form=plain").lstrip("\ufeff").splitlines())
        return {row["learner"]: row[column] for row in rows}

    def exported(self):
        """Ann Lee's grade in the file for Canvas."""
        return self.get(f"{CLASS}/grades.csv").splitlines()[-1].split(",")[-1]

    def person(self, name):
        return re.search(rf'/people/(\d+)"[^>]*>(?:<\w+>)?{re.escape(name)}<', self.get(f"{CLASS}/people"))[1]


@pytest.fixture
def server(program):
    file = program.folder / f"labs/{LAB}.md"
    file.parent.mkdir(parents=True)
    file.write_text(TEXT)
    arguments = ["serve", "--host", "127.0.0.1", "--workers", 1, "--data-dir", "data"]
    with Server(program, *arguments, opens_class=False) as server:
        yield server


@pytest.fixture
def instructor(server):
    return Instructor(server.port).sign_in(server.instructor_link)


@pytest.fixture
def ann(server):
    return Player(server.port).join(server, "Ann Lee")


def next_second():
    """Inputs are ordered by their time in seconds."""
    time.sleep(1 - time.time() % 1)


def test_own_labs_are_invisible_and_nothing_is_graded_until_it_is_assigned(server, instructor, ann):
    visitor = Player(server.port)
    visitor.post("/name", {"name": "Bo"}, status=403)
    assert LAB not in visitor.get("/")
    assert "The shop" not in visitor.request("GET", LAB_PATH, status=401).text
    assert visitor.status(f"{LAB_PATH}/thumbnail.svg") == 404
    assert "Choose labs" in instructor.get(CLASS)
    instructor.get(LAB_PATH)

    pack = instructor.upload(f"{CLASS}/packs", "pack", "more.zip", zipped("more/draft")).headers["Location"]
    eventually(lambda: "Available" in instructor.get(pack), "the pack's check")
    for lab in (LAB, "more/draft"):
        assert lab not in ann.get("/") + ann.get("/?q=shop")
        for part in ("", "?mode=demo", "?seed=5", "/finish", "/thumbnail.svg", "/assignment", "/submission", "/help"):
            assert ann.status(f"/labs/{lab}{part}") == 404, part
        ann.post(f"/labs/{lab}", {"do": "line", "line": ":solution", "n": 0}, status=404)

    ann.post(f"/labs/{BUNDLED}", {"do": "line", "line": "1 + 1", "n": 0})
    instructor.assign()
    ann.type(*SOLVE)
    header, maximum, _ = instructor.get(f"{CLASS}/grades.csv?form=plain").splitlines()
    assert BUNDLED not in header
    assert maximum.endswith(",8,8")


def test_a_workshop_shows_only_its_labs(instructor, ann):
    instructor.assign()
    assert BUNDLED in ann.get("/")
    settings = {"do": "save", "name": "Workshop", "time-zone": "UTC", "admission": "code", "hide-bundled": "on"}
    instructor.post(f"{CLASS}/settings", settings)
    assert set(re.findall(r'"/labs/(\w+/[\w-]+)', ann.get("/"))) == {LAB}
    assert ann.status(f"/labs/{BUNDLED}") == 404


def test_starting_over_refunds_nothing(server, instructor):
    instructor.assign()
    detours = {
        "Solution": ([":solution"], "4"), "Guesses": ([":hint", ":answer 2", ":answer 3"], "4"),
        "Hint": ([":hint"], "7"), "Gives up": ([":give-up yes"], "4"), "No help": (["1 + 1"], "8")}
    for name, (lines, grade) in detours.items():
        player = Player(server.port).join(server, name)
        player.type(*lines)
        assert "stay lost" in player.get(LAB_PATH)
        player.press("again")
        player.type(*SOLVE)
        assert ("in another attempt" in player.get(f"{LAB_PATH}/assignment")) == (grade != "8")
    assert instructor.grades() == {name: grade for name, (_, grade) in detours.items()}


def test_help_limits_only_what_is_earned_after_it(server, instructor, ann):
    instructor.assign()
    bo = Player(server.port).join(server, "Bo")
    ann.type(*SOLVE)
    bo.type("1 + 1")
    for player in (ann, bo):
        player.press("again")
        player.type(":solution")
    next_second()
    bo.press("resume", attempt=re.search(r'name="attempt" value="(\d+)"', bo.get(LAB_PATH))[1])
    bo.type(*SOLVE)
    assert instructor.grades() == {"Ann Lee": "8", "Bo": "4"}


def test_the_demo_and_practice_open_after_the_lab_and_end_its_grading(program, instructor, ann):
    instructor.assign()
    assert "mode=demo" not in ann.get(LAB_PATH)
    for query in ("?mode=demo", "?seed=5"):
        assert "once you have finished it" in ann.request("GET", LAB_PATH + query, status=403).text
    refused = program.run("run", LAB, "--mode", "demo", "--learner", "Ann Lee", "--data-dir", "data")
    assert "once you have finished it" in " ".join(refused.stderr.split())

    ann.type(":give-up yes")
    assert "cannot raise your grade" in ann.get(LAB_PATH)
    ann.get(f"{LAB_PATH}?mode=demo")
    ann.get(f"{LAB_PATH}?seed=5")
    next_second()
    ann.press("again")
    ann.type(*SOLVE)
    assert instructor.grades() == {"Ann Lee": "0"}
    assert "Earned after the demo or practice" in ann.get(f"{LAB_PATH}/assignment")


def test_missed_work_is_zero_unless_it_may_be_in_a_second_account(server, instructor, ann):
    instructor.assign(**{f"due-{LAB}": "2020-01-01T18:00"})
    Player(server.port).join(server, "Bo").type(*SOLVE)
    instructor.upload_roster(CLASS, "canvas.csv", ROSTER.encode())
    assert "<span>missed</span>" in instructor.get(f"{CLASS}/gradebook")
    assert "1 of 2 match" in instructor.get(f"{CLASS}/grades")
    assert instructor.exported() == "0"

    Player(server.port).join(server, "Ann Lee", listed="lost-link").type(*SOLVE)
    assert "<span>missed</span>" not in instructor.get(f"{CLASS}/gradebook")
    assert instructor.exported() == ""


def sit(exam, player, *lines):
    exam.start(player)
    player.type(*lines)


@pytest.mark.parametrize("has_roster_first", [True, False])
def test_a_second_account_is_not_exported_until_staff_decide(server, instructor, has_roster_first):
    def upload_roster():
        instructor.upload_roster(CLASS, "canvas.csv", ROSTER.encode())

    exam = Exam(instructor, LAB, title="The shop")
    if has_roster_first:
        upload_roster()
    # The older account must not win by taking the name.
    zed = Player(server.port).join(server, "Zed", listed="no")
    sit(exam, Player(server.port).join(server, "Ann Lee"), *SOLVE, ":answer 2")
    if not has_roster_first:
        upload_roster()
    Player(server.port).post(server.join_path, {"name": "Lee Ann"}, status=409)
    sit(exam, zed, *SOLVE)
    for name in ("Lee Ann", "Lee, Ann"):
        zed.post("/account", {"do": "rename", "name": name})
        assert instructor.exported() == "4"
    assert "Second account: left out" in instructor.get(f"{CLASS}/grades")
    assert "Same person as Ann Lee?" in instructor.get(f"{CLASS}/people")

    instructor.post(f"{CLASS}/people", {"do": "match", "person": instructor.person("Lee, Ann"), "entry": "101"})
    assert instructor.exported() == "8"


@pytest.mark.parametrize(("counting", "grade"), [("Ann Lee", "4"), ("Ann Lee (lost link)", "8")])
def test_a_merge_asks_which_sitting_counts_and_previews_the_grade(server, instructor, ann, counting, grade):
    exam = Exam(instructor, LAB, title="The shop")
    sit(exam, ann, *SOLVE, ":answer 2")
    sit(exam, Player(server.port).join(server, "Ann Lee", listed="lost-link"), *SOLVE)
    path = f"{CLASS}/people/{instructor.person('Ann Lee (lost link)')}"
    fields = {"do": "merge", "into": instructor.person("Ann Lee")}
    assert "Whose attempt counts?" in instructor.post(path, fields | {"confirmed": 1}, status=200).text

    preview = instructor.post(path, fields | {f"counts-{exam.id}": instructor.person(counting)}, status=200).text
    assert re.findall(r'<td class="number">(\d) of 8', preview)[:3] == ["8", "4", grade]
    hidden = re.findall(r'type="hidden" name="(.*?)" value="(.*?)"', preview)
    instructor.post(path, {name: html.unescape(value) for name, value in hidden})
    assert instructor.grades(exam.id) == {"Ann Lee": grade}


def test_learners_find_their_roster_entry(server, instructor):
    roster = "Name,NetID,Email\nWei Wang,ww1,a@example.org\nWei Wang,ww2,b@example.org\nThi Minh Nguyen,tn1,c@example.org\n"
    instructor.upload_roster(CLASS, "list.csv", roster.encode())
    Player(server.port).join(server, "Wei Wang", identifier="WW2")
    Player(server.port).join(server, "Minh Nguyen", listed=2)
    for name, status in [("Minh Nguyen", 409), ("Thi Nguyen", 200)]:
        page = Player(server.port).post(server.join_path, {"name": name}, status=status).text
        assert "Continue without my link" in page
        assert "is not on the class roster" not in page
