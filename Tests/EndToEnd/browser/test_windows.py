"""A lab in several windows, at a terminal and after a reload."""

import pytest
from support.browser import LEARNER
from support.first_lab import LAB_ID, PATH
from support.waiting import eventually

from .samples import ENDLESS, TRAFFIC
from .terminal import run_lab


def page_source(person):
    return person.context.request.get(PATH).text()


def wait_until_running(person):
    eventually(lambda: 'data-running=""' not in page_source(person), "the input to start")


def test_two_windows(learner):
    """A learner can work in two windows without losing or repeating an input."""
    first = learner()
    first.open(PATH)
    second = first.second_window()
    second.open(PATH)

    first.type("db.items.insertOne({ _id: 'first' })")
    second.type("db.items.insertOne({ _id: 'second' })")
    assert "another window" in second.status, f"The older window does not say why nothing ran: {second.status}"
    assert "'first'" in second.answers[-1], "The older window does not show what was done in the other one."
    assert "'second'" in second.field("Command").input_value(), "The command that was rejected is lost."
    second.press("Run")
    second.type("db.items.distinct('_id')")
    assert "[ 'first', 'second' ]" in second.answers[-1], f"An input was lost or repeated: {second.answers[-1]}"

    second.field("Command").fill("db.twice.insertOne({})")
    second.button("Run").dblclick()
    second.wait()
    second.type("db.twice.countDocuments({})")
    assert second.answers[-1].split()[-1] == "1", "A double click runs a command twice."


@pytest.mark.slow
def test_reload_shows_a_running_input(learner):
    """After a reload, the page says that an input is still running, and notices when it ends."""
    person = learner()
    person.open(PATH)
    person.field("Command").fill(ENDLESS)
    person.button("Run").click()
    wait_until_running(person)
    person.page.reload()
    assert "Running" in person.status
    other = person.second_window()
    other.open(PATH)
    other.press("Stop")
    person.page.wait_for_selector("#content[data-running='']")


@pytest.mark.slow
def test_reload_keeps_the_input(learner):
    """A learner can reload the page in the middle of a wait, and still get its answer."""
    person = learner()
    person.open(PATH)
    person.field("Command").fill(f'{TRAFFIC}; wait("30m")')
    person.button("Run").click()
    # The input takes about a second, but the test also holds if it has ended before the reload.
    eventually(lambda: "rate: 1000" in (page := page_source(person)) or "requests answered" in page, "the input")
    person.page.reload()
    person.page.get_by_role("log").get_by_text("requests answered").wait_for()
    assert len(person.answers) == 1 and person.clock.startswith("0:30:"), "The input did not run exactly once."


@pytest.mark.slow
def test_stop(learner):
    """A learner can stop a long-running input, with and without JavaScript."""
    person = learner()
    person.open(PATH)
    assert not person.button("Stop").is_visible(), "Stop is offered although nothing runs."
    person.field("Command").fill(ENDLESS)
    person.button("Run").click()
    wait_until_running(person)
    person.press("Stop")
    assert "Stopped" in person.status, f"The page does not say that the input was stopped: {person.status}"
    assert person.field("Command").input_value() == ENDLESS, "The stopped command is lost."

    plain = learner(java_script_enabled=False)
    plain.open(PATH)
    other = plain.second_window()
    other.open(PATH)
    other.field("Command").fill(ENDLESS)
    other.button("Run").click(no_wait_after=True)
    wait_until_running(person)
    person.page.reload()
    assert person.button("Stop").is_visible(), "Another window does not offer Stop."
    plain.press("Stop")
    assert "Stopped" in plain.answers[-1], f"Without a script the input is not stopped: {plain.answers}"
    plain.type("db.items.countDocuments({ stopped: true })")
    assert plain.answers[-1].split()[-1] == "0" and len(plain.answers) == 1, "A stopped input has had an effect."


@pytest.mark.slow
def test_terminal(browser, site, program):
    """A learner can switch between the browser and the terminal in the middle of a lab."""
    person = browser.person(site.address, LEARNER)
    person.open(PATH)
    person.type("db.items.insertOne({ _id: 'browser' })")
    run_lab(program, LAB_ID, ["db.items.insertOne({ _id: 'terminal' })"], LEARNER)
    person.open(PATH)
    assert "'terminal'" in person.answers[-1], "The browser does not show what was typed at the terminal."
    person.type("db.items.insertOne({ _id: 'again' })")
    events = run_lab(program, LAB_ID, ["db.items.distinct('_id')"], LEARNER)
    assert "'again', 'browser', 'terminal'" in events[-2]["text"], "The terminal does not continue the browser's work."
