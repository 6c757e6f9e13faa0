"""The scene on a phone."""

import pytest
from support.browser import Person
from support.first_lab import PATH

from .layout import SMALLEST_TEXT, TEXT_PROBLEMS
from .sites import site_with_released_lab

pytestmark = pytest.mark.slow

PHONE = {"has_touch": True, "is_mobile": True}
PHONE_BROWSER = "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/130.0.0.0 Mobile Safari/537.36"
NARROW = "#scene > svg.narrow"
WIDE = "#scene > svg:not(.narrow)"

learner_site = site_with_released_lab()


def assert_readable(person: Person, when: str) -> None:
    scene = person.page.locator(NARROW)
    size = scene.evaluate(SMALLEST_TEXT)
    assert size >= 11, f"The smallest text has {size:.1f} px {when}."
    assert person.sees(scene), f"The scene is not wholly in view {when}."
    assert not scene.evaluate(TEXT_PROBLEMS), f"{scene.evaluate(TEXT_PROBLEMS)} {when}."


@pytest.mark.parametrize(("width", "height"), [(390, 844), (360, 640)])
def test_text_size(learner, width, height):
    """A learner can read the scene on a phone, also during a playback, and has room for the card."""
    person = learner(width=width, height=height, reduced_motion="no-preference", **PHONE)
    # With the page's timers stopped, the playback cannot end before it is measured.
    person.page.clock.install(time=0)
    person.page.clock.pause_at(3600)
    person.open(PATH)
    assert_readable(person, "at the start")
    for line in (1, 2, 3):
        person.press(f"Run line {line}")
    person.page.wait_for_selector("#sandbox[data-state=playing]")
    assert_readable(person, "during the playback")
    for _ in range(3):
        person.button("Next event").click()
        person.page.clock.run_for(500)
        assert_readable(person, "at an event")
    assert person.sees(person.page.get_by_role("slider", name="Time")), "The time chart is out of view."
    stage = person.page.locator("#sandbox").bounding_box()
    room = person.page.locator("#places").bounding_box()["y"] - stage["y"] - stage["height"]
    assert room >= 230, f"The card has {room} px."


def test_rotating(learner):
    """A learner can turn a phone during a playback, and continue at the same time in the other layout."""
    person = learner(width=390, height=844, **PHONE)
    page = person.page
    person.open(PATH)
    person.type('wait("1m")')
    page.get_by_role("slider", name="Time").press("Home")
    page.wait_for_selector("#sandbox[data-state=paused]")
    page.set_viewport_size({"width": 844, "height": 390})
    page.wait_for_selector(f"#sandbox[data-state=paused] {WIDE}")
    assert page.locator("#clock").inner_text() == "0:00:00", "The playback has lost its position."
    person.button("Now").click()
    page.wait_for_selector(f"#sandbox[data-state=now] {WIDE}")
    page.set_viewport_size({"width": 390, "height": 844})
    page.wait_for_selector(f"#sandbox[data-state=now] {NARROW}")
    assert page.locator("#clock").inner_text() == "0:01:00", "The scene does not show the present."
    page.locator("#scene").get_by_text("Router").tap()
    assert "sh.status()" in page.locator(".part-menu.open").inner_text(), "The router has no menu."


def test_without_scripts(learner):
    """A learner gets the narrow scene on a phone without JavaScript."""
    person = learner(width=360, height=640, java_script_enabled=False, user_agent=PHONE_BROWSER, **PHONE)
    person.open(PATH)
    assert person.page.locator(NARROW).count() == 1, "The scene has the wide layout."
