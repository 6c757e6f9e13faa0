"""Dynamic registration."""

import json

from abilities import expect
from checks import World, check, eventually, expect_equal
from lms import Canvas, Client, Moodle, names
from lms.model import Model
from people import Visitor, expect_refusal
from servers import LAB, ShardLab


def invitation(server: ShardLab) -> str:
    return json.loads(server.lti("invite", "--public-url", server.url, "--json"))["url"]


def self_hosted(world: World, kind: type[Model]) -> Model:
    """A platform that is its own issuer. Hosted Canvas has a public issuer, which only unit tests use."""
    platform = world.start(kind())
    platform.issuer = platform.site.address
    return platform


def expect_working(platform: Model):
    course = platform.add_course()
    link, user = course.add_link(LAB), course.enrol("Learner 01")
    learner = Visitor(platform, link, user)
    expect("Learner 01" in learner.get("/account").text, "The platform was not asked for names.")
    learner.solve_steps()
    eventually(lambda: link.line_item.grade(user), 25, "The grade")


@check("a code registers one platform, which then works", Canvas, Moodle)
def registers(world: World, kind):
    server, platform, late = world.server, self_hosted(world, kind), world.start(Moodle())
    url = invitation(server)
    page = Client().open(platform.registration_url(url))
    expect_equal(page.status, 200, page.text)
    expect_equal(platform.tool.scopes, names.SCOPES, "The scopes")
    expect_working(platform)
    expect_refusal(world, Client().open(late.registration_url(url)), "not valid")
    expect_equal(late.requests(""), [], "Requests with a used code")


@check("without a code, nothing is called")
def no_code(world: World):
    server, stranger = world.server, world.stranger()
    invitation(server)
    for code in ("", "code=&", "code=guess&"):
        expect_refusal(world, Client().open(f"{server.url}/lti/register?{code}openid_configuration={stranger.address}/"), "not valid")


@check("a failure is explained, and does not use up the code")
def failures(world: World):
    server, platform, stranger = world.server, self_hosted(world, Canvas), world.stranger()
    # Brightspace sends no token.
    platform.registration_token = None
    url = platform.registration_url(invitation(server))
    cases = {
        "The domain is blocked": lambda: platform.refuse_registration("The domain is blocked"),
        "307": lambda: platform.redirect("/openid-configuration", stranger, times=1),
        "larger than": lambda: platform.flood("/openid-configuration", times=1),
        "another issuer": lambda: platform.configuration.update(issuer=stranger.address),
        "not a registered address": lambda: platform.configuration.update(registration_endpoint=stranger.address)}
    for reason, start_fault in cases.items():
        start_fault()
        expect_refusal(world, Client().open(url), reason)
        platform.configuration.clear()
    platform.reports_deployment = False
    expect("deployment ID" in Client().open(url).text, "Nothing says that the deployment is missing.")
    server.lti("update", server.platform_number(platform.client_id), "--deployment", platform.deployments[0])
    expect_working(platform)


@check("the page in the platform's frame closes it", needs_browser=True)
def in_frame(world: World):
    server, platform, person = world.server, world.start(Moodle()), world.person(width=800, height=500)
    person.open(platform.registration_url(invitation(server), in_frame=True))
    world.screenshot(person, "registered")
    person.page.frame_locator("iframe").get_by_role("button", name="Finish").click()
    eventually(person.page.title, "org.imsglobal.lti.close", "The message to the platform")
    expect_equal(person.faults, [], "Errors in the browser")
