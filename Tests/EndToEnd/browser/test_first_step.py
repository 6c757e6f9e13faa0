"""What a new learner sees and does first. test_whole_lab.py and test_without_scripts.py use the menus instead."""

import pytest
from support.accessibility import findings
from support.first_lab import PATH
from support.slow import slow_except

from .layout import TEXT_PROBLEMS, out_of_view
from .pointer import centre, drag, drag_with_finger

PHONE = {"width": 390, "height": 740, "has_touch": True, "is_mobile": True, "color_scheme": "dark"}
LAPTOP = {"width": 1366, "height": 768}


def test_the_first_page_has_few_controls(learner):
    person = learner(cards=True, **LAPTOP)
    person.open(PATH)
    controls = person.page.locator(":is(a, button, summary, input, select, textarea):not(.skip):visible")
    assert controls.count() <= 12, controls.all_text_contents()
    assert not out_of_view(person)
    assert not findings(person)
    drag(person, "#scene .tile", "#s-shard-02")
    assert "once their collection is sharded" in person.status


@pytest.mark.parametrize("is_phone", slow_except([False, True], [False]), ids=["mouse", "finger"])
def test_splitting_and_dragging_relieves_the_server(learner, screenshot, is_phone):
    person = learner(cards=True, **PHONE if is_phone else LAPTOP)
    page = person.page
    person.open(PATH)
    person.press("Continue")
    person.press("Run line 1")
    # Unlike a locator's click, these do not scroll.
    (page.touchscreen.tap if is_phone else page.mouse.click)(**centre(person, "[aria-label='Split before Ivy'] > rect"))
    page.locator("#entries").get_by_text("splitAt").wait_for()
    person.wait()
    assert person.sees(person.card.get_by_role("heading"))
    assert page.locator("#caption.failure").count()
    (drag_with_finger if is_phone else drag)(person, "#scene .tile:has-text('Kim')", "#s-shard-02")
    page.locator("#task-check-1.holds").wait_for()
    assert not page.locator("#caption.failure").count()
    # A click on one of its tiles counts as a click on the shard.
    (page.touchscreen.tap if is_phone else page.mouse.click)(**centre(person, "#scene .tile:has-text('Kim')"))
    page.get_by_text("Your prediction: shard-02").first.wait_for(state="attached")
    assert not page.locator(".part-menu.open").count()
    screenshot(person, f"first-step-{'phone' if is_phone else 'laptop'}")
    assert page.locator("#scene > svg").evaluate(TEXT_PROBLEMS) == []
    assert not findings(person) + person.faults
