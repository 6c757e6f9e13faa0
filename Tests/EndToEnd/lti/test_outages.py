"""Platforms that are down, slow, or name addresses that nobody has registered."""

from abilities import expect
from checks import World, check, eventually, expect_equal
from lms import Canvas, Moodle, names
from lms.listener import Response
from people import Class, Visitor
from servers import Balancer


def wait_for_problem(lesson: Class):
    eventually(lambda: "problem" in lesson.instructor.queue, True, "The instructor sees a problem")


@check("an outage, a crash of the server and a new key lose no grade")
def outage(world: World):
    balancer = world.start(Balancer())
    balancer.servers.append(world.own_server(public_url=balancer.address))
    lesson = Class(world, Moodle(), balancer.servers[0])
    learners = [lesson.learner(f"Learner {number:02}") for number in range(1, 5)]
    lesson.instructor.wait_until_idle()
    lesson.platform.switch_off()
    for steps, learner in enumerate(learners, start=1):
        learner.solve_steps(steps)
    wait_for_problem(lesson)
    lesson.server.process.kill()
    lesson.server.process.wait()
    balancer.servers.append(world.own_server(public_url=balancer.address))
    lesson.server.lti("rotate-key")
    lesson.platform.switch_on()
    for steps, learner in enumerate(learners, start=1):
        lesson.wait_for_grade(learner, 25 * steps)
    lesson.expect_rising_scores()


@check("throttling and server errors only delay a grade")
def throttled(world: World):
    lesson = Class(world, Canvas())
    learner, platform = lesson.learner(), lesson.platform
    faults = [lambda: platform.throttle("/scores", 403), lambda: platform.throttle("/scores", 429)]
    faults.append(lambda: platform.fail("/scores", Response("<h1>Bad gateway</h1>", 502), times=1))
    for steps, start_fault in enumerate(faults, start=1):
        fault = start_fault()
        learner.solve_steps()
        lesson.wait_for_grade(learner, 25 * steps)
        expect_equal(fault.times, 0, "Faults that are left")


@check("a score whose response is lost counts once", Canvas, Moodle)
def lost_response(world: World, kind):
    lesson = Class(world, kind())
    lesson.column.allowed_attempts = 1
    learner = lesson.learner()
    lesson.platform.fail("/scores", is_handled=True, times=1)
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    lesson.instructor.wait_until_idle()
    expect_equal([lesson.instructor.queue[state] for state in ("sent", "refused", "kept")], [1, 0, 0], "Sent, refused and kept")


@check("a score that arrives late does not replace a newer one", Canvas, Moodle)
def late_score(world: World, kind):
    lesson = Class(world, kind())
    learner, platform = lesson.learner(), lesson.platform
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    # A gateway answers with an error, but delivers the request afterwards.
    fault = platform.fail("/scores", Response("Timeout", 504), times=1)
    learner.solve_steps()
    eventually(lambda: fault.times, 0, "Faults that are left")
    delayed = platform.requests("/scores")[-1]
    learner.solve_steps()
    lesson.wait_for_grade(learner, 75)
    expect(platform.handle(delayed).status in (400, 409), "The platform cannot tell that the delayed score is older.")
    expect_equal(lesson.column.grade(learner.user), 75, "The grade")


@check("addresses that are not registered are never called")
def unregistered(world: World):
    lesson, stranger = Class(world, Moodle()), world.stranger()
    lesson.instructor.wait_until_idle()
    claims = {
        names.GRADES: {"scope": sorted(names.GRADE_SCOPES), "lineitem": f"{stranger.address}/items/1", "lineitems": f"{stranger.address}/items"},
        names.ROSTER: {"context_memberships_url": f"{stranger.address}/members", "service_versions": ["2.0"]}}
    lesson.course.line_items.clear()
    Visitor(lesson.platform, lesson.link, lesson.course.enrol("Learner 01"), claims=claims).solve_steps()
    lesson.instructor.press("roster")
    eventually(lambda: "not a registered address" in lesson.instructor.queue["roster"].get("problem", ""), True, "The roster's problem")
    eventually(lambda: lesson.instructor.queue["refused"] > 0 or "problem" in lesson.instructor.queue, True, "The score's problem")


@check("redirects are not followed, and responses are limited")
def redirects(world: World):
    lesson, stranger = Class(world, Moodle()), world.stranger()
    learner, platform = lesson.learner(), lesson.platform
    lesson.instructor.wait_until_idle()
    faults = [lambda: platform.redirect("/scores", stranger), lambda: platform.redirect("/token", stranger), lambda: platform.flood("/scores")]
    for steps, start_fault in enumerate(faults, start=1):
        platform.expire_tokens()
        fault = start_fault()
        learner.solve_steps()
        eventually(lambda: fault.times < -1, True, "The fault has happened")
        fault.times = 0
        lesson.send_again_until(learner, 25 * steps)


@check("a platform that hangs delays neither learners nor other platforms", is_slow=True)
def hanging(world: World):
    slow = Class(world, Moodle())
    other = Class(world, Canvas(), slow.server)
    first, second = slow.learner(), other.learner()
    fault = slow.platform.hang("/scores")
    first.solve_steps()
    eventually(lambda: fault.times < -1, True, "A score hangs")
    first.solve_steps()
    second.solve_steps()
    other.wait_for_grade(second, 25)
    wait_for_problem(slow)
    fault.times = 0
    slow.wait_for_grade(first, 50)
