"""The term of Docs/teach/Planning.md on a new server."""

import csv
import re
from datetime import date, timedelta

import pytest
from support.paths import ROOT
from support.visitor import Visitor

from .samples import SHARED, serve
from .test_exam_release import follow

# Each week with its lesson and its homework.
WEEKS = re.findall(r"^\| (\d+) \|.*`(.+)` \| `(.+)` \|$", (ROOT / "Docs/teach/Planning.md").read_text(), re.MULTILINE)
# The clocks in New York go forward in week 6.
FIRST_FRIDAY = date(2090, 2, 3)


def open_form(staff, labs):
    follow(staff, "Assignments", "link")
    follow(staff, "Set rules for several labs", "link")
    for lab in labs:
        staff.page.locator(f"[name=lab][value='{lab}']").check()


@pytest.mark.slow
def test_a_term_is_planned_and_postponed(program, browser, screenshot, assert_accessible):
    with serve(program, *SHARED, opens_class=False) as site:
        staff = browser.person(site.address)
        page = staff.page
        staff.open(site.instructor_link)
        screenshot(staff, "new-class")
        assert_accessible(staff, "A new class")
        follow(staff, "Settings", "link")
        page.get_by_label("Time zone").select_option("America/New_York")
        follow(staff, "Save")

        open_form(staff, [homework for _, _, homework in WEEKS])
        for week, _, homework in WEEKS:
            page.locator(f"[name='position-{homework}']").fill(week)
        page.get_by_label("Preset").select_option("Homework")
        page.get_by_label("Due", exact=True).fill(f"{FIRST_FRIDAY}T18:00")
        page.get_by_label("Interval in days").fill("7")
        page.get_by_label("Late credit in percent").fill("50")
        page.get_by_label("Late days").fill("2")
        follow(staff, "Preview")
        follow(staff, "Save")
        open_form(staff, [lesson for _, lesson, _ in WEEKS])
        page.get_by_label("Preset").select_option("Practice")
        follow(staff, "Preview")
        follow(staff, "Save")

        open_form(staff, [lab for week, *labs in WEEKS if int(week) >= 5 for lab in labs])
        page.get_by_label("Days to move the dates by").fill("7")
        page.get_by_label("Worth in points").fill("10")
        screenshot(staff, "move-dates")
        follow(staff, "Preview")
        screenshot(staff, "move-dates-preview")
        follow(staff, "Save")
        for week, _, homework in WEEKS:
            is_moved = int(week) >= 5
            due = FIRST_FRIDAY + timedelta(weeks=int(week) - 1 + is_moved)
            rules = staff.context.request.get(f"/classes/1/labs/{homework}").text()
            assert re.findall(r'value="(2090-[^"]*)"', rules) == [f"{due}T18:00", f"{due + timedelta(days=2)}T18:00"]

        learner = Visitor(site.port)
        learner.post(site.join_path, {"name": "Learner 1"})
        for lab in WEEKS[0][1], "scale-out/setup":
            learner.post(f"/labs/{lab}", {"do": "line", "line": "1 + 1", "n": 0})
        assert "Learner 1" in staff.context.request.get(f"/classes/1?lab={WEEKS[0][1]}").text()
        maximums, _ = csv.DictReader(staff.context.request.get("/classes/1/grades.csv?form=plain").text().splitlines())
        assert {column for column in maximums if "/" in column} == {homework for _, _, homework in WEEKS}
        assert maximums[WEEKS[-1][2]] == "10"
        assert not staff.faults
