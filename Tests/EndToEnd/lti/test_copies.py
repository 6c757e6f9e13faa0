"""A course that was copied on the platform."""

from support.accessibility import findings

from .lms import Client, names
from .people import Class, Visitor
from .servers import LAB
from .test_terms import field_value


def test_exam_in_a_copied_course(world, kind, browser, screenshot):
    """Learners wait until the instructor has copied the earlier rules."""
    lesson, problems = Class(world, kind(), world.own_server()), []
    lesson.instructor.wait_until_idle()
    dates = {"opens": field_value(-366), "due": field_value(-362)}
    form = {"do": "save", "confirmed": 1, "title": "Final", "lab": LAB, "minutes": 90}
    lesson.instructor.post(f"{lesson.instructor.path}/new-exam", **form, **dates)
    lesson.course.add_item({"custom": {"copied_from": names.HISTORY_VARIABLE}})
    # One copy is recognised by the course's history, and one by its link to the lab.
    for number in (1, 0):
        copy = lesson.platform.add_course("Next term", copy_of=lesson.course)
        link, user = copy.links[number], copy.enrol("Learner 01")
        assert "Not open yet" in Client().open(lesson.platform.launch(link, user).url).text

    teacher = browser.person(width=1366, height=768, reduced_motion="reduce")
    teacher.open(lesson.platform.launch(link, copy.enrol(lesson.instructor.user, names.INSTRUCTOR)).url)
    teacher.page.wait_for_url("**/copy-rules")
    for button in ("Preview", "Copy"):
        teacher.page.wait_for_load_state()
        problems.extend(findings(teacher))
        screenshot(teacher, f"copy-rules-{button.lower()}")
        teacher.press(button)
    assert "Packs and assignments copied." in teacher.text
    assert "You will have 90 minutes." in Visitor(lesson.platform, link, user).page.text
    assert problems == []
