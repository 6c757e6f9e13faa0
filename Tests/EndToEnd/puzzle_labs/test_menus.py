"""Cases of the bundled puzzles, solved with the menus of their scenes, and after a wrong answer."""

import re

import pytest
from support.browser import Person
from support.server import Server

pytestmark = pytest.mark.slow


@pytest.fixture
def person(program, browser):
    with Server(program, "serve", "--host", "127.0.0.1", "--workers", 1, "--data-dir", "data") as server:
        yield browser.person(server.address, "Ada")


def choose(person: Person, part: str, entry: str) -> None:
    person.wait_for_present()
    person.page.locator(f"#scene .part[aria-label^='{part}']").first.press("Enter")
    person.page.locator(".part-menu.open").get_by_text(entry).click()
    person.wait()


def run_chosen(person: Person, old: str = "", new: str = "") -> None:
    """Runs the command that a menu has put into the shell, after editing it."""
    command = person.field("Command").input_value()
    person.type(re.sub(old, new, command))


def assert_passes(person: Person) -> None:
    person.press("Check")
    assert "Step 1 passed" in person.status, person.answers
    assert not person.faults


def sites(person: Person) -> tuple[str, ...]:
    return re.search(r"runs in (\w+), (\w+) and (\w+)\.", person.text).groups()


def test_votes(person):
    person.open("/labs/puzzles/votes")
    main, _, third = sites(person)
    choose(person, f"{third}-1", "Give it a vote")
    choose(person, f"{main}-2", "Take its vote away")
    assert_passes(person)
    person.page.locator("#main-button").click()
    person.wait()
    _, second, _ = sites(person)
    choose(person, f"{second}-1", "Give it priority 1")
    assert_passes(person)


def test_zones(person):
    person.open("/labs/puzzles/zones")
    countries = re.search(r"By law, (\w+) and (\w+) must", person.text).groups()
    for shard in ("shard-01", "shard-02"):
        choose(person, shard, "Add it to a zone")
        run_chosen(person)
    choose(person, "Chunk", "Assign a range to the zone Z1")
    run_chosen(person)
    choose(person, "Chunk", "Remove this range of the zone Z1")
    choose(person, "shard-01", "Remove it from the zone Z1")
    for country in countries:
        choose(person, "Chunk", "Assign a range to the zone Z2")
        run_chosen(person, r"\{.*\}", f'{{ country: "{country}" }}, {{ country: "{country}Z" }}')
    assert_passes(person)


def click(person: Person, part: str, entry: str) -> None:
    """With the mouse, at the place where the stage shows the part now, which may be in a check's run."""
    person.wait_for_present()
    box = person.page.locator("#scene svg").get_by_text(part, exact=True).last.bounding_box()
    person.page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    person.page.locator(".part-menu.open").get_by_text(entry).click()
    person.wait()


def assert_fails(person: Person, shown: str) -> None:
    person.press("Check")
    assert "Step 1 passed" not in person.status
    person.page.get_by_text(shown).locator("visible=true").first.wait_for()


def test_votes_at_the_second_try(person):
    person.open("/labs/puzzles/votes")
    _, second, third = sites(person)
    click(person, f"{third}-1", "Give it a vote")
    assert_fails(person, "Back to your sandbox")
    click(person, f"{second}-2", "Give it a vote")
    assert_passes(person)


def test_zones_at_the_second_try(person):
    person.open("/labs/puzzles/zones")
    first, second = re.search(r"By law, (\w+) and (\w+) must", person.text).groups()
    click(person, first, "Create a zone on shard-02")
    click(person, first, "Assign a range to the zone Z2")
    run_chosen(person, "BR", "JP")
    assert_fails(person, "so the zone Z2 ties it to shard-02")
    click(person, f"zone Z2: {first} until JP", "Remove this range of the zone Z2")
    for country, following in ((first, "BR"), (second, "JP")):
        click(person, country, "Assign a range to the zone Z2")
        run_chosen(person, following, f"{country}Z")
    assert_passes(person)


@pytest.mark.parametrize("starts_afresh", [True, False], ids=["afresh", "dropped"])
def test_one_index_at_the_second_try(person, starts_afresh):
    person.open("/labs/puzzles/one-index")
    stays, place, score = re.search(r"db\.(\w+)\.find\(\{ (\w+):.*?sort\(\{ (\w+):", person.text, re.DOTALL).groups()
    person.type(f"db.{stays}.createIndex({{ {score}: -1 }})")
    assert_fails(person, "Your next answer would add to that")
    if starts_afresh:
        person.press("Start afresh")
    person.type(f"db.{stays}.createIndex({{ {place}: 1, {score}: -1 }})")
    if not starts_afresh:
        assert_fails(person, "Constraint broken")
        person.type(re.search(r"db\.\w+\.dropIndex\(.*?\)", person.text)[0])
    assert_passes(person)


def test_shard_key_at_the_second_try(person):
    person.open("/labs/puzzles/shard-key")
    orders = re.search(r'reshardCollection\("([\w.]+)"', person.text)[1]
    number = re.search(r"find\(\{ (\w+): 1342", person.text)[1]
    person.type(f'sh.reshardCollection("{orders}", {{ {number}: 1 }}, {{ numInitialChunks: 3 }})')
    assert_fails(person, "Your next answer would add to that")
    person.press("Start afresh")
    person.type(f'sh.reshardCollection("{orders}", {{ {number}: "hashed" }}, {{ numInitialChunks: 3 }})')
    assert_passes(person)
