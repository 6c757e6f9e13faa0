"""LTI behind a proxy, and on several servers."""

from abilities import expect
from browser import PROXY_HOST
from checks import World, check, eventually, expect_equal
from lms import Canvas, Client, Moodle, names
from open_edx import in_new_window
from people import Class, Visitor, expect_refusal
from postgres import Postgres
from proxy import free_port, nginx
from servers import LAB, Balancer


@check("HTTPS and a path prefix", needs_browser=True)
def behind_nginx(world: World):
    port = free_port()
    server = world.own_server(public_url=f"https://{PROXY_HOST}:{port}/shardlab/")
    world.start(nginx(world.folder, port, server.address))
    platform, _ = world.connect(Canvas(), server)
    # The platform does not trust the proxy's certificate.
    platform.tool.jwks_url = f"{server.address}/shardlab/lti/jwks"
    course = platform.add_course()
    instructor, framed = (world.person(ignore_https_errors=True) for _ in range(2))
    instructor.open(platform.launch(course, course.enrol("Instructor", names.INSTRUCTOR)).frame_url)
    frame = instructor.page.frame_locator("iframe")
    frame.get_by_role("radio", name="Four items").check()
    frame.get_by_role("button", name="Add lab").click()
    frame.get_by_text("Links added: 1").wait_for()
    link, user = course.links[0], course.enrol("Learner 01")
    expect_equal(link.url, f"{server.url}/lti/launch", "The link's address")

    framed.open(platform.launch(link, user).frame_url)
    learner = in_new_window(framed)
    learner.page.wait_for_url(f"{server.url}/labs/{LAB}")
    learner.type("db.items.insertOne({})")
    learner.press("Check")
    eventually(lambda: link.line_item.grade(user), 5, "The grade")
    scopes = {(cookie["secure"], cookie["path"]) for cookie in learner.context.cookies()}
    expect_equal(scopes, {(True, "/shardlab/")}, "The cookies that are left")
    expect_equal(instructor.faults + framed.faults + learner.faults, [], "Errors in the browser")


def two_servers(world: World) -> tuple[Class, Balancer]:
    store, balancer = world.start(Postgres(fsync="off")).new_database(), world.start(Balancer())
    balancer.servers += [world.own_server(public_url=balancer.address, store=store) for _ in range(2)]
    return Class(world, Moodle(), balancer.servers[0]), balancer


@check("two servers on PostgreSQL take turns")
def alternating(world: World):
    lesson, balancer = two_servers(world)
    platform = lesson.platform
    expect(balancer.routed[0][1] is not balancer.routed[1][1], "Login and launch went to the same server.")
    keys = [Client().send(f"{server.address}/lti/jwks").source for server in balancer.servers]
    expect_equal(keys[0], keys[1], "The second server's keys")

    form = Client().open(platform.launch(lesson.course, lesson.instructor.user).url, until="id_token")
    picker = Client().submit(form)
    expect("Links added: 1" in Client().submit(picker, do="add", lab="scale-out/overview").text, "Deep linking fails.")
    for _ in balancer.servers:
        expect_refusal(world, Client().submit(form), "already")

    learners = [lesson.learner(f"Learner {number:02}") for number in range(1, 5)]
    lesson.course.enrol("Absent learner")
    for first in range(4):
        for learner in learners[first:]:
            learner.solve_steps()
    for steps, learner in enumerate(learners, start=1):
        lesson.wait_for_grade(learner, 25 * steps)
    lesson.instructor.press("roster")
    eventually(lambda: "Absent learner" in lesson.instructor.people, True, "The roster has arrived")
    lesson.expect_rising_scores()
    expect_equal({request.status for request in platform.requests("/scores")}, {200}, "The statuses of all scores")


@check("another server sends the score of one that was killed", is_slow=True)
def takeover(world: World):
    lesson, balancer = two_servers(world)
    learner = lesson.learner()
    fault = lesson.platform.hang("/scores")
    learner.solve_steps()
    eventually(lambda: fault.times < -1, True, "A score hangs")
    for server in balancer.servers:
        server.process.kill()
        server.process.wait()
    fault.times = 0
    balancer.servers.append(world.own_server(public_url=balancer.address, store=lesson.server.store[1]))
    lesson.wait_for_grade(learner, 25)
    Visitor(lesson.platform, lesson.link, learner.user).solve_steps()
    lesson.wait_for_grade(learner, 50)
