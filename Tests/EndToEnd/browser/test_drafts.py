"""A written answer is saved while it is typed, and the page says so only when that is true."""

import pytest
from support.server import Server
from support.waiting import eventually
from support.writing import LAB, MODEL, PATH, SOLUTION

from .samples import write_lab
from .sites import site_with
from .writer import DRAFTS, field, script_faults, wait_for_state, write

learner_site = site_with(first=LAB)


@pytest.fixture
def person(learner):
    person = learner(cards=True)
    person.open(PATH)
    yield person
    assert not script_faults([person])


def stored_text(person):
    """What a browser without this one's storage gets."""
    page = person.context.request.get(f"{PATH}?step=1").text()
    return person.page.evaluate(
        "page => new DOMParser().parseFromString(page, 'text/html').querySelector('[data-draft]').value", page
    )


def test_draft(person):
    """Outside a class, the model answer follows the learner's own."""
    field(person).fill("Nothing is sharded.\vSo <b>nothing</b> moves.")
    wait_for_state(person, "Draft saved")
    assert "Nothing" not in person.page.evaluate("JSON.stringify(localStorage)")
    person.page.reload()
    assert field(person).input_value() == "Nothing is sharded.\nSo <b>nothing</b> moves."
    assert MODEL not in person.page.content()
    person.press("Save answer")
    person.page.get_by_text(MODEL).wait_for()
    wait_for_state(person, "Saved")


@pytest.mark.slow
def test_a_failed_save_is_retried(person):
    person.page.route(DRAFTS, lambda route: route.abort())
    write(person, "It is not sharded.", "Not saved. The server is not responding. Trying again")
    person.type(SOLUTION)
    person.press("Check")
    person.press("Next")
    assert person.status == "Written answer 1.1 is not saved. Open step 1 to see your text."
    person.page.unroute(DRAFTS)
    eventually(lambda: not person.status, "the warning to go")
    assert stored_text(person) == "It is not sharded."


@pytest.mark.slow
def test_next_and_finish_say_that_an_answer_is_cut(person):
    person.type(SOLUTION)
    # The task is done, but the question above it is not.
    write(person, "é" * 6001, "Too long: 6,001 characters. Only the first 6,000 are saved.")
    for button in ("Check", "Next", "Check"):
        person.press(button)
        assert "1.1 is too long, so its end is not saved." in person.status
    assert stored_text(person) == "é" * 6000
    finish = person.page.get_by_role("link", name="Finish")
    finish.press("Enter")
    assert "too long" in person.status
    with person.page.expect_navigation():
        finish.press("Enter")
    person.open(f"{PATH}?step=1")
    assert field(person).input_value() == "é" * 6001


@pytest.mark.slow
def test_responses_do_not_disturb_typing(person):
    write(person, "One three")
    with person.slow_network():
        for line in (SOLUTION, ":check"):
            person.field("Command").fill(line)
            person.button("Run").click()
        field(person).focus()
        field(person).evaluate("field => field.setSelectionRange(4, 4)")
        person.page.keyboard.type("t")
        person.page.evaluate(
            "document.addEventListener('page:update', () => document.execCommand('insertText', false, '-'))"
        )
    person.page.keyboard.type("wo ")
    assert field(person).input_value() == "One t--wo three"
    assert "not saved" not in person.status


@pytest.mark.slow
def test_late_and_lost_responses_are_no_conflict(person):
    held = []
    person.page.route(DRAFTS, lambda route: held.append((route, route.fetch())))
    for count, text in enumerate(("One", "One two", "One two three", "One"), start=1):
        write(person, text, "Saving")
        eventually(lambda: person.page.wait_for_timeout(1) or len(held) >= count, "the request")
    for route, response in held[:3]:
        route.fulfill(response=response)
    held[3][0].abort()
    person.page.unroute(DRAFTS)
    write(person, "One more")
    assert stored_text(person) == "One more"


@pytest.mark.slow
def test_check_saves_the_answer_in_a_preview(browser, program):
    """A preview stores nothing, so it has no drafts."""
    with Server(program, "preview", write_lab(program.folder, LAB)) as preview:
        author = browser.person(preview.address)
        author.open("/")
        frame = author.page.frame_locator("#frame")
        frame.get_by_role("textbox", name="Your written answer").fill("It is not sharded.")
        frame.get_by_text("Not saved").wait_for()
        frame.get_by_role("button", name="Check", exact=True).click()
        frame.get_by_text("Saved", exact=True).wait_for()
