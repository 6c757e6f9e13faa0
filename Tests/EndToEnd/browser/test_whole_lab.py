"""A lab from its first page to the last."""

import time

import pytest
from support.browser import LEARNER
from support.first_lab import PATH, Player

from .terminal import verified_points

pytestmark = pytest.mark.slow

DOUBLE_TAP_SECONDS = 0.5


class KeyboardPlayer(Player):
    def press(self, button):
        self.person.key(button, "Enter")

    def fill(self, field, text):
        self.person.tab_to(field)
        self.person.page.keyboard.type(text)

    def tick(self, option):
        if option.get_attribute("type") == "checkbox":
            return self.person.key(option, "Space")
        # Radio buttons are one tab stop: the chosen one, or else the first.
        radios = option.locator("xpath=ancestor::fieldset").get_by_role("radio")
        chosen = radios.and_(self.person.page.locator(":checked"))
        self.person.key(chosen if chosen.count() else radios.first, "Space")
        for _ in range(radios.count()):
            if not option.is_checked():
                self.person.page.keyboard.press("ArrowDown")


class TouchPlayer(Player):
    last_tap = 0.0

    def tap(self, target):
        # The page ignores the second tap of a double tap, so taps need a minimum interval. A longer one does no harm.
        time.sleep(max(0, self.last_tap + DOUBLE_TAP_SECONDS - time.monotonic()))
        target.tap()
        self.last_tap = time.monotonic()

    def press(self, button):
        self.tap(button)
        self.person.wait()

    def fill(self, field, text):
        self.tap(field)
        self.person.page.keyboard.type(text)

    def tick(self, option):
        self.tap(option)


def test_with_keyboard(browser, site, program):
    """A learner can finish a lab with the keyboard alone, on a wide dark screen, and submit it for its course."""
    person = browser.person(site.address, color_scheme="dark", cards=True, reduced_motion="reduce")
    person.open("/")
    person.tab_to(person.field("Name"))
    person.page.keyboard.type(LEARNER)
    person.page.keyboard.press("Enter")
    person.page.wait_for_selector(f"li a[href^='{PATH}']")
    person.tab_to(person.page.locator(f"li a[href^='{PATH}']").first)
    person.page.keyboard.press("Enter")
    person.page.wait_for_selector("#tasks")

    KeyboardPlayer(person).play()
    program.output("submit", "--course", "sharding", "--learner", LEARNER, "--data-dir", "data", "-o", "submitted/")
    points = verified_points(program, "submitted")
    assert points == [25], f"The course's submissions have {points} points."


def test_with_touch(learner):
    """A learner can finish a lab by touch alone, on a phone."""
    person = learner(width=320, height=640, has_touch=True, is_mobile=True, reduced_motion="no-preference")
    person.open("/")
    person.page.locator(f"li a[href^='{PATH}']").first.tap()
    person.page.wait_for_selector("#tasks")

    TouchPlayer(person).play()
    width = person.page.evaluate("document.documentElement.scrollWidth")
    assert width <= 320, f"The page is {width} pixels wide and scrolls horizontally."
