"""A lesson with an instructor and four learners, from the join code to the downloaded grades."""

import csv
import re

import pytest
from support.accessibility import findings
from support.browser import Person
from support.first_lab import PATH, Player

from .samples import SHARED, serve

TITLE = "Add a shard under load"
QUESTION = "Why is <b>nothing</b> moving?"
REPLY = "Run line 3, <i>then</i> look again."
CANVAS_EXPORT = f"""Student,ID,SIS Login ID,Section,{TITLE} (71)
    Points Possible,,,,50
Participant 01,101,l01,A,
Participant 02,102,l02,A,30
Participant 03,103,l03,A,
Participant 04,104,l04,A,
Participant 05,105,l05,A,
"""


class Lesson:
    def __init__(self, browser, site, screenshot):
        self.browser, self.site, self.screenshot = browser, site, screenshot
        self.instructor = self.person()
        self.problems: list[str] = []

    def person(self) -> Person:
        return self.browser.person(self.site.address, width=1366, height=768, reduced_motion="reduce")

    def check(self, person: Person, name: str):
        person.page.wait_for_load_state()
        self.problems += [f"{name}: {finding}" for finding in findings(person)]
        self.screenshot(person, f"lesson-{name}")

    def follow(self, name: str):
        self.instructor.page.get_by_role("link", name=name, exact=True).first.click()
        self.instructor.page.wait_for_load_state()

    def row(self, name: str):
        return self.instructor.page.get_by_role("row").filter(has_text=name)

    def prepare(self) -> str:
        """Returns the join code."""
        instructor, page = self.instructor, self.instructor.page
        instructor.open(self.site.instructor_link)
        self.check(instructor, "empty-dashboard")
        self.follow("Settings")
        page.locator("input[name=admission][value=code]").check()
        instructor.press("Save")
        self.check(instructor, "settings")
        self.follow("Assignments")
        selected = page.locator("[name=lab]:checked")
        count = selected.count()
        instructor.button("Select none").click()
        assert selected.count() == page.locator(".group-head > input:checked").count() == 0
        instructor.button("Select all").click()
        assert selected.count() == count
        page.get_by_label(f"Due date of {TITLE}").fill("2099-06-01T18:00")
        instructor.button("Save").first.click()
        self.check(instructor, "labs")
        self.follow("People")
        export = {"name": "grades.csv", "mimeType": "text/csv", "buffer": CANVAS_EXPORT.encode()}
        page.locator("input[type=file]").set_input_files(export)
        instructor.press("Upload")
        instructor.press("Save roster")
        self.follow("Show on the projector")
        self.check(instructor, "projector")
        code = re.search(r"\b\w{3}-\w{3}\b", instructor.text)[0]
        page.go_back()
        self.follow("Live")
        return code

    def join(self, name: str, code: str) -> Person:
        learner = self.person()
        learner.open("/")
        self.check(learner, "join")
        learner.field("Join code").fill(code)
        learner.press("Continue")
        learner.field("Name").fill(name)
        learner.press("Join")
        assert "1 Jun 2099" in learner.text, f"{name} does not see the deadline."
        self.check(learner, "catalogue")
        return learner

    def join_without_page(self, name: str, code: str) -> Person:
        learner = self.person()
        catalogue = learner.context.request.post(f"/join/{code}", form={"name": name}).text()
        assert "1 Jun 2099" in catalogue, f"{name} does not see the deadline."
        return learner

    def work(self, code: str):
        first = self.join("Participant 01", code)
        asking, stuck, _ = (self.join_without_page(f"Participant 0{number}", code) for number in (2, 3, 4))
        for learner in (first, asking, stuck):
            learner.open(PATH)

        Player(first).play()
        self.check(first, "results")
        for _ in range(5):
            stuck.type("sh.shardColection()")
        asking.press("Run line 1")
        asking.page.get_by_text("Ask for help").click()
        asking.field("What do you need help with?").fill(QUESTION)
        asking.press("Send")

        # The dashboard has not been reloaded since before anybody joined.
        for name, remark in (
            ("Participant 01", "finished"),
            ("Participant 02", "asks for help"),
            ("Participant 03", "5 errors in a row"),
            ("Participant 04", "has not started"),
            ("Participant 05", "has not joined"),
        ):
            self.row(name).filter(has_text=remark).wait_for()
        assert QUESTION in self.instructor.text, "The dashboard does not show the question as it was typed."
        self.check(self.instructor, "dashboard")
        self.instructor.field("Reply to Participant 02").fill(REPLY)
        self.instructor.press("Reply")
        asking.page.get_by_text(REPLY).first.wait_for()
        self.check(asking, "reply")
        for line in (":hint", ":check"):
            asking.type(line)
        assert not asking.faults + stuck.faults, f"The browser reports {asking.faults + stuck.faults}."

    def review(self):
        self.follow("Hide names")
        assert "Participant 03" not in self.instructor.page.content(), "Hide names leaves a name on the page."
        self.instructor.press("Show names")
        self.follow("Participant 01")
        assert "25 of 25 points" in self.instructor.text, "The read-only page does not show the learner's work."
        self.follow("Start")
        self.instructor.page.locator("#bar", has_text="0 of 25 points").wait_for()
        self.check(self.instructor, "read-only")
        self.follow("Back to the dashboard")
        self.follow("People")
        self.check(self.instructor, "people")
        self.follow("Participant 02")
        self.check(self.instructor, "person")

    def grades(self) -> dict[str, str]:
        instructor = self.instructor
        self.follow("Gradebook")
        self.follow("Verify")
        instructor.press("Verify now")
        instructor.button("Verify again").wait_for()
        assert "Attempts that differ" not in instructor.text, "Verify rejects honest work."
        self.check(instructor, "verify")
        self.follow("Gradebook")
        self.check(instructor, "gradebook")
        self.follow("Download grades")
        self.check(instructor, "preview")
        with instructor.page.expect_download() as download:
            instructor.button("Download CSV").click()
        with open(download.value.path(), encoding="utf-8-sig", newline="") as file:
            return {row["Student"].strip(): row[f"{TITLE} (71)"] for row in csv.DictReader(file)}


@pytest.fixture
def shared_site(program):
    """The learners are spread over several workers."""
    with serve(program, *SHARED, workers=2) as server:
        yield server


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_whole_lesson(browser, shared_site, screenshot):
    """A learner can take part in a whole lesson, get help, and be graded."""
    lesson = Lesson(browser, shared_site, screenshot)
    lesson.work(lesson.prepare())
    lesson.review()
    # Points are scaled to the column's maximum, and a higher grade in the export is kept.
    wanted = {"Points Possible": "50", "Participant 01": "50", "Participant 02": "30", "Participant 03": "0"}
    assert lesson.grades() == wanted
    assert lesson.problems + lesson.instructor.faults == []
