"""Launches that must work, and which class each person joins."""

import time

from .lms import Canvas, Client, names
from .people import Class, Instructor, Visitor, assert_refused
from .servers import LAB


def test_launch_opens_the_lab(world, kind):
    """A launch opens the lab, and a second launch resumes the learner's work."""
    lesson = Class(world, kind())
    learner = lesson.learner("Zoë <b>O'Neil</b>")
    assert learner.page.url == f"{lesson.server.url}/labs/{LAB}"
    learner.solve_steps()
    again = Visitor(lesson.platform, lesson.link, learner.user)
    assert "Item 2 is stored" in again.page.text, "A second launch does not continue the work."
    page = lesson.instructor.get(f"{lesson.instructor.path}/people")
    assert "Zoë <b>O'Neil</b>" in page.text and "<b>O" not in page.source, "The name is not shown as text."
    assert "Databases" in page.text, "The class does not have the course's title."


def test_address_without_session(world):
    """A learner who opens a lab's address without a session is sent to their course."""
    _, server = world.connect(Canvas())
    page = Client().open(f"{server.url}/labs/{LAB}")
    assert page.status == 401 and "learning platform" in page.text


def test_tolerances(world):
    """Launches work in several tabs, with clock skew, and after a key rotation."""
    lesson = Class(world, Canvas())
    platform, user, client = lesson.platform, lesson.course.enrol("Learner 01"), Client()
    tabs = [client.open(platform.launch(lesson.link, user).url, until="id_token") for _ in range(3)]
    assert [client.submit(tab).status for tab in tabs] == [200] * 3
    now = int(time.time())
    Visitor(platform, lesson.link, user, claims={"iat": now + 30, "nbf": now + 30, "aud": [platform.client_id]})
    assert len(platform.requests("/jwks")) == 1
    platform.rotate_keys()
    Visitor(platform, lesson.link, user)
    assert len(platform.requests("/jwks")) == 2


def test_shared_issuer(world):
    """Sites that share an issuer, and deployments of one site, are isolated from each other."""
    first, server = world.connect(Canvas())
    second = Canvas(issuer=first.issuer)
    second.deployments.append("second deployment")
    world.connect(second, server)
    courses = [(first, first.add_course("First")), (second, second.add_course("Second"))]
    courses.append((second, second.add_course("Third", deployment="second deployment")))
    # The same ids on another site are another course and another person.
    second.courses[courses[0][1].id], courses[1][1].id = courses[1][1], courses[0][1].id
    assert len({Instructor(platform, course).path for platform, course in courses}) == 3
    user, links = courses[0][1].enrol("Learner 01"), [course.add_link(LAB) for _, course in courses]
    courses[1][1].enrol(user)
    Visitor(first, links[0], user).solve_steps()
    assert "Item 1 is stored" in Visitor(second, links[1], user).page.text, (
        "A user of another site sees the learner's work."
    )
    assert_refused(world, Client().open(second.launch(links[1], user, sign=first.key.sign).url), "has no key")


def test_roles(world):
    """Only roles in the course count."""
    lesson = Class(world, Canvas())
    platform, course, path = lesson.platform, lesson.course, lesson.instructor.path

    def access(user) -> list[bool]:
        visitor = Visitor(platform, lesson.link, user)
        return [visitor.get(f"{path}/{page}").status == 200 for page in ("people", "settings")]

    assert access(course.enrol("Learner", names.INSTITUTION + names.LEARNER)) == [False, False]
    assert access(course.enrol("Assistant", names.ASSISTANT)) == [True, False]
    colleague = course.enrol("Colleague", names.INSTRUCTOR)
    assert access(colleague) == [True, True]
    # The colleague's launch has started a fetch of the roster, which must not arrive after the change.
    lesson.instructor.wait_until_idle()
    assert access(course.enrol(colleague, names.LEARNER)) == [False, False]
    assert_refused(
        world, Client().open(platform.launch(lesson.link, course.enrol("Outsider", names.INSTITUTION)).url), "role"
    )
    assert lesson.instructor.send(f"{lesson.server.url}/classes", {"do": "create", "name": "X"}).status == 403, (
        "An instructor can create classes."
    )


def test_same_names(world):
    """People without a name, or with the same one, are different people."""
    lesson = Class(world, Canvas())
    for name in ("Same Name", "Same Name", None, None):
        learner = lesson.learner(name)
        assert "Item 1 is stored" in learner.page.text, f"A new learner called {name} sees another learner's work."
        learner.solve_steps()


def test_copied_course(world):
    """A copied course is a new class."""
    lesson = Class(world, Canvas())
    copy = lesson.platform.add_course("Next term", copy_of=lesson.course)
    Visitor(lesson.platform, copy.links[0], copy.enrol("Next learner"))
    instructor = Instructor(lesson.platform, copy)
    assert instructor.path != lesson.instructor.path, "The copy leads to the old class."
    assert "Next learner" in instructor.people and "Next learner" not in lesson.instructor.people, (
        "The learner is in the wrong class."
    )
    assert instructor.get(lesson.instructor.path).status != 200, "The copy's instructor can open the old class."
