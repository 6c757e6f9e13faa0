"""Every card of the bundled labs. `--lab` chooses one, and `--lab-folder` tests edited labs without a build."""

import pytest
from support.accessibility import findings
from support.browser import Person
from support.program import Program

from .layout import clutter
from .samples import bundled_labs, serve


def pytest_generate_tests(metafunc):
    labs = [pytest.param(lab, marks=pytest.mark.slow) for lab in bundled_labs()]
    metafunc.parametrize("lab", metafunc.config.getoption("lab") or labs)


@pytest.fixture(scope="module")
def learner_site(learner_site, program_path, tmp_path_factory, pytestconfig):
    if folder := pytestconfig.getoption("lab_folder"):
        with serve(Program(program_path, tmp_path_factory.mktemp("site")), "--labs", folder.absolute()) as server:
            yield server
    else:
        yield learner_site


def current(person: Person) -> str | None:
    return person.card.get_attribute("id") if person.card.count() else None


def hidden_parts(person: Person, card) -> list[str]:
    """The parts of an open card that the learner has to see after its action, but that are not in view."""
    parts = {"its reply": ".line-reply", "the field that it names": ".mentioned", "Continue": "[data-card=continue]"}
    if not card.get_attribute("aria-current"):
        return []
    found = {name: card.locator(selector) for name, selector in parts.items()}
    return [name for name, part in found.items() if part.count() and not person.sees(part.last)]


def missing_from_scene(person: Person, card) -> set[str]:
    """The `scene:` links of which the scene shows no part."""
    return set(
        card.evaluate("""card => {
            const stage = document.getElementById('scene').getBoundingClientRect()
            const isInView = part => {
                const { top, bottom, width, height } = part.getBoundingClientRect()
                return width + height > 0 && top >= stage.top - 1 && bottom <= Math.min(stage.bottom + 1, innerHeight)
            }
            const selector = name => name == 'requests' ? '[data-scene=requests]' : `[data-part~="${name}"]`
            const isShown = name =>
                name == 'now' || [...document.querySelectorAll(`#scene ${selector(name)}`)].some(isInView)
            return [...card.querySelectorAll('[data-spotlight]')].map(link => link.dataset.spotlight)
                .filter(names => !names.split(' ').some(isShown)).map(names => `scene:${names}`)
        }""")
    )


def act(person: Person, look) -> None:
    """Does what the card shows, and calls `look` with what is hidden then. Tasks and questions are left open."""

    def press(button):
        button.first.press("Enter")
        person.wait()
        person.wait_for_scene()

    name = current(person)
    card = person.page.locator(f"#{name}")
    if (terms := card.locator("[data-spotlight]:visible")).count() and not person.page.locator("#scene").is_visible():
        terms.first.click()
    if card.locator('[data-spotlight~="requests"]').count() and person.page.locator("#scene-tabs").count():
        person.page.locator("#scene [data-scene=requests]").wait_for()
        person.wait_for_scene()
    missing = missing_from_scene(person, card)
    if card.get_attribute("data-kind") == "prediction":
        field = card.locator("fieldset input").first
        field.check() if field.get_attribute("type") else field.fill("1")
        press(card.locator("[value=answer]"))
    for selector in ("[value=reveal]", ".line:not(.ran) [value=play]", "[value=try]:visible"):
        for _ in range(card.locator(selector).count()):
            if current(person) == name:
                press(card.locator(selector))
    if current(person) == name and card.locator(".editor-link").count() and card.get_attribute("data-done") is None:
        press(person.page.locator("[value=code]:visible"))
        has_failed_trial = person.page.locator("#trials [data-mark=failed]").count()
        verdict = person.page.locator("#caption .graded" if has_failed_trial else ".verdict:visible")
        assert person.sees(verdict), f"The verdict of {name} is not in view."
    # An action may add a part to the scene or remove it. That of a task is still to come.
    is_open_task = card.get_attribute("data-kind") == "task" and card.get_attribute("data-done") is None
    look(hidden_parts(person, card) + ([] if is_open_task else sorted(missing & missing_from_scene(person, card))))
    onward = person.page.locator("[data-card=continue]")
    if current(person) == name and onward.count():
        press(onward)


@pytest.mark.timeout(900)
def test_every_card(learner, screenshot, pytestconfig, lab):
    """On a small laptop, each card is fully in view with its action, and after that with what it tells to look at."""
    person = learner(width=1366, height=650, cards=True)
    person.open(f"/labs/{lab}")
    found, seen, audited = [], [], set()

    def picture(step: int, name: str):
        screenshot(person, f"{lab.replace('/', '-')}-{len(set(seen)):02}-step-{step}-{name}")

    def look(hidden: list[str]):
        step, name = seen[-1]
        found.extend(f"Step {step}, {name}: {part} is not in view after the action." for part in hidden)
        found.extend(f"Step {step}, {name}: {problem} after the action." for problem in clutter(person))
        if current(person) == name and person.card.locator(".line-reply").count():
            picture(step, f"{name}-reply")

    def walk(step: int):
        person.wait_for_scene()
        while (name := current(person)) and seen.count((step, name)) < 2:
            if (step, name) not in seen:
                picture(step, name)
                if not person.sees(person.card):
                    found.append(f"Step {step}: {name} is not fully in view.")
                found.extend(f"Step {step}, {name}: {problem}." for problem in clutter(person))
                kind = person.card.get_attribute("data-kind")
                if kind not in audited or pytestconfig.getoption("all"):
                    found.extend(
                        f"Step {step}, {name}: {finding}"
                        for finding in findings(person)
                    )
                audited.add(kind)
            seen.append((step, name))
            act(person, look)

    # A puzzle has one step, and lists its cases instead.
    steps = (
        person.page.get_by_role("navigation", name="Steps")
        .get_by_role("listitem")
        .count()
    ) or 1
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
    assert not found + person.faults, "\n".join(dict.fromkeys(found + person.faults))
