"""The scene at other times than the present: a try's deciding moment, and the end of an earlier step."""

import re

import pytest

from .samples import MOMENTS_LAB, serve, write_lab
from .sites import site_with

PATH = "/labs/shop/first"

learner_site = site_with(first=MOMENTS_LAB)


@pytest.fixture
def start(learner, browser):
    def start(*lines, **options):
        person = learner(**options)
        person.open(PATH)
        for line in lines:
            person.type(line)
        return person

    yield start
    assert not [fault for person in browser.people for fault in person.faults]


def drawn(person) -> int:
    label = person.page.locator("#scene [aria-label^='shard-01,']").get_attribute("aria-label")
    return int(re.search(r"(\d+) documents", label)[1])


def note(person) -> str:
    return person.page.locator("#scene-note").inner_text()


def seconds(person) -> int:
    _, minutes, rest = map(int, person.clock.split(":"))
    return 60 * minutes + rest


@pytest.mark.slow
@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_try_shows_its_deciding_moment(start, has_scripts):
    person = start(java_script_enabled=has_scripts)
    begin = seconds(person)
    person.type(":try count=7")
    assert (drawn(person), seconds(person) - begin) == (37, 11)
    person.type("db.items.countDocuments()")
    assert person.answers[-1].split()[-1] == "30"
    person.page.reload()
    assert drawn(person) == 37
    time, text = person.clock, note(person)
    person.page.get_by_role("link", name="Show the end").click()
    person.page.get_by_role("link", name=f"Show {time}").wait_for()
    assert (drawn(person), seconds(person) - begin) == (30, 30)
    assert f"at {time} of {person.clock}." in text


@pytest.mark.slow
@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_menu_of_an_earlier_moment_only_fills_the_shell(start, has_scripts):
    person = start(":try count=7", java_script_enabled=has_scripts)
    person.page.locator("#s-router").press("Enter")
    person.page.get_by_role("link", name="sh.status()").click()
    person.wait()
    assert person.field("Command").input_value() == "sh.status()"
    assert not person.answers


@pytest.mark.slow
def test_the_moment_returns_after_the_playback(start, assert_accessible, screenshot):
    person = start(":try count=9")
    person.press("Next event")
    person.wait_for_scene()
    assert person.page.locator("#scene-note").is_hidden()
    person.press("Now")
    assert drawn(person) == 39
    assert round(float(person.page.locator("#timeline input").input_value())) == 11
    screenshot(person, "moment")
    assert_accessible(person, "A deciding moment")


@pytest.mark.slow
@pytest.mark.parametrize(("line", "count"), [(":try count=1", 30), ("db.items.insertOne({ n: 1 })", 31), (":undo", 30)])
def test_the_present_is_shown_without_a_moment(start, line, count):
    person = start(":try count=7", line)
    assert (drawn(person), note(person)) == (count, "")


def test_the_moment_of_a_try_in_the_terminal(program, browser):
    """The server replays a journal that was recorded without looking for the moment, and compares its hashes."""
    write_lab(program.folder, MOMENTS_LAB)
    options = ("--data-dir", program.folder / "data", "--learner", "Learner 1")
    program.run("run", "shop/first", *options, "--script", "-", input=":try count=7\n")
    with serve(program) as server:
        person = browser.person(server.address, "Learner 1")
        person.open(PATH)
        assert drawn(person) == 37


def test_mistakes_in_when_are_reported(program):
    def report(command, when):
        return program.run(*command, write_lab(program.folder, MOMENTS_LAB.replace("${count} > 1", when))).stdout

    assert "clustre" in report(["lint"], "clustre.time()")
    assert "`when` is never true" in report(["test", "--strict"], "${count} > 9")
    assert "`when` is never true" not in report(["test", "--strict"], "${count} > 1")


@pytest.mark.slow
def test_going_back_shows_the_current_settings(start):
    person = start()
    person.page.locator("#controls label", has_text="7").click()
    person.page.locator("#try-1").wait_for()
    person.open("/")
    start(":try count=9")
    person.page.go_back()
    assert person.page.locator("#controls :checked").input_value() == "9"


@pytest.mark.slow
def test_a_reopened_step_shows_its_own_scene(start, assert_accessible, screenshot):
    person = start(":try count=9", "db.items.insertOne({ n: 1 })", 'wait("1m")')
    page, end = person.page, person.clock
    for line in (":next", 'db.items.drop(); wait("1m")'):
        person.type(line)
    person.open(f"{PATH}?step=1")
    assert "31" in page.locator("[data-scene=shards] text").all_text_contents()
    assert (person.clock, note(person)) == (end, "This is how step 1 ended. The shell is at step 2.")
    assert page.locator("#controls :checked").input_value() == "9"
    assert not page.locator("#scene .part, #play, .waits:visible").count()
    screenshot(person, "reopened")
    assert_accessible(person, "A reopened step")
    person.type("1")
    assert page.locator("[data-scene=replicas], #play").count() == 2
    assert note(person) == ""


@pytest.mark.slow
def test_a_task_keeps_its_example_and_leads_to_the_shell(start):
    person = start(":next", cards=True)
    person.press("Run line 1")
    cells = person.card.locator(".line-reply :is(th, td)").all_text_contents()
    assert cells == ["it's", "path", "both", "lines", "O'Brien", "a\\b", "'\"", "'a\\nb'"]
    for _ in range(2):
        person.button("Continue").press("Enter")
    assert "Your turn" in person.card.inner_text()
    name = person.page.get_by_text("findOneAndUpdate", exact=True)
    assert name.evaluate("name => name.getClientRects().length") == 1
    for key in ("Tab", "Enter"):
        person.page.keyboard.press(key)
    assert person.page.locator("#command:focus").count()


@pytest.mark.slow
def test_the_shell_cuts_no_line_in_half(start):
    for height in (650, 768):
        person = start(":try count=7", "db.items.find()", width=1366, height=height, cards=True)
        assert not person.page.locator("#log").evaluate("""log => {
            const edge = log.getBoundingClientRect().bottom
            const shown = log.querySelectorAll('[data-whole] span, li > :not(.typed) span, .typed > :first-child')
            const boxes = [...shown].map(word => word.getBoundingClientRect())
            return boxes.filter(({ top, bottom }) => top < edge - 1 && bottom > edge + 1).length
        }""")
