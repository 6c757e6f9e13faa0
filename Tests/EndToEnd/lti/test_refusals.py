"""Launches that must be refused, each with its reason on the page and in the log."""

import time

from abilities import expect
from checks import World, check
from lms import Canvas, Client, Moodle, signing
from lms.names import CORE
from people import Class, expect_refusal


def expect_signed_out(client: Client, url: str):
    expect(client.send(f"{url}/account").status != 200, "A refused launch has signed somebody in.")


@check("a token with a wrong signature, algorithm, party, nonce or time")
def wrong_tokens(world: World):
    lesson = Class(world, Canvas())
    platform, user, now = lesson.platform, lesson.course.enrol("Refused learner"), int(time.time())
    impostor = signing.Key(kid=platform.key.kid)

    def changed_after_signing(claims: dict) -> str:
        signature = platform.key.sign(claims).rsplit(".", 1)[1]
        return platform.key.sign(claims | {"sub": "another"}).rsplit(".", 1)[0] + "." + signature

    cases = [
        ("signature", {"sign": impostor.sign}),
        ("signature", {"sign": changed_after_signing}),
        ("has no key", {"sign": signing.Key().sign}),
        *(("algorithm", {"sign": lambda claims, name=name: platform.key.sign(claims, name)}) for name in ("none", "HS256", "RS512")),
        ("not a valid JWT", {"sign": lambda claims: "a.b"}),
        ("issuer", {"claims": {"iss": platform.site.address}}),
        ("issuer", {"login": {"iss": platform.site.address}}),
        ("not registered", {"login": {"client_id": "another"}}),
        ("audience", {"claims": {"aud": "another"}}),
        ("audience", {"claims": {"aud": [platform.client_id, "another"], "azp": "another"}}),
        ("deployment", {"claims": {CORE + "deployment_id": "another"}}),
        ("deployment", {"claims": {CORE + "deployment_id": None}}),
        ("nonce", {"claims": {"nonce": "another"}}),
        ("nonce", {"claims": {"nonce": None}}),
        ("expired", {"claims": {"iat": now - 7200, "exp": now - 3600}}),
        ("expires", {"claims": {"exp": None}}),
        ("future", {"claims": {"iat": now + 3600, "exp": now + 7200}}),
        ("version", {"claims": {CORE + "version": "1.1"}}),
        ("message type", {"claims": {CORE + "message_type": "LtiStartProctoring"}}),
        ("user ID", {"claims": {"sub": None}}),
        ("context", {"claims": {CORE + "context": None}}),
    ]
    for reason, options in cases:
        client = Client()
        expect_refusal(world, client.open(platform.launch(lesson.link, user, **options).url), reason)
        expect_signed_out(client, lesson.server.url)


@check("a launch that is replayed, or continued in another browser")
def replays(world: World):
    lesson = Class(world, Moodle())
    platform, user = lesson.platform, lesson.course.enrol("Learner 01")
    client, other = Client(), Client()
    form = client.open(platform.launch(lesson.link, user).url, until="id_token")
    expect_refusal(world, other.submit(form, resent="1"), "another browser")
    expect_signed_out(other, lesson.server.url)

    second = client.open(platform.launch(lesson.link, user).url, until="id_token")
    expect_refusal(world, client.submit(form, state=second.forms[0].fields["state"]), "nonce")
    expect_refusal(world, client.submit(form, state=form.forms[0].fields["state"][:-2]), "not started")

    # Even with the cookies of the login, which the launch deletes.
    other.cookies = {host: dict(jar) for host, jar in client.cookies.items()}
    expect(client.submit(form).status == 200, "The refusals have spoilt the real launch.")
    expect_refusal(world, other.submit(form), "already")
    expect_signed_out(other, lesson.server.url)


@check("a platform's text stays text in the page and the log")
def hostile_text(world: World):
    lesson = Class(world, Moodle())
    claims = {CORE + "deployment_id": "<script>alert(1)</script>\nforged line\x1b[2J"}
    page = Client().open(lesson.platform.launch(lesson.link, lesson.course.enrol("Learner 01"), claims=claims).url)
    expect_refusal(world, page, "forged line")
    expect("<script>alert" not in page.source, "The page contains the platform's markup.")
    expect("\nforged" not in world.log and "\x1b" not in world.log, "The log contains the platform's control characters.")


@check("a key set that redirects, is too large or is down")
def bad_key_sets(world: World):
    server, stranger = world.server, world.stranger()
    cases = {
        "307": lambda platform: platform.redirect("/jwks", stranger), "larger than": lambda platform: platform.flood("/jwks"),
        "Cannot reach": lambda platform: platform.fail("/jwks")}
    for reason, start_fault in cases.items():
        platform, _ = world.connect(Moodle(), server)
        course, fault = platform.add_course(), start_fault(platform)
        link, user = course.add_link("test/items"), course.enrol("Learner 01")
        expect_refusal(world, Client().open(platform.launch(link, user).url), reason)
        fault.times = 0
        expect(Client().open(platform.launch(link, user).url).status == 200, f"Launches do not recover after {reason!r}.")


@check("a key set that never arrives", is_slow=True)
def hanging_key_set(world: World):
    platform, _ = world.connect(Moodle())
    course = platform.add_course()
    platform.hang("/jwks")
    expect_refusal(world, Client().open(platform.launch(course.add_link("test/items"), course.enrol("Learner 01")).url), "Timeout")
