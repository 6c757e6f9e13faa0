"""What axe, a checker for the Web Content Accessibility Guidelines, says of the pages."""

from axe_playwright_python.sync_playwright import Axe

from abilities import World, ability, expect
from browser import Person

RULES = {"runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"], "resultTypes": ["violations"]}
LAB = "/labs/scale-out/overview"
# A rule of the guidelines that a text in this colour breaks.
FAINT = "document.querySelector('#tasks-head').style.color = '#888888'; document.querySelector('#tasks-head').style.background = '#999999'"


def findings(person: Person) -> list[str]:
    found = Axe().run(person.page, options=RULES).response["violations"]
    return [f"{one['help']}: {one['nodes'][0]['html'][:200]}" for one in found]


def examine(person: Person, name: str):
    """On a wide screen and a telephone, in light and in dark."""
    for width in (1280, 320):
        person.page.set_viewport_size({"width": width, "height": 800})
        for scheme in ("light", "dark"):
            person.page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
            found = findings(person)
            expect(not found, f"{name}, {width} pixels wide, {scheme}: " + "\n".join(found))
        sideways = person.page.evaluate("document.documentElement.scrollWidth")
        expect(sideways <= width, f"{name} is {sideways} pixels wide on a screen of {width}.")


@ability("use every page with low vision or a screen reader")
def every_page(world: World):
    with world.site() as site:
        person = world.person(site, reduced_motion="reduce")
        person.open("/")
        examine(person, "The page that asks for the name")
        person.join("Ada")
        examine(person, "The catalogue")
        person.open(LAB)
        examine(person, "A lab that begins")
        person.page.locator("#menu > summary").click()
        person.page.get_by_text("Start this lab over").click()
        examine(person, "The menu")
        person.page.keyboard.press("Escape")
        person.press("Check")
        examine(person, "A failed check")
        person.type(":solution run")
        examine(person, "A lab after a wait")
        person.type("db.test_coll.fnid()")
        examine(person, "An error in the shell")
        person.press("Try on a copy")
        examine(person, "A copy of the sandbox")
        person.press("Back to your sandbox")
        person.type("cluster.tiers()")
        person.type("sh.status()")
        person.press("Hint")
        examine(person, "A table, a folded value and a hint")
        for _ in range(3):
            person.type(":solution run")
            person.press("Check")
            if person.button("Next").count():
                person.press("Next")
        expect("Lab complete" in person.text, "The solutions do not finish the lab.")
        person.page.get_by_text("More on this").click()
        examine(person, "A finished lab")

        person.page.evaluate(FAINT)
        expect(findings(person), "axe does not find a text that is too faint, so it finds nothing.")
