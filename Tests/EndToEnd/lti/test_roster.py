"""The class's people come from the platform."""

from abilities import expect
from checks import World, check, eventually, expect_equal
from lms import Canvas, Moodle, names
from people import Class, Visitor


def update(lesson: Class, members: int):
    lesson.instructor.wait_until_idle()
    lesson.instructor.press("roster")
    eventually(lambda: lesson.instructor.queue["roster"]["members"], members, "Members in the roster")


@check("all pages arrive, with roles, and people can leave", Canvas, Moodle)
def pages(world: World, kind):
    lesson = Class(world, kind())
    users = [lesson.course.enrol(f"Learner {number:03}") for number in range(120)]
    lesson.course.enrol("Teaching assistant", names.ASSISTANT)
    update(lesson, 122)
    listed = lesson.instructor.people
    expect(all(name in listed for name in ("Learner 000", "Learner 119", "Teaching assistant")), "The page lacks people.")
    Visitor(lesson.platform, lesson.link, users[0]).solve_steps()
    expect_equal(lesson.instructor.people.count("Learner 000"), listed.count("Learner 000"), "Entries of a learner who has launched")
    del lesson.course.roles[users[0]], lesson.course.roles[users[1]]
    update(lesson, 120)
    listed = lesson.instructor.people
    expect_equal(["Learner 000" in listed, "Learner 001" in listed], [True, False], "Listed after leaving, with and without work")


@check("a next page on another origin is not fetched, and removes nobody")
def foreign_page(world: World):
    lesson = Class(world, Canvas())
    for number in range(60):
        lesson.course.enrol(f"Learner {number:03}")
    update(lesson, 61)
    lesson.platform.next_page_origin = world.stranger().address
    lesson.instructor.press("roster")
    eventually(lambda: "another server" in lesson.instructor.queue["roster"].get("problem", ""), True, "The roster's problem")
    expect("Learner 059" in lesson.instructor.people, "People of the missing page were removed.")
