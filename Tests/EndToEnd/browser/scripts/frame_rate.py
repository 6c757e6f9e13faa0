#!/usr/bin/env python3
"""Finds the step with the largest scene of each kind, and prints the frame rate of its playback in Chromium.

Usage: Tests/Browser/frame-rate [PROGRAM]
"""

import re
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import environment

ROOT = Path(__file__).resolve().parent.parent.parent
COUNT_FRAMES = """() => new Promise(resolve => {
    const stage = document.getElementById('sandbox')
    const start = performance.now()
    let frames = 0
    const count = now => now - start < 4000 && stage.dataset.state === 'playing'
        ? (frames++, requestAnimationFrame(count)) : resolve(1000 * frames / (now - start))
    requestAnimationFrame(count)
})"""


class Step(NamedTuple):
    elements: int
    lab: str
    number: int


def send(person, lab: str, line: str) -> str:
    """Types a line without rendering the page, and returns the page's source."""
    path = f"/labs/{lab}"
    version = re.search(r'data-version="(\d+)"', person.context.request.get(path).text())[1]
    return person.context.request.post(path, form={"do": "line", "line": line, "n": version}).text()


def largest_steps(person, labs: list[str]) -> dict[str, Step]:
    """By kind of scene, among the steps whose solution has a playback."""
    largest: dict[str, Step] = {}
    for lab in labs:
        number = 0
        while f'data-step="{number + 1}"' in (send(person, lab, ":next") if number else send(person, lab, "1")):
            number += 1
            page = send(person, lab, ":solution run")
            scene = re.search(r'<svg[^>]* data-scene="(\w+)".*?</svg>', page, re.DOTALL)
            if scene and 'id="play"' in page:
                step = Step(len(re.findall(r"<\w", scene[0])), lab, number)
                largest[scene[1]] = max(step, largest.get(scene[1], step))
            send(person, lab, ":check")
    return largest


def frame_rate(person, step: Step) -> float:
    for _ in range(step.number - 1):
        for line in (":solution run", ":check", ":next"):
            send(person, step.lab, line)
    person.open(f"/labs/{step.lab}")
    person.type(":solution run")
    person.page.wait_for_selector("#sandbox[data-state=playing]")
    return person.page.evaluate(COUNT_FRAMES)


def main() -> None:
    environment.enter(ROOT / ".build/tools/browser-python")
    from browser import Browser
    from every_step import shipped_labs
    from serving import Site

    program = Path(sys.argv[1] if len(sys.argv) > 1 else ROOT / ".build/release/shardlab").resolve()
    with (
        tempfile.TemporaryDirectory() as folder, Browser() as browser,
        Site(program, Path(folder) / "data", "--host", "127.0.0.1") as site,
    ):
        def learner(name: str):
            browser.end_people()
            person = browser.person(site.address, width=1366, height=768, reduced_motion="no-preference")
            person.join(name)
            person.page.wait_for_load_state()
            return person

        for kind, step in sorted(largest_steps(learner("Search"), shipped_labs(ROOT)).items()):
            rate = frame_rate(learner(kind), step)
            print(f"{kind:13} {step.lab} step {step.number}, {step.elements} elements: {rate:.0f} frames a second")


if __name__ == "__main__":
    main()
