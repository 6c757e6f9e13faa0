"""A class that came through LTI under an earlier release keeps its people, its grades and its link to the platform."""

import json

import pytest
from support.paths import RELEASED, releases_with
from support.waiting import eventually

from .people import Instructor, Visitor
from .released import restore

VERSIONS = releases_with("lti")


@pytest.mark.parametrize("version", VERSIONS)
def test_class_continues(world, sample, version):
    platform, course, recorded = restore(world, RELEASED / version / "lti")
    users, link = {user.name: user for user in course.roles}, course.links[0]
    instructor = Instructor(platform, course, users["Instructor"])
    assert instructor.get(f"{instructor.path}/grades.csv?form=plain").source == recorded["grades"]
    assert json.loads(instructor.get("/lti/jwks").source) == recorded["keys"]
    if version not in sample(VERSIONS[-2:], VERSIONS):
        return

    learner = Visitor(platform, link, users["Learner 02"])
    learner.solve_steps()
    eventually(lambda: link.line_item.grade(learner.user) == 75, "the grade for a third step")
    instructor.wait_until_idle()
    assert {score["userId"] for score in link.line_item.scores} == {learner.user.id}, "Old grades were sent again."
    assert course.line_items == [link.line_item]
