"""Dragging a slider by its handle in the scene."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from .layout import LONG_REPLY
from .pointer import centre
from .samples import write_lab
from .sites import site_with

PATH = "/labs/shop/first"
LAB = Path(__file__).with_name("handles-lab.md").read_text()
DEFAULTS = {"most": "8", "pause": "5", "length": "15", "time": "00:30", "size": "3"}
# By handle: how many units it is dragged to the right and up, and the settings that this changes.
DRAGS = {
    "most": (0, 1, {"most": "9"}),
    "length": (10, 0, {"length": "25"}),
    "pause": (5, 0, {"pause": "10"}),
    "size": (10, 1, {"time": "00:40", "size": "4"}),
}

learner_site = site_with(first=LAB)


@pytest.fixture
def person(learner):
    person = learner()
    person.open(PATH)
    yield person
    assert not person.faults


def knob(person, name):
    person.page.locator(f"#s-handle-{name}").wait_for()
    return centre(person, f"#s-handle-{name} .outline")


def moved(person, name, right, up):
    """Where the knob is after that many units of its sliders."""
    start = knob(person, name)
    x, y = person.page.locator(f"#s-handle-{name}").evaluate(
        "handle => ['x', 'y'].map(axis => (handle.dataset[axis]?.split(' ')[2] ?? 0) * handle.getScreenCTM().a)")
    return {"x": start["x"] + right * x, "y": start["y"] + up * y}


def hold(person, name, right, up):
    end = moved(person, name, right, up)
    person.page.mouse.move(**knob(person, name))
    person.page.mouse.down()
    person.page.mouse.move(**end, steps=3)
    return end


def expect_try(person, **changes):
    words = " ".join(f"{name}={value}" for name, value in (DEFAULTS | changes).items())
    expect(person.page.locator("#controls[data-shown]")).to_have_attribute("data-settings", f":try {words}")
    person.wait()


def tries(person):
    return person.page.locator("#tries tbody th").count()


def test_with_a_mouse(person, assert_accessible):
    changes = {}
    for name, (right, up, change) in DRAGS.items():
        end = hold(person, name, right, up)
        person.page.mouse.up()
        changes |= change
        expect_try(person, **changes)
        assert knob(person, name) == pytest.approx(end, abs=1.5), (
            "The axes have kept their scale."
        )
    assert tries(person) == len(DRAGS)
    assert "Meets the goal." in person.text
    assert_accessible(person, "Handles")
    person.press("Undo")
    expect(person.page.locator("#s-handle-size")).to_have_text("00:30, 3 nodes")


@pytest.mark.slow
@pytest.mark.parametrize(("width", "height"), [(1366, 768), (1093, 520)])
def test_a_handle_stays_under_the_pointer(learner, width, height):
    """Neither the table of tries, nor its further rows, nor a long reply moves the drawing."""
    person = learner(width=width, height=height)
    person.open(PATH)
    for size in (4, 5, 6):
        end = hold(person, "size", 0, 1)
        person.page.mouse.up()
        expect_try(person, size=str(size))
        assert knob(person, "size") == pytest.approx(end, abs=1.5)
        person.type(LONG_REPLY)
        assert knob(person, "size") == pytest.approx(end, abs=1.5)


@pytest.mark.slow
def test_a_missed_drag_selects_nothing(person):
    mouse, labels = (
        person.page.mouse,
        person.page.locator("#scene text:not(.handle *):visible"),
    )
    labels.first.hover(force=True)
    mouse.down()
    labels.last.hover(force=True)
    mouse.up()
    assert person.page.evaluate("getSelection().toString()") == ""


@pytest.mark.slow
@pytest.mark.parametrize("width", [390, 1280])
def test_with_a_finger(learner, width):
    person = learner(width=width, height=700, has_touch=True, is_mobile=True)
    person.open(PATH)
    person.page.locator(".scene.narrow" if width < 760 else ".scene:not(.narrow)").wait_for()
    devtools = person.context.new_cdp_session(person.page)
    changes = {}
    for name, (right, up, change) in DRAGS.items():
        person.page.locator("#scene").evaluate("scene => scene.scrollIntoView({ block: 'center' })")
        start, far, end = knob(person, name), moved(person, name, 3 * right, 3 * up), moved(person, name, right, up)
        for kind, points in [("Start", [start]), ("Move", [far]), ("Move", [end]), ("End", [])]:
            devtools.send("Input.dispatchTouchEvent", {"type": f"touch{kind}", "touchPoints": points})
        changes |= change
        expect_try(person, **changes)
    assert not person.faults


@pytest.mark.slow
def test_with_the_keyboard(person):
    changes = {}
    for name, keys in {"most": "U", "length": "RR", "pause": "R", "size": "RRU"}.items():
        handle = person.page.locator(f"#s-handle-{name}")
        handle.wait_for()
        for key in keys:
            handle.press({"U": "ArrowUp", "R": "ArrowRight"}[key])
        changes |= DRAGS[name][2]
        expect_try(person, **changes)
        expect(handle).to_be_focused()


@pytest.mark.slow
def test_a_slider_moves_its_handle(person):
    end = moved(person, "size", 5, 0)
    person.page.locator("#controls").get_by_role("slider", name="Time").press("ArrowRight")
    assert knob(person, "size") == pytest.approx(end, abs=1.5)
    expect_try(person, time="00:35")


@pytest.mark.slow
def test_a_handle_stays_within_its_range(person):
    limit = moved(person, "size", -20, 3)
    hold(person, "size", -28, 6)
    expect(person.page.locator("#s-handle-size")).to_have_text("00:10, 6 nodes")
    assert knob(person, "size") == pytest.approx(limit, abs=1.5)
    assert tries(person) == 0, "Nothing runs until the learner lets go."
    person.page.keyboard.press("Escape")
    person.page.mouse.up()
    expect_try(person)


@pytest.mark.slow
def test_quick_drags_show_only_the_last_result(person):
    with person.slow_network():
        for _ in range(3):
            hold(person, "size", 0, 1)
            person.page.mouse.up()
    expect_try(person, size="6")
    assert tries(person) == 2
    expect(person.page.locator("#s-handle-size")).to_have_text("00:30, 6 nodes")


@pytest.mark.slow
def test_without_scripts_a_time_is_typed(learner):
    person = learner(java_script_enabled=False)
    person.open(PATH)
    expect(person.page.locator(".handle:visible")).to_have_count(0)
    person.page.locator("[name=control-time]").fill("00:45")
    person.press("Try these settings")
    expect_try(person, time="00:45")


def test_at_a_terminal_a_time_is_typed(program):
    write_lab(program.folder, LAB)
    result = program.run("run", "shop/first", "--plain", input=":try time=0:45\n:try time=00:47\n")
    text = " ".join((result.stdout + result.stderr).split())
    assert 'at: "00:45"' in text
    assert "Valid values: 00:10 to 00:50 in steps of 5 minutes." in text


MISTAKES = {
    "scene": ("scene: scalers", "scene: shards", "The handle of `most` cannot be drawn: with these parts, the scene"),
    "no scene": ("scene: scalers\n", "", "its step names no scene"),
    "measure": ("handle: level", "handle: level, marks: cpu", "has no place for a level on `cpu`"),
    "not instant": ("instant: true\n", "", "A handle needs controls whose changes run a try"),
    "no moment": (", at: time", "", "A corner needs a moment"),
    "no time": ("at: time", "at: most", "`most` is not another slider with a time"),
    "unit": ("unit: min, default: 5", "default: 5", "The slider of a moment must be a time"),
    "time of day": ('default: "00:30"', "handle: level", "A time of day cannot be a level"),
    "seconds": ('"00:50", step: 5', '"00:50", step: 0.5', "Times of day must be whole minutes apart"),
    "unused": ("handle: moment", "handle: moment, marks: size", "`marks` has no effect on a moment"),
    "no handle": ("handle: corner, ", "", "`at` applies only to a handle"),
}


@pytest.mark.parametrize("name", MISTAKES)
def test_lint_names_a_faulty_handle(program, name):
    old, new, message = MISTAKES[name]
    result = program.run("lint", write_lab(program.folder, LAB.replace(old, new)))
    assert message in " ".join((result.stdout + result.stderr).split())


@pytest.mark.slow
def test_ordering_shards_in_the_load_test(browser, site):
    person = browser.person(site.address, name="Ada")
    person.open("/labs/scale-out/execute")
    person.type(":try first=40 second=45")
    for name, settings in ("first", "first=15 second=45"), ("second", "first=15 second=20"):
        end = hold(person, name, -25, 0)
        person.page.mouse.up()
        expect(person.page.locator("#controls[data-shown]")).to_have_attribute("data-settings", f":try {settings}")
        person.wait()
        assert knob(person, name)["x"] == pytest.approx(end["x"], abs=1.5)
    assert "Meets both goals" in person.text
