"""Exported handouts, opened from disk."""


import pytest
from support.accessibility import findings
from support.first_lab import LAB_ID

OVERFLOWING = """() => [...document.querySelectorAll('main :is(pre, li, table, svg.scene)')]
    .filter(part => Math.max(part.getBoundingClientRect().right, part.scrollWidth) > innerWidth + 1)
    .map(part => part.outerHTML.slice(0, 100))"""


@pytest.mark.slow
def test_handout(browser, program, tmp_path):
    """A learner can read and print a handout without a server."""
    program.output("export", LAB_ID, "--answers", "-o", "site")
    person = browser.person((tmp_path / "site").as_uri() + "/", width=320)
    page = person.page
    person.open("index.html")
    page.get_by_role("link", name="appendix A.2").click()
    assert person.sees(page.locator("#reading-2 h2")), "The link does not lead to the further reading."
    page.get_by_role("link", name="Print version").click()
    page.wait_for_url("**/print.html")
    assert not person.faults, f"The page violates its content security policy: {person.faults}"
    assert page.evaluate("document.documentElement.scrollWidth") <= 320, "The page is wider than a phone."
    found = findings(person)
    assert not found, "\n".join(found)

    # The text of an A4 page is 650 pixels wide.
    page.set_viewport_size({"width": 650, "height": 900})
    page.emulate_media(media="print", color_scheme="dark")
    assert page.evaluate("getComputedStyle(document.body).color") == "rgb(21, 26, 35)", "Print is not dark on light."
    cut = page.evaluate(OVERFLOWING)
    assert not cut, f"This is clipped in print: {cut}"


@pytest.mark.slow
def test_command_lines_have_their_own_prompt(browser, program, tmp_path):
    program.output("export", "mongodb/sharded-cluster", "--answers", "-o", "site")
    person = browser.person((tmp_path / "site").as_uri() + "/")
    person.open("print.html")
    for selector, text, prompt in [(".commands li", "mongod ", "$"), (".typed", "openssl", "$"), (".typed", "sh.addShard", ">")]:
        command = person.page.locator(selector, has_text=text).first
        assert prompt in command.evaluate("command => getComputedStyle(command, '::before').content")
