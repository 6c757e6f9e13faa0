"""Every step of a lab, as it begins and after its solution."""

import pytest
from support.accessibility import findings
from support.browser import Person
from support.rotation import LONG_PERIOD, cases

from .layout import TEXT_PROBLEMS, out_of_view
from .samples import bundled_labs

SIZES = [(1366, 768), (1093, 520)]


def problems(person: Person) -> list[str]:
    page, found = person.page, []
    person.wait_for_scene()
    for width, height in reversed(SIZES):
        page.set_viewport_size({"width": width, "height": height})
        found += [f"{part} is out of view at {width} x {height}" for part in out_of_view(person)]
    for scene in page.locator("#sandbox [data-scene]:visible").all():
        found += scene.evaluate(TEXT_PROBLEMS)
    return found + findings(person)


@pytest.mark.timeout(900)
@pytest.mark.parametrize("lab", cases(bundled_labs(), always=["mongodb/connection-pools"], period=LONG_PERIOD))
def test_every_step(learner, screenshot, lab):
    """A learner can see tasks, scene and shell together in every step."""
    person = learner()
    person.open(f"/labs/{lab}")
    found = []

    def check(step: int, moment: str):
        found.extend(f"Step {step}, {moment}: {problem}" for problem in problems(person))
        screenshot(person, f"{lab.replace('/', '-')}-{step}-{moment}")

    # A puzzle has one step, and lists its cases instead.
    steps = person.page.get_by_role("navigation", name="Steps").get_by_role("listitem").count() or 1
    for step in range(1, steps + 1):
        check(step, "entry")
        if person.button("Check").count():
            person.type(":solution run")
            person.press("Check")
            assert f"Step {step} passed" in person.status, f"The solution of step {step} does not pass."
            check(step, "solved")
        if step < steps:
            person.press("Next")
    assert not found + person.faults, "\n".join(found + person.faults)
