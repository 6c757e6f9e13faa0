"""Accidental clicks."""

import pytest
from support.browser import Person
from support.first_lab import PATH

from .sites import site_with_released_lab

pytestmark = pytest.mark.slow

learner_site = site_with_released_lab()


def double_click(person: Person, name: str):
    """The second click comes after the response to the first."""
    person.button(name).hover()
    for count in (1, 2):
        person.page.mouse.down(click_count=count)
        person.page.mouse.up(click_count=count)
        person.wait()


def test_double_clicks(learner):
    """A learner can double-click a button, which acts once."""
    person = learner(height=1600)
    person.open(PATH)
    person.type("db.items.insertOne({})")
    double_click(person, "Run line 3")
    assert person.clock == "0:15:00", 'A double click on wait("15m") does not wait 15 minutes.'
    double_click(person, "Undo")
    person.type("db.items.countDocuments({})")
    assert person.clock == "0:00:00", "A double click on Undo does nothing."
    assert person.answers[-1].split()[-1] == "1", "A double click on Undo reverts two changes."
    person.type(":solution run")
    double_click(person, "Check")
    assert "Step 1 passed" in person.text and "Step 1 of" in person.text, "A double click on Check also presses Next."


def restart_and_resume(person: Person):
    def open_menu():
        person.page.locator("#menu > summary").click()

    person.open(PATH)
    person.type(":solution run")
    person.press("Check")
    person.press("Next")
    open_menu()
    person.page.get_by_text("Start this lab over").click()
    person.wait()
    assert "Step 2 of" in person.text and "Start a new attempt?" in person.text, "The lab restarts without asking."
    person.press("Yes, start over")
    assert "Step 1 of" in person.text and "0 of 25 points" in person.text, (
        "The new attempt keeps earlier progress."
    )

    person.type("1 + 1")
    open_menu()
    assert "Attempt 1: 1 of 3 steps" in person.text, "The menu does not list the earlier attempt."
    person.open("/")
    assert "step 1 of 3" in person.page.locator(".continue").inner_text(), "Continue does not name the new attempt."
    person.page.get_by_role("link", name="Continue").click()
    person.wait()
    assert "Step 1 of" in person.text, "Continue does not open the step that it names."

    open_menu()
    person.press("Resume attempt 1")
    assert "Step 2 of" in person.text, "The earlier attempt is not resumed."
    person.open("/")
    assert "step 2 of 3" in person.page.locator(".continue").inner_text(), "Continue does not name the resumed attempt."
    person.page.get_by_role("link", name="Continue").click()
    person.wait()
    assert "Step 2 of" in person.text, "Continue does not open the resumed attempt."


def test_restart(learner):
    """A learner can restart a lab after confirming, and resume the earlier attempt."""
    restart_and_resume(learner())


def test_restart_without_scripts(learner):
    """A learner can restart a lab and resume the earlier attempt without JavaScript."""
    restart_and_resume(learner(java_script_enabled=False))
