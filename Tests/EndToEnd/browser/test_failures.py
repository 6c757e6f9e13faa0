"""What the page says, and leaves out, when something has failed or has not run yet."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from .layout import clutter
from .samples import write_lab
from .sites import site_with

pytestmark = pytest.mark.slow

LAB = Path(__file__).with_name("failures-lab.md").read_text()

learner_site = site_with(first=LAB)


@pytest.fixture
def start(learner, browser):
    def start(*lines, **options):
        person = learner(width=1366, height=768, **options)
        person.open("/labs/shop/first")
        for line in lines:
            person.type(line)
        return person

    yield start
    assert not [fault for person in browser.people for fault in person.faults]


def test_a_failed_try_rests_on_its_worst_moment(start):
    person = start(":try servers=2")
    assert "0:00:20" < person.clock <= "0:00:40"
    headlines = " ".join(person.page.locator("#scene [id*=headline-]").all_text_contents())
    assert "Success" in headlines, "The card links to this headline."
    assert "Failed" not in headlines
    assert not clutter(person)
    person.type(":try servers=8")
    assert person.clock == "0:01:10"


@pytest.mark.parametrize("has_scripts", [True, False])
def test_advice_comes_in_two_parts(start, has_scripts, assert_accessible):
    person = start(":try servers=2", ":check", ":check", java_script_enabled=has_scripts)
    advice = person.page.locator(".advice")
    assert advice.inner_text().split() == "The queues overflow, e.g. in the rush. Advice".split()
    assert "The queues overflow, e.g. in the rush." in person.page.locator("#caption").inner_text()
    advice.get_by_text("Advice", exact=True).click()
    assert "Add more servers." in advice.inner_text()
    person.page.reload()
    assert "Add more servers." not in advice.inner_text()
    person.type(":try servers=3")
    assert "Add more servers." in advice.inner_text(), "The task has failed again after a change."
    if has_scripts:
        assert_accessible(person, "Advice")


def test_controls_that_have_not_run_say_so(start):
    person = start(":try servers=2", cards=True)
    notice = person.page.locator("#untried")
    expect(notice).to_be_hidden()
    person.page.get_by_role("slider", name="Servers").press("End")
    expect(notice).to_be_visible()
    assert not clutter(person)
    person.page.locator("[value=try][data-primary]").click()
    expect(notice).to_be_hidden()


def test_the_clock_has_buttons_once_there_is_a_reason_to_wait(start):
    person = start()
    has_buttons = person.button("+1 min").is_visible()
    person.type('wait("5s")')
    assert not has_buttons
    assert person.button("+1 min").is_visible()


def test_a_card_shows_the_command_that_was_typed(start):
    typo = "sh.shardCollection(shop.orders, { customer: 1 })"
    card = start(typo, cards=True).card.inner_text()
    assert f"You typed {typo}" in card
    assert "put its name in quotes" in card


def test_a_card_has_other_words_at_a_terminal(start, program):
    text = start().text
    assert "Drag the slider to choose the servers. Keep" in text
    write_lab(program.folder, LAB)
    printed = program.run("run", "shop/first", "--plain", input="").stdout
    assert "Choose the servers with `:try`. Keep" in printed
    assert "Drag" not in printed
