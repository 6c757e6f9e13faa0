"""LTI behind a proxy, and on several servers."""

import signal

import pytest
from support.browser import PROXY_HOST
from support.program import free_port
from support.proxy import nginx
from support.waiting import eventually

from .frames import in_new_window, picker_user
from .lms import Canvas, Client, Moodle, names
from .people import Class, Visitor, assert_refused
from .servers import LAB, Balancer
from .world import World


def test_behind_nginx(world, browser, tmp_path):
    """Deep linking, launches and grades work with HTTPS and a path prefix."""
    port = free_port()
    server = world.own_server(public_url=f"https://{PROXY_HOST}:{port}/shardlab/")
    world.start(nginx(tmp_path, port, server.address))
    platform, _ = world.connect(Canvas(), server)
    # The platform does not trust the proxy's certificate.
    platform.tool.jwks_url = f"{server.address}/shardlab/lti/jwks"
    course = platform.add_course()
    instructor, framed = picker_user(browser, ignore_https_errors=True), browser.person(ignore_https_errors=True)
    instructor.open(platform.launch(course, course.enrol("Instructor", names.INSTRUCTOR)).frame_url)
    frame = instructor.page.frame_locator("iframe")
    frame.get_by_role("radio", name="Four items").check()
    frame.get_by_role("button", name="Add lab").click()
    frame.get_by_text("Links added: 1").wait_for()
    link, user = course.links[0], course.enrol("Learner 01")
    assert link.url == f"{server.url}/lti/launch"

    framed.open(platform.launch(link, user).frame_url)
    learner = in_new_window(framed)
    learner.page.wait_for_url(f"{server.url}/labs/{LAB}")
    learner.type("db.items.insertOne({})")
    learner.press("Check")
    eventually(lambda: link.line_item.grade(user) == 5, "the grade")
    scopes = {(cookie["secure"], cookie["path"]) for cookie in learner.context.cookies()}
    assert scopes == {(True, "/shardlab/")}
    assert instructor.faults + framed.faults + learner.faults == []


def two_servers(world: World, postgres) -> tuple[Class, Balancer]:
    store, balancer = postgres.new_database(), world.start(Balancer())
    balancer.servers += [world.own_server(public_url=balancer.address, store=store) for _ in range(2)]
    return Class(world, Moodle(), balancer.servers[0]), balancer


def test_requests_alternate_between_servers(world, postgres):
    """Launches, deep linking, grades and the roster work across two servers on PostgreSQL."""
    lesson, balancer = two_servers(world, postgres)
    platform = lesson.platform
    assert balancer.routed[0][1] is not balancer.routed[1][1], "Login and launch went to the same server."
    keys = [Client().send(f"{server.address}/lti/jwks").source for server in balancer.servers]
    assert keys[0] == keys[1]

    form = Client().open(platform.launch(lesson.course, lesson.instructor.user).url, until="id_token")
    picker = Client().submit(form)
    assert "Links added: 1" in Client().submit(picker, do="add", lab="scale-out/overview").text, "Deep linking fails."
    for _ in balancer.servers:
        assert_refused(world, Client().submit(form), "already")

    learners = [lesson.learner(f"Learner {number:02}") for number in range(1, 5)]
    lesson.course.enrol("Absent learner")
    for first in range(4):
        for learner in learners[first:]:
            learner.solve_steps()
    for steps, learner in enumerate(learners, start=1):
        lesson.wait_for_grade(learner, 25 * steps)
    lesson.instructor.press("roster")
    eventually(lambda: "Absent learner" in lesson.instructor.people, "the roster", interval=0.1)
    lesson.assert_rising_scores()
    assert {request.status for request in platform.requests("/scores")} == {200}


@pytest.mark.slow
def test_takeover(world, postgres):
    """If a server is killed while it sends a score, another server sends it."""
    lesson, balancer = two_servers(world, postgres)
    learner = lesson.learner()
    fault = lesson.platform.hang("/scores")
    learner.solve_steps()
    eventually(lambda: fault.times < -1, "a score to hang")
    for server in balancer.servers:
        server.stop(signal.SIGKILL)
    fault.times = 0
    balancer.servers.append(world.own_server(public_url=balancer.address, store=lesson.server.store[1]))
    lesson.wait_for_grade(learner, 25)
    Visitor(lesson.platform, lesson.link, learner.user).solve_steps()
    lesson.wait_for_grade(learner, 50)
