"""A visitor of a recording, or of the live demo that it is compared with."""

import random

from playwright.sync_api import Locator
from support.browser import Browser, Person

LAPTOP = {"width": 1366, "height": 768}
PHONE = {"width": 390, "height": 780, "is_mobile": True, "has_touch": True}
MAX_PRESSES = 150


class RecordingVisitor:
    def __init__(self, browser: Browser, address: str, **options: object):
        self.person: Person = browser.person(address, cards=True, thumbnails=True, **{**LAPTOP, **options})
        self.page = self.person.page
        self.requests: list[str] = []
        self.page.on("request", lambda request: self.requests.append(request.url))

    def open(self, path: str) -> None:
        self.person.open(path)
        self.wait_for_page()

    def wait_for_page(self) -> None:
        self.page.locator(":root:not([data-recording=loading]) #text [aria-current=step]").wait_for()

    def press(self, target: Locator) -> None:
        """Uses the keyboard, whose presses the page never takes for a double click."""
        target.press("Space" if target.get_attribute("type") in ("radio", "checkbox") else "Enter")
        self.settle()

    def settle(self) -> None:
        self.person.wait()
        self.person.wait_for_scene()
        assert not self.person.faults
        assert "does not have" not in self.page.locator("body").text_content()
        assert "could not be loaded" not in self.page.locator("body").inner_text()

    def go_on(self) -> None:
        self.press(self.page.locator("#main-button"))

    def part(self, name: str) -> Locator:
        return self.page.locator(f'#scene a[href][aria-label^="{name}"]')

    def divide(self, customer: str) -> None:
        self.press(self.part(f"Split before {customer}"))
        self.press(self.part(f"Chunk from {customer}"))
        self.press(self.page.get_by_role("button", name="Move it to shard-02"))

    def try_settings(self, **values: object) -> None:
        """Sets the controls without the events that would run an instant try."""
        self.page.locator("#controls").evaluate("""(controls, values) => {
            for (const [name, value] of Object.entries(values)) {
              for (const field of controls.querySelectorAll(`[name="control-${name}"]`)) {
                if (field.type === 'number') field.previousElementSibling.value = field.value = value
                else field.checked = field.value === `${value}`
              }
            }
            controls.form.requestSubmit(controls.querySelector('.try button'))
        }""", values)
        self.settle()

    @property
    def state(self) -> list[list[str]]:
        """What the page says of the sandbox."""
        parts = ("#scene text", "#clock", "#caption", "#task-list .task", "#entries > li", "#tries td.number > span")
        return [self.page.locator(part).all_text_contents() for part in parts]

    def walk(self, rng: random.Random, per_card: int | None) -> None:
        """Continues to the closing page, and on the way presses that many things of each kind, or all of them."""
        seen = set()
        for _ in range(MAX_PRESSES):
            place = (self.page.url.split("#")[1].rsplit(":")[0], self.page.locator("#step").inner_text(), self.card_id)
            if place not in seen:
                seen.add(place)
                self.explore(rng, per_card)
            if self.card_id == "debrief" and self.page.locator(".steps li:last-child [aria-current]").count():
                self.page.locator("#main-button").press("Enter")
                self.page.get_by_role("heading", name="Run ShardLab yourself").wait_for()
                return
            line = self.person.card.locator("[value=play]:enabled")
            self.press(line if line.count() else self.page.locator("#main-button"))
        raise AssertionError(f"The recording does not end after {self.page.url}.")

    @property
    def card_id(self) -> str | None:
        return self.person.card.get_attribute("id")

    def explore(self, rng: random.Random, limit: int | None) -> None:
        def some(targets: Locator) -> list[Locator]:
            found = targets.all()
            return rng.sample(found, min(limit or len(found), len(found)))

        assert not self.page.locator('a[href^="/"]').count(), "A link leads out of the recording."
        card = self.person.card
        for option in some(card.locator("[name=choice]:enabled")):
            if option.count():
                option.check()
                self.press(card.get_by_role("button", name="Answer"))
        for option in some(card.locator("#controls:enabled :is([type=radio], [type=checkbox], [type=range])")):
            self.change(option)
        if card.evaluate("card => card.dataset.kind === 'task'"):
            self.act_in_scene(some)
        for link in some(self.page.locator("#play, #scene-note a, #chart-tabs a")):
            if link.count() and link.is_visible():
                self.press(link)

    def change(self, control: Locator) -> None:
        is_slider = control.get_attribute("type") == "range"
        if not is_slider and control.get_attribute("type") == "radio" and control.is_checked():
            return
        with self.page.expect_response("**/data/*"):
            control.press("Home" if is_slider else "Space")
            if self.page.locator("#controls:not([data-instant])").count():
                self.page.locator("#controls .try button").press("Enter")
        self.settle()

    def act_in_scene(self, some) -> None:
        """Each action is taken back, so that the next one starts from the same picture."""
        back = self.person.button("Back")
        for part in some(self.page.locator("#scene .part[href]:visible")):
            self.press(part)
            entries = self.page.locator(".part-menu.open button")
            if entries.count():
                self.press(some(entries)[0])
            self.press(back)
        mistakes = self.page.locator("#mistakes")
        for mistake in some(mistakes.locator("button")):
            if mistakes.is_visible():
                self.press(mistakes.locator("summary"))
                self.press(mistake)
                assert "A typical mistake" in self.person.text
