"""The pages around the labs: catalogue, closing views, free sandbox, exercises."""

import json
import subprocess

from abilities import World, ability, expect
from accessibility import examine
from browser import Person

LAB = "/labs/scale-out/overview"
MAX_FIRST_PAGE_BYTES = 80_000
LOADED = "[...document.images].filter(image => image.getBoundingClientRect().top < innerHeight).every(image => image.complete)"
WIRE_BYTES = """[...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]
    .reduce((sum, entry) => sum + entry.encodedBodySize, 0)"""


def link(person: Person, name: str):
    return person.page.get_by_role("link", name=name, exact=True)


def verified_points(world: World, person: Person, name: str) -> list[int]:
    """Downloads a file, and returns the points that `shardlab verify` finds in it."""
    with person.page.expect_download() as started:
        link(person, name).click()
    path = world.folder / started.value.suggested_filename
    started.value.save_as(path)
    done = subprocess.run(
        [world.program, "verify", path, "--json"], cwd=world.folder, stdout=subprocess.PIPE, text=True, check=True, timeout=120)
    return [file["result"]["points"] for file in json.loads(done.stdout)]


@ability("see in the catalogue what each lab is about")
def catalogue(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", width=1366, height=768)
        person.page.wait_for_function(f"() => {LOADED}")
        card = person.page.locator(".lab-cards li").first
        expect(card.locator("img").evaluate("image => image.naturalWidth"), "The first lab has no picture.")
        expect(card.locator("h3 + p:not(.lab-facts)").count(), "The first lab has no description.")
        person.page.goto(card.locator("img").get_attribute("src"))
        fill = person.page.locator(".solid").first.evaluate("shape => getComputedStyle(shape).fill")
        expect(fill != "rgb(0, 0, 0)", "The content security policy blocks the style of a thumbnail.")


@ability("load a first page with all its files in 80 kB")
def page_weight(world: World):
    with world.site() as site:
        world.person(site, "Ada").context.close()
        for path in (LAB, "/sandbox", "/"):
            person = world.person(site, width=1366, height=768)
            person.page.goto(path, wait_until="networkidle")
            size = person.page.evaluate(WIRE_BYTES)
            expect(0 < size <= MAX_FIRST_PAGE_BYTES, f"{path} takes {size} bytes with its files.")


@ability("hand in a lab and a course from their closing views")
def closing_views(world: World):
    with world.site() as site:
        person = world.person(site, "Zoë")
        site.terminal.run("scale-out/overview", [":solution run", ":check", ":next"] * 3, "Zoë")
        person.open(f"{LAB}/finish")
        expect("Lab complete" in person.text, "Nothing says that the lab is complete.")
        points = int(person.page.locator(".score-ring b").inner_text())
        expect(verified_points(world, person, "Download submission") == [points], "The lab's file has other points.")
        expect("scale-out/setup" in link(person, "Next lab").get_attribute("href"), "The next lab is not offered.")
        examine(person, "The closing view")
        person.open("/courses/scale-out")
        expect(verified_points(world, person, "Download submissions") == [points], "The course's file has other points.")
        examine(person, "A course")


@ability("experiment in the free sandbox")
def free_sandbox(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        link(person, "Free sandbox").click()
        link(person, "Hash ring").click()
        person.type('nodes.add("extra")')
        expect("extra" in person.page.locator("[data-scene=ring]").first.text_content(), "The scene does not show the new node.")
        examine(person, "The free sandbox")
        person.press("Reset")
        expect("extra" not in person.page.locator("[data-scene=ring]").first.text_content(), "Reset keeps the new node.")


@ability("answer an exercise in place, with and without JavaScript")
def exercises(world: World):
    with world.site() as site:
        world.person(site, "Ada").context.close()
        for scripts in (False, True):
            person = world.person(site, java_script_enabled=scripts)
            person.open(LAB)
            person.page.get_by_text("More on this").click()
            box = person.page.locator(".exercise").first
            for option, verdict in (("From its own disk", "A router stores nothing."), ("From the config servers", "Correct.")):
                box.get_by_label(option).check()
                box.get_by_role("button", name="Check answer").click()
                box.get_by_text(verdict).wait_for()
                expect(person.sees(box.get_by_text(verdict)), f"The verdict is not in view: {verdict}")
            expect("0 of 25 points" in person.text, "An exercise changes the points.")
        examine(person, "An exercise")
