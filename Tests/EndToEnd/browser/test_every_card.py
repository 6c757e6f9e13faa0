"""Every card of the bundled labs. `--lab` chooses one, and `--lab-folder` tests edited labs without a build."""

import random

import pytest
from support.accessibility import findings
from support.browser import Person
from support.program import Program

from .samples import bundled_labs, serve


def pytest_generate_tests(metafunc):
    option = metafunc.config.getoption
    # The test of every step takes the first lab of the same sample.
    labs = bundled_labs() if option("all") else random.Random(option("seed")).sample(bundled_labs(), 2)[1:]
    metafunc.parametrize("lab", option("lab") or labs)


@pytest.fixture(scope="module")
def learner_site(learner_site, program_path, tmp_path_factory, pytestconfig):
    if folder := pytestconfig.getoption("lab_folder"):
        with serve(Program(program_path, tmp_path_factory.mktemp("site")), "--labs", folder.absolute()) as server:
            yield server
    else:
        yield learner_site


def current(person: Person) -> str | None:
    return person.card.get_attribute("id") if person.card.count() else None


def act(person: Person) -> None:
    """Does what the card shows. Tasks and questions are left for the solution."""

    def press(button):
        button.first.press("Enter")
        person.wait()
        person.wait_for_scene()

    name = current(person)
    card = person.page.locator(f"#{name}")
    if card.get_attribute("data-kind") == "prediction":
        field = card.locator("fieldset input").first
        field.check() if field.get_attribute("type") else field.fill("1")
        press(card.locator("[value=answer]"))
    for selector in ("[value=reveal]", ".line:not(.ran) [value=play]", "[value=try]"):
        for _ in range(card.locator(selector).count()):
            if current(person) == name:
                press(card.locator(selector))
    onward = person.page.locator("[data-card=continue]")
    if current(person) == name and onward.count():
        press(onward)


@pytest.mark.timeout(900)
def test_every_card(learner, screenshot, pytestconfig, lab):
    """On a small laptop, each card is fully in view with its action."""
    person = learner(width=1366, height=650, cards=True)
    person.open(f"/labs/{lab}")
    found, seen, audited = [], [], set()

    def walk(step: int):
        while (name := current(person)) and seen.count((step, name)) < 2:
            if (step, name) not in seen:
                screenshot(
                    person,
                    f"{lab.replace('/', '-')}-{len(set(seen)):02}-step-{step}-{name}",
                )
                if not person.sees(person.card):
                    found.append(f"Step {step}: {name} is not fully in view.")
                kind = person.card.get_attribute("data-kind")
                if kind not in audited or pytestconfig.getoption("all"):
                    found.extend(
                        f"Step {step}, {name}: {finding}"
                        for finding in findings(person)
                    )
                audited.add(kind)
            seen.append((step, name))
            act(person)

    steps = (
        person.page.get_by_role("navigation", name="Steps")
        .get_by_role("listitem")
        .count()
    )
    for step in range(1, steps + 1):
        walk(step)
        while "Nothing to undo" not in person.status:
            person.type(":undo")
        person.type(":solution run")
        person.wait_for_scene()
        walk(step)
        person.press("Check")
        assert f"Step {step} passed" in person.status
        person.wait_for_scene()
        walk(step)
        assert current(person) == "debrief"
        if step < steps:
            person.button("Next").press("Enter")
            person.wait()
    assert not found + person.faults, "\n".join(found + person.faults)
