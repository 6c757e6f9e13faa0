"""The pages around the labs: catalogue, closing views, free sandbox, exercises."""

from pathlib import Path

from support.browser import Person
from support.first_lab import LAB_ID, PATH

from .layout import IMAGES_LOADED
from .terminal import run_lab, verified_points

MAX_FIRST_PAGE_BYTES = 80_000
WIRE_BYTES = """[...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]
    .reduce((sum, entry) => sum + entry.encodedBodySize, 0)"""


def link(person: Person, name: str):
    return person.page.get_by_role("link", name=name, exact=True)


def download(person: Person, name: str, folder: Path) -> Path:
    with person.page.expect_download() as started:
        link(person, name).click()
    path = folder / started.value.suggested_filename
    started.value.save_as(path)
    return path


def test_catalogue(learner):
    """A learner can load a first page with all its files in 80 kB, and see each lab's picture and description."""
    for path in (PATH, "/labs/mongodb/documents", "/sandbox", "/"):
        person = learner(width=1366, height=768, thumbnails=True)
        person.page.goto(path, wait_until="networkidle")
        size = person.page.evaluate(WIRE_BYTES)
        assert 0 < size <= MAX_FIRST_PAGE_BYTES, f"{path} takes {size} bytes with its files."

    person.page.wait_for_function(f"() => {IMAGES_LOADED}")
    card = person.page.locator(".lab-cards li").first
    assert card.locator("img").evaluate("image => image.naturalWidth"), "The first lab has no picture."
    assert card.locator("h3 + p:not(.lab-facts)").count(), "The first lab has no description."
    person.page.goto(card.locator("img").get_attribute("src"))
    fill = person.page.locator(".solid").first.evaluate("shape => getComputedStyle(shape).fill")
    assert fill != "rgb(0, 0, 0)", "The content security policy blocks the style of a thumbnail."


def test_closing_views(browser, site, program, tmp_path, assert_accessible):
    """A learner can hand in a lab and a course from their closing views."""
    person = browser.person(site.address, "Zoë")
    run_lab(program, LAB_ID, [":solution run", ":check", ":next"] * 3, "Zoë")
    person.open(f"{PATH}/finish")
    assert "Lab complete" in person.text, "Nothing says that the lab is complete."
    points = int(person.page.locator(".score-ring b").inner_text())
    assert verified_points(program, download(person, "Download submission", tmp_path)) == [points], (
        "The lab's submission has a different score."
    )
    assert link(person, "Next lab").get_attribute("href") == "/labs/mongodb/shard-keys?course=sharding"
    assert_accessible(person, "The closing view")
    person.open("/courses/scale-out")
    assert verified_points(program, download(person, "Download submissions", tmp_path)) == [points], (
        "The course's submissions have a different score."
    )
    assert_accessible(person, "A course")


def test_free_sandbox(learner, assert_accessible):
    """A learner can experiment in the free sandbox."""
    person = learner()
    person.open("/")
    link(person, "Free sandbox").click()
    link(person, "Hash ring").click()
    person.type('nodes.add("extra")')
    assert "extra" in person.page.locator("[data-scene=ring]").first.text_content(), (
        "The scene does not show the new node."
    )
    assert_accessible(person, "The free sandbox")
    person.press("Reset")
    assert "extra" not in person.page.locator("[data-scene=ring]").first.text_content(), "Reset keeps the new node."


def test_exercises(learner, assert_accessible):
    """A learner can answer an exercise in place, with and without JavaScript."""
    for scripts in (False, True):
        person = learner(java_script_enabled=scripts)
        person.open(PATH)
        person.page.get_by_text("More on this").click()
        box = person.page.locator(".exercise").first
        for option, verdict in (
            ("From its own disk", "A router stores nothing."),
            ("From the config servers", "Correct."),
        ):
            box.get_by_label(option).check()
            box.get_by_role("button", name="Check answer").click()
            box.get_by_text(verdict).wait_for()
            assert person.sees(box.get_by_text(verdict)), f"The verdict is not in view: {verdict}"
        assert "0 of 25 points" in person.text, "An exercise changes the points."
    assert_accessible(person, "An exercise")
