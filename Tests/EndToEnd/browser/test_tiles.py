"""Acting in a scene with tiles, on a page that grows."""

from pathlib import Path

import pytest
from support.waiting import eventually

from .pointer import centre, drag
from .sites import site_with

TEA = "#scene .tile:has-text('Tea')"
SECOND_SHARD = "#s-shard-02"
# Every animation stops at its start, so that a test can step through it.
PAUSE_ANIMATIONS = """() => {
    const animate = Element.prototype.animate
    Element.prototype.animate = function (...options) { animate.apply(this, options).pause() }
}"""
SEEK = """(tile, share) => {
    const [animation] = tile.getAnimations()
    const { delay, duration } = animation.effect.getTiming()
    animation.currentTime = delay + share * duration
}"""

learner_site = site_with(first=Path(__file__).with_name("tiles-lab.md").read_text())


@pytest.fixture
def start(learner):
    def start(**options):
        person = learner(**options)
        person.open("/labs/shop/first")
        return person

    return start


def split(person, name: str):
    return person.page.get_by_role("link", name=f"Split before {name}")


def shown(person) -> set[str]:
    parts = {"keys": ".split", "task": "#task-check-2", "clock": "#clock", "undo": "[value=undo]", "log": "#log"}
    return {name for name, selector in parts.items() if person.page.locator(selector).first.is_visible()}


def is_over(person, part: str, target: str) -> bool:
    point = centre(person, part)
    box = person.page.locator(target).bounding_box()
    return 0 < point["x"] - box["x"] < box["width"] and 0 < point["y"] - box["y"] < box["height"]


@pytest.mark.slow
def test_the_page_grows_with_the_cards(start):
    assert shown(start(java_script_enabled=False)) == {"keys", "task", "clock", "log"}
    person = start(cards=True)
    assert shown(person) == set()
    person.press("Show all")
    assert shown(person) == {"keys", "task", "clock"}
    person.press("Show one card")
    person.press("Continue")
    person.page.reload()
    assert shown(person) == {"keys"}
    split(person, "Mug").click()
    person.wait()
    assert shown(person) == {"keys", "undo", "log"}
    drag(person, TEA, SECOND_SHARD)
    assert shown(person) == {"keys", "undo", "log", "task"}
    person.press("Run line 1")
    assert "clock" in shown(person)
    assert not person.faults


@pytest.mark.slow
def test_typing_ahead_reveals_what_it_affects(start):
    person = start(cards=True)
    person.type('sh.splitAt("shop.items", { name: "Cap" })')
    assert shown(person) == {"keys", "undo", "log"}
    person.type('wait("1s")')
    assert "clock" in shown(person)


@pytest.mark.slow
def test_a_typed_change_offers_the_wait(start):
    person = start()
    person.type('sh.splitAt("shop.items", { name: "Cap" })')
    assert person.clock == "0:00:00"
    person.press("Wait 10s")
    assert person.clock == "0:00:10"
    assert not person.button("Wait 10s").count()


@pytest.mark.slow
def test_one_undo_reverts_an_action_and_its_wait(start):
    person = start()
    split(person, "Cap").press("ArrowRight")
    person.page.keyboard.press("Enter")
    person.wait()
    assert person.answers[-1].startswith('sh.splitAt("shop.items", { name: "Mug" }); wait("10s")')
    assert not split(person, "Mug").count()
    assert person.page.locator("#scene:focus-within").count()
    assert person.clock == "0:00:10"
    person.press("Undo")
    assert split(person, "Mug").count()
    assert person.clock == "0:00:00"


@pytest.mark.slow
def test_a_chunk_can_be_dragged_from_the_key_axis(start):
    person = start()
    split(person, "Mug").click()
    person.wait()
    drag(person, "[aria-label='Split before Tea'] > rect", SECOND_SHARD)
    assert person.answers[-1].startswith('sh.moveRange("shop.items", "shard-02", { name: "Mug" }')
    assert split(person, "Tea").count()


@pytest.mark.slow
def test_tiles_return_if_a_move_fails(start):
    person = start(width=390, height=740)
    person.page.locator(".scene.narrow").wait_for()
    person.context.set_offline(True)
    drag(person, TEA, SECOND_SHARD)
    assert is_over(person, TEA, "#s-shard-01")
    person.context.set_offline(False)
    person.type('for (const member of ["a", "b", "c"]) faults.kill("shard-02-" + member)')
    person.page.evaluate("scrollTo(0, 0)")
    drag(person, TEA, SECOND_SHARD)
    assert person.sees(person.page.locator("#entries > :last-child .error"))
    assert is_over(person, TEA, "#s-shard-01")


@pytest.mark.slow
def test_tiles_travel(start):
    person = start(reduced_motion="no-preference")
    page = person.page

    def assert_route(tile: str, stops: list[str]) -> None:
        for index, stop in enumerate(stops):
            page.locator(tile).evaluate(SEEK, index / (len(stops) - 1))
            eventually(lambda stop=stop: is_over(person, tile, stop), f"the tile to be over {stop}")

    page.evaluate(PAUSE_ANIMATIONS)
    page.locator(TEA).click()
    page.get_by_role("button", name="Move it to shard-02").click()
    person.wait()
    assert page.locator("#sandbox").get_attribute("data-state") == "now"
    assert_route(TEA, ["#s-shard-01", SECOND_SHARD])
    person.press("Run line 1")
    assert_route("#scene .tile:has-text('Pen')", ["#s-app", "#s-router", SECOND_SHARD])
    assert not person.faults


@pytest.mark.slow
@pytest.mark.parametrize("has_scripts", [True, False])
def test_running_a_line_again_takes_a_second_action(start, has_scripts):
    person = start(java_script_enabled=has_scripts)
    done = person.page.locator("#line-1").get_by_text("Done")
    person.press("Run line 1")
    done.dblclick()
    done.click()
    assert len(person.answers) == 1
    person.press("Run again: line 1")
    assert len(person.answers) == 2
    assert not person.button("Run again: line 1").is_visible()
