"""What an instructor's choice of labs sends to the platform."""

from abilities import expect
from checks import World, check, expect_equal
from lms import Canvas, Client, Moodle, names
from people import Class, Visitor, expect_refusal
from servers import LAB

OTHER_LAB = "scale-out/overview"


def choose(lesson: Class, settings: dict | None = None, **fields):
    """The last page, and the items that the platform received. Each request comes from a browser without cookies."""
    launch = lesson.platform.launch(lesson.course, lesson.instructor.user, settings=settings or {})
    page = Client().submit(Client().open(launch.url), **{"do": "add", **fields})
    return page, launch.response and launch.response[names.DEEP + "content_items"]


@check("a link has the lab, a column and a new window", Canvas, Moodle)
def one_link(world: World, kind):
    lesson = Class(world, kind())
    expected = {
        "type": "ltiResourceLink", "title": "Four items", "url": f"{lesson.server.url}/lti/launch", "custom": {"lab": LAB},
        "lineItem": {"scoreMaximum": 20, "label": "Four items", "resourceId": LAB}, "window": {"targetName": "_blank"}}
    expect_equal(choose(lesson, lab=LAB)[1], [expected], "The items")
    learner = Visitor(lesson.platform, lesson.course.links[-1], lesson.course.enrol("Learner 01"))
    expect("Item 1 is stored" in learner.page.text, "The link does not open its lab.")


@check("the platform's settings are followed")
def settings(world: World):
    lesson = Class(world, Moodle())
    items = choose(lesson, lab=[LAB, OTHER_LAB, LAB])[1]
    expect_equal([(item["custom"]["lab"], item["lineItem"]["scoreMaximum"]) for item in items], [(LAB, 20), (OTHER_LAB, 25)], "The links")
    expect_equal(choose(lesson, do="cancel", lab=LAB)[1], [], "The items after Cancel")
    plain = {"accept_lineitem": False, "accept_presentation_document_targets": ["iframe"], "data": None}
    expect_equal(set(choose(lesson, plain, lab=LAB)[1][0]), {"type", "title", "url", "custom"}, "The fields of a plain link")
    cases = [
        ({"accept_multiple": False}, [LAB, OTHER_LAB], "only one lab"), ({"accept_multiple": None}, [LAB, OTHER_LAB], "only one lab"),
        ({}, [], "Choose a lab first"), ({}, [LAB, "../missing"], "no longer available")]
    for changes, labs, message in cases:
        page, items = choose(lesson, changes, lab=labs)
        expect(page.status == 400 and message in page.text and items is None, f"{labs} with {changes} gives {page.status}, {items}.")


@check("only an instructor may choose, and only with a valid request")
def refused(world: World):
    lesson = Class(world, Moodle())
    platform, course = lesson.platform, lesson.course
    for roles in (names.INSTITUTION + names.LEARNER, names.ASSISTANT):
        expect_refusal(world, Client().open(platform.launch(course, course.enrol("Refused", roles)).url), "Only an instructor")
    for reason, changes in {"return address": {"deep_link_return_url": "javascript:alert(1)"}, "LTI links": {"accept_types": ["file"]}}.items():
        expect_refusal(world, Client().open(platform.launch(course, lesson.instructor.user, settings=changes).url), reason)

    colleague, client = course.enrol("Colleague", names.INSTRUCTOR), Client()
    picker = client.open(platform.launch(course, colleague).url)
    expect(client.send(f"{lesson.server.url}/account").status != 200, "Deep linking has signed somebody in.")
    expect_refusal(world, client.submit(picker, do="add", lab=LAB, ticket="X" + picker.forms[0].fields["ticket"][1:]), "not started")
    Visitor(platform, lesson.link, course.enrol(colleague, names.LEARNER))
    expect_refusal(world, client.submit(picker, do="add", lab=LAB), "Only an instructor")
    expect_equal(len(course.links), 1, "The number of links")
