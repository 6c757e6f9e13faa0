"""The first lab, solved with nothing but what its page shows."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from playwright.sync_api import Locator

from abilities import expect
from browser import Person

PATH = "/labs/scale-out/overview"


@dataclass
class Player:
    """`press`, `fill` and `tick` are how this person uses a button, a field and a checkbox."""

    person: Person
    press: Callable[[Locator], None]
    fill: Callable[[Locator, str], None]
    tick: Callable[[Locator], None]

    def play(self):
        self.divide()
        self.finish(1)
        shard = self.add_shard()
        self.finish(2)
        self.measure(shard)
        self.finish(3)
        expect("Lab complete. You earned 25 of 25 points." in self.person.text, "The lab does not end with all points.")
        next_lab = self.person.page.locator(".finished").get_by_role("link")
        expect(next_lab.get_attribute("href").startswith("/labs/scale-out/setup"), "The end does not name the next lab.")
        expect(not self.person.faults, f"The page has faults: {self.person.faults}")

    def divide(self):
        self.play_lines(3)
        self.enter(1, re.search(r"(\d+) ranges? moved", self.person.answers[-1])[1])
        self.tick(self.person.page.get_by_role("checkbox", name="too small to be worth a move"))
        self.answer(2)

    def add_shard(self) -> str:
        shard = re.search(r"a third shard called (\S+)", self.person.text)[1]
        self.play_lines(2)
        self.run(f'sh.addShard("{shard}")')
        self.run('wait("35m")')
        return shard

    def measure(self, shard: str):
        hours, minutes = re.search(r"T(\d\d):(\d\d)", self.run(f'const at = load.joined("{shard}"); at')).groups()
        self.enter(1, str(int(hours) * 60 + int(minutes)))
        self.enter(2, self.run("load.p95({ since: at, until: new Date(at.getTime() + 300000) })").split()[-1])
        self.run('charts.create({ title: "Batches", metric: "batch_execution_times" })')

    def play_lines(self, count: int):
        for line in range(1, count + 1):
            self.press(self.person.button(f"Play line {line}"))

    def run(self, command: str) -> str:
        self.fill(self.person.field("Command"), command)
        self.press(self.person.button("Run"))
        return self.person.answers[-1]

    def enter(self, question: int, value: str):
        self.fill(self.person.page.locator(f"#question-{question}").get_by_role("textbox"), value)
        self.answer(question)

    def answer(self, question: int):
        self.press(self.person.button(f"Answer question {question}"))
        expect("Correct" in self.person.status, f"The right answer to question {question} is not taken: {self.person.status}")

    def finish(self, step: int):
        expect("press Check" in self.person.status, f"The tasks of step {step} are not done: {self.person.status}")
        self.press(self.person.button("Check"))
        expect(f"Step {step} passed" in self.person.status, f"Step {step} does not pass: {self.person.status}")
        if step < 3:
            self.press(self.person.button("Next"))
