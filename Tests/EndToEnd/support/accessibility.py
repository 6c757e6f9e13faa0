"""Checks a page with axe against the Web Content Accessibility Guidelines."""

from collections.abc import Iterable

from .browser import Person
from .tools import missing

RULES = {"runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"], "resultTypes": ["violations"]}
SCREENS = [(1280, "light"), (1280, "dark"), (320, "light"), (320, "dark")]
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


def assert_accessible(person: Person, name: str, screens: Iterable[tuple[int, str]] = SCREENS) -> None:
    """By default, checks the page on a wide screen and on a phone, in light and in dark."""
    for width, scheme in screens:
        person.page.set_viewport_size({"width": width, "height": 800})
        person.page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
        found = findings(person)
        assert not found, f"{name}, {width} pixels wide, {scheme}: " + "\n".join(found)
        page_width = person.page.evaluate("document.documentElement.scrollWidth")
        assert page_width <= width, f"{name} is {page_width} pixels wide on a screen of {width}."
