"""Launches that must work, and which class each person joins."""

import time

from abilities import expect
from checks import World, check, expect_equal
from lms import Canvas, Client, Moodle, names
from people import Class, Instructor, Visitor, expect_refusal
from servers import LAB


@check("a learner arrives in the lab, and finds their work again", Canvas, Moodle)
def arrives(world: World, kind):
    lesson = Class(world, kind())
    learner = lesson.learner("Zoë <b>O'Neil</b>")
    expect_equal(learner.page.url, f"{lesson.server.url}/labs/{LAB}", "The page after a launch")
    learner.solve_steps()
    again = Visitor(lesson.platform, lesson.link, learner.user)
    expect("Item 2 is stored" in again.page.text, "A second launch does not continue the work.")
    page = lesson.instructor.get(f"{lesson.instructor.path}/people")
    expect("Zoë <b>O'Neil</b>" in page.text and "<b>O" not in page.source, "The name is not shown as text.")
    expect("Databases" in page.text, "The class does not have the course's title.")


@check("several tabs, clock skew and rotated keys")
def tolerances(world: World):
    lesson = Class(world, Canvas())
    platform, user, client = lesson.platform, lesson.course.enrol("Learner 01"), Client()
    tabs = [client.open(platform.launch(lesson.link, user).url, until="id_token") for _ in range(3)]
    expect_equal([client.submit(tab).status for tab in tabs], [200] * 3, "Launches in three tabs")
    now = int(time.time())
    Visitor(platform, lesson.link, user, claims={"iat": now + 30, "nbf": now + 30, "aud": [platform.client_id]})
    expect_equal(len(platform.requests("/jwks")), 1, "Requests for the key set")
    platform.rotate_keys()
    Visitor(platform, lesson.link, user)
    expect_equal(len(platform.requests("/jwks")), 2, "Requests for the key set after a rotation")


@check("sites that share an issuer, and deployments, stay apart")
def shared_issuer(world: World):
    first, server = world.connect(Canvas())
    second = Canvas(issuer=first.issuer)
    second.deployments.append("second deployment")
    world.connect(second, server)
    courses = [(first, first.add_course("First")), (second, second.add_course("Second"))]
    courses.append((second, second.add_course("Third", deployment="second deployment")))
    # The same ids on another site are another course and another person.
    second.courses[courses[0][1].id], courses[1][1].id = courses[1][1], courses[0][1].id
    expect_equal(len({Instructor(platform, course).path for platform, course in courses}), 3, "The number of classes")
    user, links = courses[0][1].enrol("Learner 01"), [course.add_link(LAB) for _, course in courses]
    courses[1][1].enrol(user)
    Visitor(first, links[0], user).solve_steps()
    expect("Item 1 is stored" in Visitor(second, links[1], user).page.text, "A user of another site has got the learner's work.")
    expect_refusal(world, Client().open(second.launch(links[1], user, sign=first.key.sign).url), "has no key")


@check("only roles in the course count")
def roles(world: World):
    lesson = Class(world, Canvas())
    platform, course, path = lesson.platform, lesson.course, lesson.instructor.path

    def access(user) -> list[bool]:
        visitor = Visitor(platform, lesson.link, user)
        return [visitor.get(f"{path}/{page}").status == 200 for page in ("people", "settings")]

    expect_equal(access(course.enrol("Learner", names.INSTITUTION + names.LEARNER)), [False, False], "A learner who teaches elsewhere")
    expect_equal(access(course.enrol("Assistant", names.ASSISTANT)), [True, False], "An assistant")
    colleague = course.enrol("Colleague", names.INSTRUCTOR)
    expect_equal(access(colleague), [True, True], "An instructor")
    expect_equal(access(course.enrol(colleague, names.LEARNER)), [False, False], "A former instructor")
    expect_refusal(world, Client().open(platform.launch(lesson.link, course.enrol("Outsider", names.INSTITUTION)).url), "role")
    expect(lesson.instructor.send(f"{lesson.server.url}/classes", {"do": "create", "name": "X"}).status == 403, "An instructor administers.")


@check("people without a name, or with the same one, are different people")
def same_names(world: World):
    lesson = Class(world, Canvas())
    for name in ("Same Name", "Same Name", None, None):
        learner = lesson.learner(name)
        expect("Item 1 is stored" in learner.page.text, f"A newcomer called {name} has got somebody's work.")
        learner.solve_steps()


@check("a copied course is a new class")
def copied_course(world: World):
    lesson = Class(world, Canvas())
    copy = lesson.platform.add_course("Next term", copy_of=lesson.course)
    Visitor(lesson.platform, copy.links[0], copy.enrol("Next learner"))
    instructor = Instructor(lesson.platform, copy)
    expect(instructor.path != lesson.instructor.path, "The copy leads to the old class.")
    expect("Next learner" in instructor.people and "Next learner" not in lesson.instructor.people, "The learner is in the wrong class.")
    expect(instructor.get(lesson.instructor.path).status != 200, "The copy's instructor can open the old class.")
