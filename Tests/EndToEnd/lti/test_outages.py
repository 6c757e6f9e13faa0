"""Platforms that are down, slow, or refer to unregistered addresses."""

import signal

import pytest
from support.waiting import eventually

from .lms import Canvas, Moodle, names
from .lms.listener import Response
from .people import Class, Visitor
from .servers import Balancer


def wait_for_problem(lesson: Class):
    eventually(lambda: "problem" in lesson.instructor.queue, "a problem on the instructor's page", interval=0.1)


def test_outage(world):
    """An outage, a crash of the server and a new key lose no grade."""
    balancer = world.start(Balancer())
    balancer.servers.append(world.own_server(public_url=balancer.address))
    lesson = Class(world, Moodle(), balancer.servers[0])
    learners = [lesson.learner(f"Learner {number:02}") for number in range(1, 5)]
    lesson.instructor.wait_until_idle()
    lesson.platform.switch_off()
    for steps, learner in enumerate(learners, start=1):
        learner.solve_steps(steps)
    wait_for_problem(lesson)
    lesson.server.stop(signal.SIGKILL)
    balancer.servers.append(world.own_server(public_url=balancer.address))
    lesson.server.lti("rotate-key")
    lesson.platform.switch_on()
    for steps, learner in enumerate(learners, start=1):
        lesson.wait_for_grade(learner, 25 * steps)
    lesson.assert_rising_scores()


@pytest.mark.slow
def test_throttling(world):
    """Throttling and server errors only delay a grade."""
    lesson = Class(world, Canvas())
    learner, platform = lesson.learner(), lesson.platform
    faults = [lambda: platform.throttle("/scores", 403), lambda: platform.throttle("/scores", 429)]
    faults.append(lambda: platform.fail("/scores", Response("<h1>Bad gateway</h1>", 502), times=1))
    for steps, start_fault in enumerate(faults, start=1):
        fault = start_fault()
        learner.solve_steps()
        lesson.wait_for_grade(learner, 25 * steps)
        assert fault.times == 0


def test_lost_response(world, kind):
    """A score whose response is lost counts once."""
    lesson = Class(world, kind())
    lesson.column.allowed_attempts = 1
    learner = lesson.learner()
    lesson.platform.fail("/scores", is_handled=True, times=1)
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    lesson.instructor.wait_until_idle()
    assert [lesson.instructor.queue[state] for state in ("sent", "refused", "kept")] == [1, 0, 0]


def test_late_score(world, kind):
    """A score that arrives late does not replace a newer one."""
    lesson = Class(world, kind())
    learner, platform = lesson.learner(), lesson.platform
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    # A gateway answers with an error, but delivers the request afterwards.
    fault = platform.fail("/scores", Response("Timeout", 504), times=1)
    learner.solve_steps()
    eventually(lambda: fault.times == 0, "the fault to be triggered")
    delayed = platform.requests("/scores")[-1]
    learner.solve_steps()
    lesson.wait_for_grade(learner, 75)
    assert platform.handle(delayed).status in (400, 409), "The platform cannot tell that the delayed score is older."
    assert lesson.column.grade(learner.user) == 75


def test_unregistered_addresses(world):
    """Addresses that are not registered are never called."""
    lesson, stranger = Class(world, Moodle()), world.stranger()
    lesson.instructor.wait_until_idle()
    claims = {
        names.GRADES: {
            "scope": sorted(names.GRADE_SCOPES),
            "lineitem": f"{stranger.address}/items/1",
            "lineitems": f"{stranger.address}/items",
        },
        names.ROSTER: {"context_memberships_url": f"{stranger.address}/members", "service_versions": ["2.0"]},
    }
    lesson.course.line_items.clear()
    Visitor(lesson.platform, lesson.link, lesson.course.enrol("Learner 01"), claims=claims).solve_steps()
    lesson.instructor.press("roster")
    eventually(
        lambda: "not a registered address" in lesson.instructor.queue["roster"].get("problem", ""),
        "the roster's problem",
        interval=0.1,
    )
    eventually(
        lambda: lesson.instructor.queue["refused"] > 0 or "problem" in lesson.instructor.queue,
        "the score's problem",
        interval=0.1,
    )


def test_redirects(world):
    """Redirects are not followed, and the size of responses is limited."""
    lesson, stranger = Class(world, Moodle()), world.stranger()
    learner, platform = lesson.learner(), lesson.platform
    lesson.instructor.wait_until_idle()
    faults = [
        lambda: platform.redirect("/scores", stranger),
        lambda: platform.redirect("/token", stranger),
        lambda: platform.flood("/scores"),
    ]
    for steps, start_fault in enumerate(faults, start=1):
        platform.expire_tokens()
        fault = start_fault()
        learner.solve_steps()
        eventually(lambda: fault.times < -1, "the fault to be triggered")
        fault.times = 0
        lesson.send_again_until(learner, 25 * steps)


@pytest.mark.slow
def test_hanging_platform(world):
    """A platform that hangs delays neither learners nor other platforms."""
    slow = Class(world, Moodle())
    other = Class(world, Canvas(), slow.server)
    first, second = slow.learner(), other.learner()
    fault = slow.platform.hang("/scores")
    first.solve_steps()
    eventually(lambda: fault.times < -1, "a score to hang")
    first.solve_steps()
    second.solve_steps()
    other.wait_for_grade(second, 25)
    wait_for_problem(slow)
    fault.times = 0
    slow.wait_for_grade(first, 50)
