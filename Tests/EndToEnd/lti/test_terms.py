"""Assignments in a class that comes from a platform."""

import re
from datetime import UTC, datetime, timedelta

from support.accessibility import findings
from support.waiting import eventually

from .lms import Canvas, Moodle
from .people import Class, Visitor
from .servers import LAB, lab_text
from .test_deep_linking import choose


def field_value(days: float) -> str:
    return f"{datetime.now(UTC) + timedelta(days=days):%Y-%m-%dT%H:%M}"


def test_repeated_course(world):
    """Work in a later course starts afresh, and does not change the grade of the earlier one."""
    lesson = Class(world, Moodle())
    learner = lesson.learner()
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    copy = lesson.platform.add_course("Next term", copy_of=lesson.course)
    repeater = Visitor(lesson.platform, copy.links[0], copy.enrol(learner.user))
    assert "0 of 20 points" in repeater.page.text
    repeater.solve_steps(2)
    eventually(lambda: copy.line_items[0].grade(learner.user) == 50, "the grade in the copy")
    lesson.instructor.wait_until_idle()
    assert lesson.column.grade(learner.user) == 25


def test_a_launch_names_its_class(world):
    lesson = Class(world, Moodle())
    user = lesson.learner().user
    copy = lesson.platform.add_course("Next term", copy_of=lesson.course)
    assert re.search('id="deadline"[^>]*><bdi>Next term', Visitor(lesson.platform, copy.links[0], copy.enrol(user)).page.source)


def test_a_launch_asks_for_the_start_code(world):
    # An exam locks its lab in all classes of a server.
    lesson = Class(world, Moodle(), world.own_server())
    # The first grading stores the lab's maximum, which would make a form that is sent meanwhile stale.
    lesson.instructor.wait_until_idle()
    exam = {"do": "save", "title": "Final", "opens": field_value(-2), "due": field_value(2), "minutes": 60, "start-code": "on"}
    lesson.instructor.post(f"{lesson.instructor.path}/new-exam", lab=LAB, confirmed="1", **exam)
    assert 'name="start-code"' in lesson.learner("Learner 02").page.source


def test_due_dates(world):
    """The class gets the column's due date, and a learner their own."""
    lesson = Class(world, Canvas())
    lesson.column.due = "2020-01-01T12:00:00Z"
    late, excepted = lesson.learner(), lesson.course.enrol("Learner 02")
    lesson.column.own_dues[excepted.id] = "2090-06-15T12:00:00+02:00"
    punctual = Visitor(lesson.platform, lesson.link, excepted)
    assert "Jun 2090" in punctual.page.text
    lesson.instructor.press("send")
    eventually(lambda: "Jan 2020" in lesson.instructor.get(f"{lesson.instructor.path}/gradebook").text, "the date")
    # A link without a column says nothing about her date.
    Visitor(lesson.platform, lesson.course.add_item({"title": LAB, "custom": lesson.link.custom}), excepted)
    undated = lesson.course.enrol("Learner 03")
    lesson.column.own_dues[undated.id] = None
    late.solve_steps()
    for learner in (punctual, Visitor(lesson.platform, lesson.link, undated)):
        learner.solve_steps()
        lesson.wait_for_grade(learner, 25)
    lesson.instructor.wait_until_idle()
    assert lesson.column.grade(late.user) is None, "A date from before the class existed gave a grade."


def test_regrade(world, browser, screenshot):
    """An instructor corrects a faulty check, and the better grade reaches the platform."""
    file = world.program.folder / f"labs/{LAB}.md"
    file.parent.mkdir(parents=True)
    file.write_text(lab_text("Four items").replace(">= 1", "== 2"))
    lesson, problems = Class(world, Moodle(), world.own_server()), []
    hit = lesson.learner()
    hit.solve_steps()
    teacher, other = (browser.person(width=1366, height=768, reduced_motion="reduce") for _ in range(2))
    for person, user in ((teacher, lesson.instructor.user), (other, lesson.course.enrol("Learner 07"))):
        person.open(lesson.platform.launch(lesson.link, user).url)
        person.page.wait_for_url(f"**/labs/{LAB}*")
    for line in ("db.items.insertMany([{}, {}])", ":check"):
        other.type(line)

    def check(name: str, text: str):
        teacher.page.get_by_text(text).first.wait_for()
        teacher.page.wait_for_load_state()
        problems.extend(f"{name}: {finding}" for finding in findings(teacher))
        screenshot(teacher, f"regrade-{name}")

    file.write_text(lab_text("Four items").replace(">= 1", "== 1"))
    teacher.page.get_by_role("link", name="Back to the dashboard").click()
    check("saved", "Learners still have its previous version.")
    teacher.press("Load")
    check("dashboard", "2 attempts are still graded by an earlier edition")
    teacher.page.get_by_role("link", name="Regrade").click()
    check("start", "You will see a preview")
    teacher.press("Preview regrade")
    check("preview", "Step 1 would no longer pass.")
    assert lesson.column.grade(hit.user) is None
    teacher.press("Confirm regrade")
    check("result", "Regrade saved.")
    lesson.wait_for_grade(hit, 25)
    assert problems == []


def test_exam(world, browser, screenshot):
    """An instructor creates an exam, a learner takes it, and an overridden grade reaches the platform."""
    lesson, problems = Class(world, Moodle(), world.own_server()), []
    teacher, learner = (browser.person(lesson.server.url, width=1366, height=768) for _ in range(2))
    user = lesson.course.enrol("Learner 07")

    def check(person, name: str):
        person.page.wait_for_load_state()
        problems.extend(f"{name}: {finding}" for finding in findings(person))
        screenshot(person, f"exam-{name}")

    def follow(person, name: str | re.Pattern):
        person.page.get_by_role("link", name=name, exact=True).first.click()
        person.page.wait_for_load_state()

    def launch(person, who, link=lesson.link, arrival=f"**/labs/{LAB}*"):
        person.open(lesson.platform.launch(link, who).url)
        person.page.wait_for_url(arrival)

    launch(teacher, lesson.instructor.user)
    follow(teacher, "Back to the dashboard")
    follow(teacher, "Assignments")
    check(teacher, "assignments")
    follow(teacher, "New exam")
    teacher.page.get_by_role("checkbox", name="Four items").check()
    teacher.page.get_by_label("Title").fill("Final")
    teacher.page.get_by_label("Required to start").uncheck()
    teacher.press("Save")
    assert "An exam needs an opening date." in teacher.text
    check(teacher, "mistakes")
    fields = {"Opens": field_value(-2), "Closes": field_value(2), "Time limit": "90", "Worth of Four items": "10"}
    for name, value in fields.items():
        teacher.page.get_by_label(name, exact=True).fill(value)
    teacher.press("Save")
    assert "is assigned already" in teacher.text
    check(teacher, "warning")
    teacher.press("Save")
    exam = "exams/" + re.search(r"/exams/(\d+)", teacher.page.url)[1]
    [item] = choose(lesson, lab=exam)[1]
    assert item["lineItem"] == {"scoreMaximum": 10, "label": "Final", "resourceId": exam}
    link = lesson.course.links[-1]
    launch(teacher, lesson.instructor.user, link, "**/classes/*/exams/*")

    launch(learner, user, link, "**/exams/*/*")
    assert "You will have 90 minutes." in learner.text
    check(learner, "start")
    learner.press("Start")
    follow(learner, "Four items")
    for line in ("db.items.insertOne({})", ":check"):
        learner.type(line)
    learner.page.get_by_role("timer").filter(has_text=re.compile(r"^1:\d\d:\d\d left")).wait_for()
    check(learner, "lab")
    for number in (2, 3):
        learner.press("Next")
        check(learner, f"next-{number}")
        learner.press(f"Go to step {number}")
    learner.page.get_by_text("Step 3 of 4").wait_for()

    follow(teacher, "Edit")
    teacher.page.get_by_label("Closes", exact=True).fill(field_value(-1))
    teacher.press("Save")
    assert "Raised: 0. Lowered: 1." in teacher.text
    check(teacher, "preview")
    teacher.press("Save")
    learner.page.reload()
    assert "Time is up." in learner.text
    check(learner, "time-is-up")
    assert link.line_item.grade(user) is None
    teacher.press("Release")

    follow(teacher, "Gradebook")
    follow(teacher, "0")
    teacher.page.get_by_label("Grade of 10").fill("8.5")
    teacher.page.get_by_label("Reason").fill("The network failed during the exam.")
    teacher.press("Set grade")
    eventually(lambda: link.line_item.grade(user) == 8.5, "the overridden grade")
    assert lesson.column.grade(user) is None
    check(teacher, "grade")
    follow(teacher, "Gradebook")
    check(teacher, "gradebook")
    follow(teacher, "Learner 07")
    check(teacher, "person")
    follow(teacher, "Settings")
    check(teacher, "settings")
    follow(learner, "All labs")
    assert "Grade: 8.5 of 10" in learner.text
    check(learner, "catalogue")
    teacher.press("End class")
    check(teacher, "ending")
    teacher.press("End class")
    check(teacher, "ended")
    assert problems == []
