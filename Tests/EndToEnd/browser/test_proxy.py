"""The pages behind the manual's nginx example."""

import shlex
from urllib.parse import urlsplit

import pytest
from support.browser import PROXY_HOST
from support.program import free_port
from support.proxy import example, nginx

from .samples import serve

LAB = "labs/scale-out/overview"


@pytest.mark.slow
def test_behind_nginx(browser, program, tmp_path):
    """A learner can work behind a proxy with TLS and a path prefix."""
    port = free_port()
    command = shlex.split(
        example("--public-url https://example.org/shardlab/", {"example.org": f"{PROXY_HOST}:{port}"}), comments=True
    )
    url = command[command.index("--public-url") + 1]
    with serve(program, "--public-url", url) as site, nginx(tmp_path, port, site.address):
        learner, instructor = (browser.person(url, thumbnails=True, ignore_https_errors=True) for _ in range(2))
        outside = []
        for person in (learner, instructor):
            person.page.on("request", lambda request: request.url.startswith(url) or outside.append(request.url))

        instructor.open(site.instructor_link)
        assert instructor.page.url.startswith(url + "classes/"), "The printed link does not lead to the dashboard."
        code = instructor.page.locator(".join-code").first.inner_text()

        learner.open(LAB)
        learner.page.get_by_role("link", name="Enter a join code").click()
        learner.field("Join code").fill(code.lower())
        learner.press("Continue")
        learner.field("Name").fill("Learner 07")
        learner.press("Join")
        assert learner.page.url == url + LAB, f"Joining leads to {learner.page.url}, not to the lab."
        assert "save your personal link" in learner.text, "A new learner is not told to save their link."
        learner.faults.clear()  # The lab's page was refused at first.
        learner.type("6 * 7")
        assert "42" in learner.answers[-1], "The input is not answered."
        learner.type("wait('1m')")
        learner.wait_for_scene()

        learner.open("account")
        link = learner.page.locator("#own-link").inner_text()
        assert link.startswith(url + "me/"), f"The personal link is {link}."
        scopes = {(cookie["secure"], cookie["path"]) for cookie in learner.context.cookies()}
        assert scopes == {(True, urlsplit(url).path)}, f"The cookies have the scopes {scopes}."
        learner.page.get_by_role("link", name="Sign out").click()
        learner.press("Sign out")
        assert "Learner 07" not in learner.text, "The learner is still signed in."
        learner.open(link)
        learner.open(LAB)
        assert "42" in learner.answers[0], "The personal link does not lead back to the work."
        assert not outside, f"These requests are outside {url}: {outside}"
        assert not learner.faults + instructor.faults, f"The browser reports {learner.faults + instructor.faults}."
