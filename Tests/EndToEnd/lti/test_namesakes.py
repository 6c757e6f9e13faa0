"""People with the same name."""

from support.waiting import eventually

from .lms.courses import User
from .people import Class, Visitor


def test_identifiers(world, kind):
    """The gradebook shows the ID number from a launch or the roster, or else the e-mail address."""
    lesson = Class(world, kind())
    Visitor(lesson.platform, lesson.link, lesson.course.enrol(User("Ann Lee", id_number="S-100"))).solve_steps()
    lesson.instructor.wait_until_idle()
    lesson.course.enrol(User("Ann Lee", "second@example.edu", id_number="S-200"))
    lesson.course.enrol("Ann Lee", email="third@example.edu")
    lesson.instructor.press("roster")
    eventually(lambda: "third@example.edu" in lesson.instructor.people, "the roster")
    text = lesson.instructor.get(f"{lesson.instructor.path}/gradebook").text
    assert all(label in text for label in ("Ann Lee · S-100", ") · S-200", ") · third@example.edu"))
