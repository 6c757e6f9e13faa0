"""Launches that must be refused, each with its reason on the page and in the log."""

import time

import pytest

from .lms import Canvas, Client, Moodle, signing
from .lms.names import CORE
from .people import Class, assert_refused


def assert_signed_out(client: Client, url: str):
    assert client.send(f"{url}/account").status != 200, "A refused launch has signed somebody in."


def test_wrong_tokens(world):
    """A token with a wrong signature, algorithm, issuer, audience, nonce or time is rejected."""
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
        *(
            ("algorithm", {"sign": lambda claims, name=name: platform.key.sign(claims, name)})
            for name in ("none", "HS256", "RS512")
        ),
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
        assert_refused(world, client.open(platform.launch(lesson.link, user, **options).url), reason)
        assert_signed_out(client, lesson.server.url)


def test_replays(world):
    """A launch that is replayed, or continued in another browser, is rejected."""
    lesson = Class(world, Moodle())
    platform, user = lesson.platform, lesson.course.enrol("Learner 01")
    client, other = Client(), Client()
    form = client.open(platform.launch(lesson.link, user).url, until="id_token")
    assert_refused(world, other.submit(form, resent="1"), "another browser")
    assert_signed_out(other, lesson.server.url)

    second = client.open(platform.launch(lesson.link, user).url, until="id_token")
    assert_refused(world, client.submit(form, state=second.forms[0].fields["state"]), "nonce")
    assert_refused(world, client.submit(form, state=form.forms[0].fields["state"][:-2]), "not started")

    # A replay must fail even with the login's cookies, which the launch deletes.
    other.cookies = {host: dict(jar) for host, jar in client.cookies.items()}
    assert client.submit(form).status == 200, "The rejected requests invalidated the real launch."
    assert_refused(world, other.submit(form), "already")
    assert_signed_out(other, lesson.server.url)


def test_hostile_text(world):
    """Text from a platform is escaped in the page and in the log."""
    lesson = Class(world, Moodle())
    claims = {CORE + "deployment_id": "<script>alert(1)</script>\nforged line\x1b[2J"}
    page = Client().open(lesson.platform.launch(lesson.link, lesson.course.enrol("Learner 01"), claims=claims).url)
    assert_refused(world, page, "forged line")
    assert "<script>alert" not in page.source, "The page contains the platform's markup."
    assert "\nforged" not in world.log and "\x1b" not in world.log, (
        "The log contains the platform's control characters."
    )


def test_bad_key_sets(world):
    """A launch fails if the key set redirects, is too large or is unreachable."""
    server, stranger = world.server, world.stranger()
    cases = {
        "307": lambda platform: platform.redirect("/jwks", stranger),
        "larger than": lambda platform: platform.flood("/jwks"),
        "Cannot reach": lambda platform: platform.fail("/jwks"),
    }
    for reason, start_fault in cases.items():
        platform, _ = world.connect(Moodle(), server)
        course, fault = platform.add_course(), start_fault(platform)
        link, user = course.add_link("test/items"), course.enrol("Learner 01")
        assert_refused(world, Client().open(platform.launch(link, user).url), reason)
        fault.times = 0
        assert Client().open(platform.launch(link, user).url).status == 200, (
            f"Launches do not recover after {reason!r}."
        )


@pytest.mark.slow
def test_hanging_key_set(world):
    """A launch times out if the request for the key set hangs."""
    platform, _ = world.connect(Moodle())
    course = platform.add_course()
    platform.hang("/jwks")
    assert_refused(
        world, Client().open(platform.launch(course.add_link("test/items"), course.enrol("Learner 01")).url), "Timeout"
    )
