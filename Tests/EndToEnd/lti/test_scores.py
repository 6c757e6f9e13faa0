"""Which scores reach the platform's gradebook."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from support.waiting import eventually

from .lms import Canvas, Moodle, names
from .lms.courses import Result
from .people import Class, Instructor, Visitor
from .servers import LAB


def test_grade_rises_with_each_step(world, kind):
    """Grades rise with each step, and staff get none."""
    lesson = Class(world, kind())
    lesson.column.allowed_attempts = 1
    learner = lesson.learner()
    Visitor(lesson.platform, lesson.link, lesson.course.enrol("Assistant", names.ASSISTANT)).solve_steps()
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    lesson.platform.expire_tokens()
    learner.solve_steps()
    lesson.wait_for_grade(learner, 50)
    learner.solve_steps(2)
    lesson.wait_for_grade(learner, 100)
    lesson.instructor.wait_until_idle()
    lesson.assert_rising_scores()
    assert {request.json["userId"] for request in lesson.platform.requests("/scores")} == {learner.user.id}
    for score in lesson.column.scores:
        assert score["gradingProgress"] == "FullyGraded" and ("submission" in score or not score["scoreGiven"]), (
            f"A score is incomplete: {score}"
        )
    comments = lesson.column.results[learner.user.id].comments
    assert len(comments) == len(set(comments))


def test_manual_grade(world, kind):
    """A grade that was entered on the platform is kept."""
    lesson = Class(world, kind())
    learner = lesson.learner()
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    lesson.instructor.wait_until_idle()
    lesson.column.grade_manually(learner.user, 90)
    learner.solve_steps()
    eventually(lambda: lesson.instructor.queue["kept"] == 1, "a kept grade", interval=0.1)
    lesson.instructor.wait_for_text("90 of 100")
    assert lesson.column.grade(learner.user) == 90


def test_override_in_moodle(world):
    """A score that Moodle accepts but hides behind an override is not counted as sent."""
    lesson = Class(world, Moodle())
    learner = lesson.learner()
    lesson.column.grade_manually(learner.user, 20)
    learner.solve_steps()
    lesson.instructor.wait_for_text("entered there")
    lesson.instructor.wait_until_idle()
    lesson.instructor.press("replace-all")
    lesson.instructor.wait_for_text("override")
    assert [lesson.instructor.queue[state] for state in ("sent", "kept")] == [0, 1]


def test_multiplier(world):
    """A grade that Moodle has multiplied is still updated, even if the multiplier is set later."""
    lesson = Class(world, Moodle())
    learner = lesson.learner()
    for multiplier, grade in ((1, 25), (0.8, 40), (0.8, 60)):
        lesson.instructor.wait_until_idle()
        lesson.column.set_multiplier(multiplier)
        learner.solve_steps()
        lesson.wait_for_grade(learner, grade)
    lesson.instructor.wait_for_text("shows it as 40 of 100")


def test_excuse_in_canvas(world):
    """An excuse stays until the instructor replaces it."""
    lesson = Class(world, Canvas())
    learner = lesson.learner()
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    lesson.instructor.wait_until_idle()
    lesson.column.excuse(learner.user)
    learner.solve_steps()
    lesson.instructor.wait_for_text("was excused")
    assert lesson.column.results[learner.user.id].is_excused
    lesson.instructor.press("replace-all")
    lesson.wait_for_grade(learner, 50)


@pytest.mark.slow
def test_excuse_in_shardlab(world, kind):
    """An excuse clears the score, which returns when the excuse is removed."""
    lesson = Class(world, kind())
    learner = lesson.learner()
    learner.solve_steps()
    lesson.wait_for_grade(learner, 25)
    gradebook = lesson.instructor.get(f"{lesson.instructor.path}/gradebook").source
    path = re.search(f'href="([^"]*/grades/{LAB})"', gradebook)[1]
    lesson.instructor.post(path, do="excuse", reason="Ill")
    eventually(lambda: lesson.column.grade(learner.user) is None, "the cleared grade")
    lesson.instructor.wait_for_text("no grade")
    lesson.instructor.post(path, do="clear")
    lesson.wait_for_grade(learner, 25)


def test_late_policy_in_canvas(world):
    """Late work loses ShardLab's penalty, and not Canvas's as well."""
    lesson = Class(world, Canvas())
    lesson.column.due, lesson.column.late_penalty = "2020-01-01T12:00:00Z", 0.1
    learner = lesson.learner()
    lesson.instructor.wait_until_idle()
    rules = {"graded": "on", "mode": "lab", "due": "2020-02-01T12:00", "closes": "2090-01-01T12:00", "late-percent": 50}
    lesson.instructor.post(f"{lesson.instructor.path}/labs/{LAB}", do="save", **rules)
    learner.solve_steps(2)
    lesson.wait_for_grade(learner, 25)


def test_later_timestamp(world, kind):
    """A score with a later timestamp on the platform is kept."""
    lesson = Class(world, kind())
    # Without the result scope, ShardLab only learns of the later timestamp from the refusal.
    lesson.platform.tool.scopes.remove(names.RESULT_SCOPE)
    learner = lesson.learner()
    lesson.column.results[learner.user.id] = Result(75, datetime.now(UTC) + timedelta(hours=1))
    learner.solve_steps()
    eventually(lambda: lesson.instructor.queue["kept"] == 1, "a kept grade", interval=0.1)
    assert lesson.column.grade(learner.user) == 75


def test_refusals(world):
    """Rejected scores are shown, and can be sent again."""
    lesson = Class(world, Canvas())
    lesson.column.is_published = False
    learner, leaver = lesson.learner(), lesson.learner("Learner 02")
    lesson.instructor.wait_until_idle()
    del lesson.course.roles[leaver.user]
    learner.solve_steps()
    leaver.solve_steps()
    lesson.instructor.wait_for_text("not published")
    lesson.instructor.wait_for_text("not a student")
    lesson.column.is_published = True
    lesson.instructor.press("send")
    lesson.wait_for_grade(learner, 25)


def test_locked_column(world):
    """Moodle's errors for a locked column are not taken for an outage."""
    lesson = Class(world, Moodle())
    lesson.column.is_locked = True
    learner = lesson.learner()
    learner.solve_steps()
    lesson.instructor.wait_for_text("is locked")
    assert "problem" not in lesson.instructor.queue
    lesson.column.is_locked = False
    lesson.send_again_until(learner, 25)


def test_withheld_scope(world, kind):
    """A missing scope is reported, and does not block requests that use other scopes."""
    lesson = Class(world, kind())
    learner = lesson.learner()
    lesson.instructor.wait_until_idle()
    lesson.platform.tool.scopes = {names.RESULT_SCOPE}
    lesson.platform.expire_tokens()
    learner.solve_steps()
    lesson.instructor.wait_for_text("permission")
    lesson.platform.tool.scopes = {names.SCORE_SCOPE}
    lesson.send_again_until(learner, 25)


def test_column_without_launch(world):
    """A column is found by its resource id, on any page."""
    platform, _ = world.connect(Canvas())
    course = platform.add_course()
    in_module = course.add_link(LAB, points=None)
    learner = Visitor(platform, in_module, course.enrol("Learner 01"))
    learner.solve_steps()
    assert course.line_items == []
    for number in range(25):
        course.add_line_item({"label": f"Quiz {number}", "scoreMaximum": 10, "resourceId": f"quiz-{number}"})
    column = course.add_link(LAB).line_item
    Instructor(platform, course)
    eventually(lambda: column.grade(learner.user) == 25, "the grade")


def test_copied_course(world):
    """A copied course gets its own grades."""
    lesson = Class(world, Moodle())
    copy = lesson.platform.add_course("Next term", copy_of=lesson.course)
    learner = Visitor(lesson.platform, copy.links[0], copy.enrol("Next learner"))
    learner.solve_steps()
    eventually(lambda: copy.line_items[0].grade(learner.user) == 25, "the grade in the copy")
    assert lesson.column.scores == []
