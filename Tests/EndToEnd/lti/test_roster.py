"""The class's roster is fetched from the platform."""

import pytest
from support.waiting import eventually

from .lms import Canvas, Client, Moodle, names
from .people import Class, Visitor


def idle_class(world, platform) -> Class:
    """The instructor's launch starts a fetch, and the platform's members must not change while it runs."""
    lesson = Class(world, platform)
    lesson.instructor.wait_until_idle()
    return lesson


def update(lesson: Class, members: int):
    lesson.instructor.press("roster")
    # The count alone could be that of an earlier fetch.
    lesson.instructor.wait_until_idle()
    assert lesson.instructor.queue["roster"] == {"members": members}


# Only Canvas paginates the roster, so both models run even without --all.
@pytest.mark.parametrize("model", [Canvas, Moodle])
def test_pagination(world, model):
    """All pages are fetched, with roles, and members who have left are removed."""
    lesson = idle_class(world, model())
    users = [lesson.course.enrol(f"Learner {number:03}") for number in range(120)]
    lesson.course.enrol("Teaching assistant", names.ASSISTANT)
    update(lesson, 122)
    listed = lesson.instructor.people
    assert all(name in listed for name in ("Learner 000", "Learner 119", "Teaching assistant")), (
        "The People page is missing members."
    )
    Visitor(lesson.platform, lesson.link, users[0]).solve_steps()
    assert lesson.instructor.people.count("Learner 000") == listed.count("Learner 000")
    del lesson.course.roles[users[0]], lesson.course.roles[users[1]]
    update(lesson, 120)
    listed = lesson.instructor.people
    assert ["Learner 000" in listed, "Learner 001" in listed] == [True, False]


def test_roles_in_moodle(world):
    """A non-editing teacher stays an assistant, and a teacher who switches to Student stays an instructor."""
    lesson = idle_class(world, Moodle())
    assistant, teacher = lesson.course.enrol("Non-editing teacher"), lesson.instructor.user
    lesson.course.launch_roles = {assistant: names.INSTRUCTOR, teacher: names.LEARNER}
    for _ in range(2):
        visitors = [Visitor(lesson.platform, lesson.link, user) for user in (assistant, teacher)]
        update(lesson, 2)
        pages = [f"{lesson.instructor.path}/{page}" for page in ("people", "settings")]
        assert [[visitor.get(page).status for page in pages] for visitor in visitors] == [[200, 403], [200, 200]]


def test_moodle_without_a_roster(world):
    """A launch cannot tell a teacher from a non-editing one, but only a teacher can select content."""
    lesson = idle_class(world, Moodle())
    user = lesson.course.enrol("Second teacher")
    lesson.course.launch_roles = {user: names.INSTRUCTOR}
    visitor = Visitor(lesson.platform, lesson.link, user)
    pages = [f"{lesson.instructor.path}/{page}" for page in ("people", "settings")]
    assert [visitor.get(page).status for page in pages] == [200, 403]
    Client().open(lesson.platform.launch(lesson.course, user, settings={}).url)
    assert [visitor.get(page).status for page in pages] == [200, 200]


def test_foreign_page(world):
    """A next page on another origin is not fetched, and removes nobody."""
    lesson = idle_class(world, Canvas())
    for number in range(60):
        lesson.course.enrol(f"Learner {number:03}")
    update(lesson, 61)
    lesson.platform.next_page_origin = world.stranger().address
    lesson.instructor.press("roster")
    eventually(
        lambda: "another server" in lesson.instructor.queue["roster"].get("problem", ""),
        "the roster's problem",
        interval=0.1,
    )
    assert "Learner 059" in lesson.instructor.people, "Members on the page that was not fetched were removed."
