"""The first lab, solved using only what its page shows."""

from __future__ import annotations

import math
import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from .browser import Person

if TYPE_CHECKING:
    from playwright.sync_api import Locator

LAB_ID = "scale-out/overview"
PATH = f"/labs/{LAB_ID}"


@dataclass
class Player:
    """Uses the mouse. For another input device, override `press`, `fill` and `tick`."""

    person: Person

    def press(self, button: Locator) -> None:
        button.click()
        self.person.wait()

    def fill(self, field: Locator, text: str) -> None:
        field.fill(text)

    def tick(self, option: Locator) -> None:
        option.check()

    def reach(self, part: Locator) -> Locator:
        """Presses Continue until a part of the step is shown."""
        onward = self.person.page.locator(".card-actions [data-card=continue]")
        self.person.wait_for_scene()
        # A page that is still loading shows neither.
        part.or_(onward).filter(visible=True).first.wait_for()
        while not part.is_visible():
            self.press(onward)
        return part

    def play(self) -> None:
        self.divide()
        self.finish(1)
        self.add_shards()
        self.finish(2)
        self.fix_slowdown()
        self.finish(3)
        assert "25 of 25 points" in self.person.text, "The lab does not end with all points."
        self.press(self.person.page.get_by_role("link", name="Finish", exact=True))
        self.person.page.wait_for_url("**/finish*")
        assert not self.person.faults, f"The browser reports errors: {self.person.faults}"

    def divide(self) -> None:
        self.run_lines(1)
        self.split("Ivy")
        self.move("Ivy", "shard-02")
        self.follow_requests()

    def follow_requests(self) -> None:
        self.fill(self.reach(self.person.page.locator("#question-1")).get_by_role("textbox"), "shard-02")
        self.submit(1)
        self.run_lines(2, 3)
        self.predict(2, "Both shards")
        self.run_lines(4)
        self.choose(3, "orders for tea")

    def add_shards(self) -> None:
        self.predict(1, "None")
        self.click("Add a shard", "Add this shard")
        self.reach(self.person.page.get_by_role("heading", name="Give it some orders"))
        self.press(self.part("Chunk from 5000"))
        self.press(self.person.page.get_by_role("button", name="Move its first part to shard-03"))
        self.predict(2, "slower first")
        self.click("Balancer, off", "Start the balancer")
        self.reach(self.person.page.get_by_role("heading", name="Make room for a peak"))
        self.click("Add a shard", "Add this shard")
        self.run('wait("2m")')
        self.choose(3, "the gap was tiny")
        question = self.reach(self.person.page.locator("#question-4"))
        growth = int(re.search(r"load by (\d+)", question.inner_text())[1])
        self.fill(question.get_by_role("textbox"), str(math.ceil(4 * 60 * growth / 70)))
        self.answer(4)

    def fix_slowdown(self) -> None:
        self.choose(1, "only orders")
        self.run('sh.shardCollection("shop.reviews", { product: 1 })')
        for shard, product in (("shard-04", "Vase"), ("shard-03", "Pen"), ("shard-02", "K")):
            self.run(f'sh.moveRange("shop.reviews", "{shard}", {{ product: "{product}" }})')
        self.run('wait("30s")')

    def part(self, name: str) -> Locator:
        """The part of the scene whose name begins like this."""
        self.person.wait_for_present()
        return self.person.page.locator(f'#scene a[aria-label^="{name}"]')

    def click(self, part: str, entry: str) -> None:
        """Runs a part's only command. Only a page without scripts shows a menu first."""
        self.press(self.part(part))
        if self.person.page.evaluate("matchMedia('(scripting: none)').matches"):
            self.press(self.person.page.get_by_role("button", name=entry))

    def split(self, customer: str) -> None:
        self.click(f"Split before {customer}", f"Split before {customer}")

    def move(self, first_customer: str, shard: str) -> None:
        self.press(self.part(f"Chunk from {first_customer}"))
        self.press(self.person.page.get_by_role("button", name=f"Move it to {shard}"))

    def run_lines(self, *lines: int) -> None:
        for line in lines:
            self.press(self.reach(self.person.button(f"Run line {line}")))

    def run(self, command: str) -> str:
        self.fill(self.person.field("Command"), command)
        self.press(self.person.button("Run"))
        return self.person.answers[-1]

    def choose(self, question: int, *options: str) -> None:
        for option in options:
            self.tick(self.reach(self.person.page.get_by_label(option)))
        self.answer(question)

    def predict(self, question: int, option: str) -> None:
        self.tick(self.reach(self.person.page.get_by_label(option)))
        self.submit(question)
        assert "correct" not in self.person.status.lower(), (
            f"The prediction is graded before its experiment: {self.person.status}"
        )

    def submit(self, question: int) -> None:
        self.press(self.person.page.locator(f"#question-{question}").get_by_role("button", name="Answer"))

    def answer(self, question: int) -> None:
        self.submit(question)
        assert "Correct" in self.person.status, (
            f"The right answer to question {question} is rejected: {self.person.status}"
        )

    def finish(self, step: int) -> None:
        assert "Press Check" in self.person.status, f"The tasks of step {step} are not done: {self.person.status}"
        self.press(self.person.button("Check"))
        assert f"Step {step} passed" in self.person.status, f"Step {step} does not pass: {self.person.status}"
        if step < 3:
            self.press(self.person.button("Next"))
