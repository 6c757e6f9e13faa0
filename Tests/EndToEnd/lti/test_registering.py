"""Dynamic registration."""

import json

import pytest
from support.waiting import eventually

from .lms import Canvas, Client, Moodle, names
from .lms.model import Model
from .people import Visitor, assert_refused
from .servers import LAB, ShardLab


def invitation(server: ShardLab) -> str:
    return json.loads(server.lti("invite", "--public-url", server.url, "--json"))["url"]


def assert_working(platform: Model):
    course = platform.add_course()
    link, user = course.add_link(LAB), course.enrol("Learner 01")
    learner = Visitor(platform, link, user)
    assert "Learner 01" in learner.get("/account").text, "The platform was not asked for names."
    learner.solve_steps()
    eventually(lambda: link.line_item.grade(user) == 25, "the grade")


def test_code_registers_one_platform(world, kind):
    """A code registers one platform, which then works."""
    server, platform, late = world.server, world.start(kind()), world.start(Moodle())
    url = invitation(server)
    page = Client().open(platform.registration_url(url))
    assert page.status == 200
    assert platform.tool.scopes == names.SCOPES
    assert_working(platform)
    assert_refused(world, Client().open(late.registration_url(url)), "not valid")
    assert late.requests("") == []


def test_update(world):
    """Moodle offers to update a tool that it already has, and then sends the same client ID."""
    platform, server = world.connect(Moodle())
    number = server.platform_number(platform.client_id)
    assert "ShardLab is registered" in Client().open(platform.registration_url(invitation(server))).text
    assert server.platform_number(platform.client_id) == number
    assert_working(platform)


def test_no_code(world):
    """Without a valid code, the server makes no request to the platform."""
    server, stranger = world.server, world.stranger()
    invitation(server)
    for code in ("", "code=&", "code=guess&"):
        assert_refused(
            world,
            Client().open(f"{server.url}/lti/register?{code}openid_configuration={stranger.address}/"),
            "not valid",
        )


def test_failures(world):
    """A failure is explained, and does not use up the code."""
    server, platform, stranger = world.server, world.start(Canvas()), world.stranger()
    # Brightspace sends no token.
    platform.registration_token = None
    url = platform.registration_url(invitation(server))
    cases = {
        "The domain is blocked": lambda: platform.refuse_registration("The domain is blocked"),
        "307": lambda: platform.redirect("/openid-configuration", stranger, times=1),
        "larger than": lambda: platform.flood("/openid-configuration", times=1),
        "another issuer": lambda: platform.configuration.update(issuer=stranger.address),
        "registration endpoint": lambda: platform.configuration.update(registration_endpoint="ftp://localhost/"),
    }
    for reason, start_fault in cases.items():
        start_fault()
        assert_refused(world, Client().open(url), reason)
        platform.configuration.clear()
    platform.reports_deployment = False
    assert "deployment ID" in Client().open(url).text, "Nothing says that the deployment is missing."
    server.lti("update", server.platform_number(platform.client_id), "--deployment", platform.deployments[0])
    assert_working(platform)


@pytest.mark.slow
def test_in_frame(world, browser, screenshot):
    """The Finish button tells the platform to close its frame."""
    server, platform, person = world.server, world.start(Moodle()), browser.person(width=800, height=500)
    person.open(platform.registration_url(invitation(server), in_frame=True))
    screenshot(person, "registered")
    person.page.frame_locator("iframe").get_by_role("button", name="Finish").click()
    eventually(lambda: person.page.title() == "org.imsglobal.lti.close", "the message to the platform")
    assert person.faults == []
