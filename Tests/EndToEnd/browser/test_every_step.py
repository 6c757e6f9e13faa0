"""Every step of a lab, as it begins and after its solution."""

from pathlib import Path

from abilities import Ability, World, expect
from accessibility import findings
from browser import Person

SIZES = [(1366, 768), (1093, 520)]

# The box of a text includes room for accents and descenders, which neighbouring lines may share.
TEXT_PROBLEMS = """scene => {
    const toScene = scene.getScreenCTM().inverse()
    const boxes = [...scene.querySelectorAll('text')]
        .filter(text => text.textContent.trim() && text.checkVisibility({ opacityProperty: true }))
        .map(text => {
            const { x, y, width, height } = text.getBBox()
            const matrix = toScene.multiply(text.getScreenCTM())
            const from = new DOMPoint(x + .5, y + height * .15).matrixTransform(matrix)
            const to = new DOMPoint(x + width - .5, y + height * .85).matrixTransform(matrix)
            return { text: text.textContent, left: from.x, top: from.y, right: to.x, bottom: to.y }
        })
    const view = scene.viewBox.baseVal
    const isClipped = a => a.left < view.x || a.top < view.y || a.right > view.x + view.width || a.bottom > view.y + view.height
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    return boxes.flatMap((a, index) => [
        ...isClipped(a) ? [`"${a.text}" is clipped`] : [],
        ...boxes.slice(0, index).filter(b => overlap(a, b)).map(b => `"${a.text}" overlaps "${b.text}"`)])
}"""


def shipped_labs(root: Path) -> list[str]:
    files = (file for file in (root / "labs").glob("*/*.md") if file.parent.name != "courses")
    return sorted(f"{file.parent.name}/{file.stem}" for file in files if file.stem != "enhancements")


def out_of_view(person: Person) -> list[str]:
    """Which of the parts that must always be in view are not."""
    page = person.page
    parts = {
        "the main button": page.locator("#main-button"), "the scene": page.locator("#sandbox [data-scene]"),
        "the command field": person.field("Command")}
    tasks = page.get_by_role("list", name="Tasks").get_by_role("listitem").all()
    parts |= {f"task {number}": task for number, task in enumerate(tasks, start=1)}
    hidden = [name for name, part in parts.items() if not part.count() or not person.sees(part)]
    if page.evaluate("document.documentElement.scrollHeight > innerHeight || document.documentElement.scrollWidth > innerWidth"):
        hidden.append("a part of the page")
    return hidden


def problems(person: Person, screenshot: Path | None) -> list[str]:
    page, found = person.page, []
    person.wait_for_scene()
    for width, height in reversed(SIZES):
        page.set_viewport_size({"width": width, "height": height})
        found += [f"{part} is out of view at {width} x {height}" for part in out_of_view(person)]
    for scene in page.locator("#sandbox [data-scene]").all():
        found += scene.evaluate(TEXT_PROBLEMS)
    if screenshot:
        page.screenshot(path=screenshot)
    return found + findings(person)


def walk_through(lab: str, screenshots: Path | None) -> Ability:
    def prove(world: World):
        with world.site() as site:
            person = world.person(site, "Ada", reduced_motion="reduce")
            person.open(f"/labs/{lab}")
            found = []

            def examine(step: int, moment: str):
                path = screenshots / f"{lab.replace('/', '-')}-{step}-{moment}.png" if screenshots else None
                found.extend(f"Step {step}, {moment}: {problem}" for problem in problems(person, path))

            steps = person.page.get_by_role("navigation", name="Steps").get_by_role("listitem").count()
            for step in range(1, steps + 1):
                examine(step, "entry")
                if person.button("Check").count():
                    person.type(":solution run")
                    person.press("Check")
                    expect(f"Step {step} passed" in person.status, f"The solution of step {step} does not pass.")
                    examine(step, "solved")
                if step < steps:
                    person.press("Next")
            expect(not found + person.faults, "\n".join(found + person.faults))

    return Ability(f"see tasks, scene and shell together in every step of {lab}", prove)
