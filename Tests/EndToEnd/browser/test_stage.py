"""The scene, its menus and its playback."""

import pytest
from support.first_lab import PATH
from support.waiting import eventually

from .sites import site_with_released_lab

learner_site = site_with_released_lab()


def run_first_step(person):
    person.open(PATH)
    for line in (1, 2, 3):
        person.press(f"Run line {line}")


def wait_for_state(person, state):
    person.page.wait_for_selector(f"#sandbox[data-state={state}]")


def test_playback(learner):
    """A learner can watch a wait as a playback, pause it, return to the present, and play it to its end."""
    person = learner(reduced_motion="no-preference")
    # With the page's timers stopped, the playback cannot end before it is paused.
    person.page.clock.install(time=0)
    person.page.clock.pause_at(3600)
    run_first_step(person)
    wait_for_state(person, "playing")
    person.button("Pause").click()
    clock = person.page.locator("#clock")
    assert clock.inner_text() < "0:15:00", "The playback does not start before the end of the wait."
    person.button("Now").click()
    assert clock.inner_text() == "0:15:00", "Now does not show the present."

    def has_ended() -> bool:
        person.page.clock.fast_forward(10_000)
        return person.page.locator("#sandbox").get_attribute("data-state") == "now"

    person.button("Play").click()
    wait_for_state(person, "playing")
    eventually(has_ended, "the playback to end")
    assert not person.faults


@pytest.mark.slow
def test_events(learner):
    """A learner can step through the events of a wait with reduced motion, and read why a range moved."""
    person = learner()
    run_first_step(person)
    slider = person.page.get_by_role("slider", name="Time")
    slider.wait_for()
    wait_for_state(person, "now")
    labels = person.page.locator("#scene text")
    end = labels.all_text_contents()
    assert "2 M docs" in end
    slider.press("Home")
    assert person.page.locator("#clock").inner_text() == "0:00:00", "Home does not go to the start of the wait."
    captions = []
    for _ in range(6):
        person.button("Next event").click()
        captions.append(person.page.locator("#caption").inner_text())
    assert any("because" in caption for caption in captions), f"No event gives a reason: {captions}"
    slider.press("End")
    assert labels.all_text_contents() == end, "The playback does not end with the present."


@pytest.mark.slow
def test_fork(learner):
    """A learner can see what happened inside a fork."""
    person = learner()
    person.open(PATH)
    person.type('fork(() => { sh.addShard("trial"); wait("1m") })')
    wait_for_state(person, "paused")
    scene = person.page.locator("#scene")
    assert "trial" in scene.text_content(), "The scene does not show the shard of the copy."
    assert person.page.locator("#on-fork").is_visible(), "Nothing says that the scene shows a copy."
    person.button("Now").click()
    assert "trial" not in scene.text_content(), "The scene still shows the copy."


def test_menu(learner):
    """A learner can run a command from the menu of a part with the keyboard."""
    person = learner()
    person.open(PATH)
    person.page.locator("#scene .part").first.focus()
    person.page.keyboard.press("Enter")
    code = person.page.locator(".part-menu.open code").first.inner_text()
    person.page.keyboard.press("Enter")
    person.wait()
    assert person.answers[-1].startswith(code), "The command has not run."
    assert person.page.locator("#scene .part:focus").count(), "The focus has not returned to the part."
    assert not person.faults


@pytest.mark.slow
def test_the_caption_is_announced(learner):
    """A screen reader says the scene's new sentence, but not that of every frame."""
    person = learner(reduced_motion="no-preference")
    person.page.clock.install(time=0)
    person.page.clock.pause_at(3600)
    run_first_step(person)
    wait_for_state(person, "playing")
    caption = person.page.locator("#caption")
    assert caption.get_attribute("aria-live") == "off"
    person.button("Now").click()
    assert caption.get_attribute("aria-live") == "polite"


@pytest.mark.slow
def test_the_table_covers_no_focus(learner):
    """While the table is open, the Tab key skips what is behind it."""
    person = learner(width=1366, height=768)
    run_first_step(person)
    person.wait_for_scene()
    person.page.locator("#scene-table summary").press("Enter")
    while person.page.locator("#scene-table :focus").count():
        person.page.keyboard.press("Tab")
    assert not person.page.locator("#sandbox :focus").evaluate_all(
        "all => all.map(each => each.outerHTML)"
    )
    person.page.locator("#scene-table summary").press("Enter")
    person.tab_to(person.page.locator("#scene .part").first)


@pytest.mark.slow
def test_without_scripts(learner):
    """A learner can use the scene's menus and the playback without scripts."""
    person = learner(java_script_enabled=False)
    run_first_step(person)
    person.page.get_by_role("link", name="Play", exact=True).click()
    person.page.get_by_role("link", name="Next event").click()
    person.page.wait_for_load_state()
    assert "0:00:00" <= person.page.locator("#clock").inner_text() < "0:15:00", "The page shows no frame."
    person.page.get_by_role("link", name="Now", exact=True).click()
    person.page.locator("#scene .part").first.press("Enter")
    entry = person.page.locator(".part-menu:target li button").first
    code = entry.locator("code").inner_text()
    entry.click()
    person.page.wait_for_load_state()
    assert person.answers[-1].startswith(code), "The command has not run."
