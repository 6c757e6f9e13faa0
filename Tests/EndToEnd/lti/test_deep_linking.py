"""What an instructor's choice of labs sends to the platform."""

from .lms import Client, Moodle, names
from .people import Class, Visitor, assert_refused
from .servers import LAB

OTHER_LAB = "scale-out/overview"


def choose(lesson: Class, settings: dict | None = None, **fields):
    """The last page, and the items that the platform received. Each request comes from a browser without cookies."""
    launch = lesson.platform.launch(lesson.course, lesson.instructor.user, settings=settings or {})
    page = Client().submit(Client().open(launch.url), **{"do": "add", **fields})
    return page, launch.response and launch.response[names.DEEP + "content_items"]


def test_one_link(world, kind):
    """A link names the lab, has a gradebook column, and opens in a new window."""
    lesson = Class(world, kind())
    expected = {
        "type": "ltiResourceLink",
        "title": "Four items",
        "url": f"{lesson.server.url}/lti/launch",
        "custom": {"lab": LAB, "due": names.DUE_VARIABLE, "user_due": names.USER_DUE_VARIABLE},
        "lineItem": {"scoreMaximum": 20, "label": "Four items", "resourceId": LAB},
        "window": {"targetName": "_blank"},
    }
    assert choose(lesson, lab=LAB)[1] == [expected]
    learner = Visitor(lesson.platform, lesson.course.links[-1], lesson.course.enrol("Learner 01"))
    assert "Item 1 is stored" in learner.page.text, "The link does not open its lab."


def test_settings(world):
    """The platform's settings are followed."""
    lesson = Class(world, Moodle())
    items = choose(lesson, lab=[LAB, OTHER_LAB, LAB])[1]
    assert [(item["custom"]["lab"], item["lineItem"]["scoreMaximum"]) for item in items] == [(LAB, 20), (OTHER_LAB, 25)]
    assert choose(lesson, do="cancel", lab=LAB)[1] == []
    plain = {"accept_lineitem": False, "accept_presentation_document_targets": ["iframe"], "data": None}
    assert set(choose(lesson, plain, lab=LAB)[1][0]) == {"type", "title", "url", "custom"}
    cases = [
        ({"accept_multiple": False}, [LAB, OTHER_LAB], "only one lab"),
        ({"accept_multiple": None}, [LAB, OTHER_LAB], "only one lab"),
        ({}, [], "Choose a lab first"),
        ({}, [LAB, "../missing"], "no longer available"),
    ]
    for changes, labs, message in cases:
        page, items = choose(lesson, changes, lab=labs)
        assert page.status == 400 and message in page.text and items is None, (
            f"{labs} with {changes} gives {page.status}, {items}."
        )


def test_rejects_non_instructors_and_invalid_requests(world):
    """Only an instructor may choose, and only with a valid request."""
    lesson = Class(world, Moodle())
    platform, course = lesson.platform, lesson.course
    for roles in (names.INSTITUTION + names.LEARNER, names.ASSISTANT):
        assert_refused(
            world, Client().open(platform.launch(course, course.enrol("Refused", roles)).url), "Only an instructor"
        )
    for reason, changes in {
        "return address": {"deep_link_return_url": "javascript:alert(1)"},
        "LTI links": {"accept_types": ["file"]},
    }.items():
        assert_refused(
            world, Client().open(platform.launch(course, lesson.instructor.user, settings=changes).url), reason
        )

    colleague, client = course.enrol("Colleague", names.INSTRUCTOR), Client()
    picker = client.open(platform.launch(course, colleague).url)
    assert client.send(f"{lesson.server.url}/account").status != 200, "Deep linking has signed somebody in."
    assert_refused(
        world,
        client.submit(picker, do="add", lab=LAB, ticket="X" + picker.forms[0].fields["ticket"][1:]),
        "not started",
    )
    # In Moodle, a launch as a learner may be a switched role. Only the roster shows that the role is gone.
    course.enrol(colleague, names.LEARNER)
    lesson.instructor.press("roster")
    lesson.instructor.wait_until_idle()
    assert_refused(world, client.submit(picker, do="add", lab=LAB), "Only an instructor")
    assert len(course.links) == 1
