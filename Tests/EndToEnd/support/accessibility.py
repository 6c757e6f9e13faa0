"""Checks a page with axe against the Web Content Accessibility Guidelines."""

from .browser import Person
from .tools import missing

RULES = {"runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"], "resultTypes": ["violations"]}
RUN = """async rules => (await axe.run(rules)).violations
    .map(violation => `${violation.help}: ${violation.nodes[0].html.slice(0, 200)}`)"""


def findings(person: Person) -> list[str]:
    try:
        from axe_playwright_python.sync_playwright import Axe
    except ImportError:
        missing("The Python package axe-playwright-python")
    if not person.page.evaluate("'axe' in window"):
        person.page.evaluate(Axe().axe_script)
    return person.page.evaluate(RUN, RULES)


def assert_accessible(person: Person, name: str) -> None:
    """Checks the page on a wide screen and on a phone, in light and in dark."""
    for width in (1280, 320):
        person.page.set_viewport_size({"width": width, "height": 800})
        for scheme in ("light", "dark"):
            person.page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
            found = findings(person)
            assert not found, f"{name}, {width} pixels wide, {scheme}: " + "\n".join(found)
        page_width = person.page.evaluate("document.documentElement.scrollWidth")
        assert page_width <= width, f"{name} is {page_width} pixels wide on a screen of {width}."
