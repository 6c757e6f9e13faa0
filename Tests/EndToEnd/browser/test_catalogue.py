"""The pages around the labs: catalogue, closing views, free sandbox, exercises."""

from pathlib import Path

import pytest
from support.browser import Person
from support.first_lab import LAB_ID, PATH

from .layout import IMAGES_LOADED
from .samples import LAB, serve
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


@pytest.mark.slow
def test_search(learner, assert_accessible):
    person = learner()
    person.open("/")
    for query, titles in (("<b>zebra", []), ("HEARTBEAT gossip", ["Node discovery and health"])):
        person.page.get_by_role("searchbox").fill(query)
        with person.page.expect_navigation():
            person.button("Search").click()
        assert person.page.locator(".lab-cards h3").all_inner_texts() == titles
        assert person.page.get_by_role("searchbox").input_value() == query
    assert_accessible(person, "Search results")
    link(person, "Show all labs").click()
    link(person, "Start").wait_for()


@pytest.mark.slow
def test_search_ranks_titles_first_and_finds_steps_levels_and_subjects(learner):
    person = learner()

    def found(query):
        person.open(f"/?q={query}")
        return person.page.locator(".lab-cards h3").all_inner_texts()

    assert found("cache")[0] == "Caching"
    failover = found("failover")
    titled = [title for title in failover if "failover" in title]
    assert titled and failover[:len(titled)] == titled and "Elections and lost writes" in failover
    assert "Your first MongoDB queries" in found("beginner") and "Design a web shop" not in found("beginner")
    assert "Build a sharded cluster" in found("CLUSTER-BUILD")


@pytest.mark.slow
def test_the_first_screen_has_a_start_and_all_courses(learner, assert_accessible):
    person = learner(width=1366, height=768)
    person.open("/")
    index = person.page.get_by_role("navigation", name="Courses")
    assert all(person.sees(entry) for entry in [link(person, "Start"), *index.get_by_role("link").all()])
    assert index.get_by_role("link").first.inner_text() == "Your first MongoDB queries"
    assert_accessible(person, "The home page")
    index.get_by_role("link", name="On call").click()
    link(person, "A disk is filling").wait_for()


@pytest.mark.slow
def test_the_proposed_lab_is_one_that_the_learner_is_ready_for(browser, program):
    labs = {"basics": "", "one": "prerequisites: [shop/basics]\n", "two": "", "three": ""}
    files = {f"shop/{name}": LAB.replace("title: The shop\n", f"title: Lab {name}\n{keys}") for name, keys in labs.items()}
    story = "New here? Start with [the basics](../shop/basics.md). Then open a shop."
    files["courses/shops"] = f"---\ntitle: Shops\nlabs: [shop/one, shop/two, shop/three]\nstory: {story}\n---\n"
    for name, text in files.items():
        path = program.folder / f"labs/{name}.md"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    with serve(program) as site:
        person = browser.person(site.address, "Learner 07")
        run_lab(program, "shop/two", [":solution run", ":check"], "Learner 07")
        person.open("/")
        assert person.page.locator("#feature-title").inner_text() not in ("Lab one", "Lab three")
        assert "Start with the basics" in person.text
        person.open("/labs/shop/one")
        assert "Builds on Lab basics, which you have not finished." in person.text
        run_lab(program, "shop/basics", [":solution run", ":check"], "Learner 07")
        person.page.reload()
        assert "Builds on" not in person.text
        run_lab(program, "shop/three", [":solution run", ":check"], "Learner 07")
        person.open("/")
        assert person.page.locator("#feature-title").inner_text() == "Lab one"
        assert "Start with the basics" not in person.text and "Then open a shop." in person.text


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.slow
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
