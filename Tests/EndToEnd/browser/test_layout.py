"""What is in view, in windows of different sizes."""

import pytest
from support.browser import LEARNER
from support.first_lab import PATH

from .layout import (
    LONG_REPLY,
    TEXT_PROBLEMS,
    out_of_view,
    resize,
    unreadable,
    visible_lines,
)
from .samples import LAB, serve, write_lab
from .sites import site_with_released_lab

PHONE = {"width": 360, "height": 740, "has_touch": True, "is_mobile": True}
CHECK = """
```check "Task {0} of a step with many"
db.items.countDocuments() >= {0}
```
"""
QUANTITY = """
```quantity
value: db.items.countDocuments()
unit: items
label: are in the shop
atLeast: {0}
```
"""

learner_site = site_with_released_lab()


def test_many_tasks(browser, program, tmp_path):
    """A learner can see all of eight tasks with the main button, the scene and the command field in a small window."""
    tasks = "".join(CHECK.format(number) + (QUANTITY.format(number) if number < 6 else "") for number in range(2, 9))
    write_lab(tmp_path, LAB.replace("points: 4", "points: 8").replace("```hint", tasks + "\n```hint"))
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, width=1093, height=520)
        person.open("/labs/shop/first")
        assert person.page.locator(".task").count() == 8, "The step does not have eight tasks."
        assert not out_of_view(person), f"Out of view: {out_of_view(person)}"
        person.press("Check")
        assert not out_of_view(person), f"Out of view after a failed check: {out_of_view(person)}"

        scene = person.page.locator("#sandbox [data-scene]")
        scene.evaluate("scene => { const text = scene.querySelector('text'); text.after(text.cloneNode(true)) }")
        assert scene.evaluate(TEXT_PROBLEMS), "The test for overlapping texts finds nothing."


@pytest.mark.slow
def test_scene_fills_its_panel(learner):
    """A learner can see a drawing that uses its panel, in small and large windows."""
    person = learner()
    person.open(PATH)
    person.type('sh.shardCollection("shard_test.test_coll", { _id: 1 }); db.test_coll.insertOne({}).acknowledged')
    scene = person.page.locator("#scene > svg")
    for width, height in ((1366, 768), (1366, 560), (1920, 1080)):
        resize(person, width, height)
        share = scene.evaluate("""svg => {
            const { width, height } = svg.viewBox.baseVal
            return width * height * svg.getScreenCTM().a ** 2 / (svg.clientWidth * svg.clientHeight)
        }""")
        assert share > 0.8, f"The scene fills {share:.0%} of its panel at {width} x {height}."
        assert scene.evaluate(TEXT_PROBLEMS) == []


@pytest.mark.slow
def test_short_windows(learner):
    """A learner can read a few lines of output in a short window."""
    person = learner()
    person.open(PATH)
    for width, height in ((1366, 650), (1093, 520), (911, 433), (683, 325)):
        person.page.set_viewport_size({"width": width, "height": height})
        person.type(LONG_REPLY)
        assert visible_lines(person) >= 5, f"At {width} x {height} the answer is cut."


@pytest.mark.slow
def test_a_long_reply_enlarges_the_shell(learner):
    """The space goes to the shell for a long reply, and back to the scene when the learner turns to it."""
    person = learner(width=1366, height=768)
    person.open(PATH)

    person.type(LONG_REPLY)
    lines = visible_lines(person)
    assert lines >= 10
    assert not out_of_view(person) + unreadable(person)
    person.page.locator("#caption").click()
    assert visible_lines(person) < lines


@pytest.mark.slow
def test_a_low_window_takes_turns(learner):
    """The figures and the playback's row give way to a long reply, until the learner turns to the stage."""
    person = learner(width=1093, height=520)
    person.open(PATH)
    person.type(
        'sh.shardCollection("shard_test.test_coll", { _id: 1 }); db.test_coll.insertOne({}).acknowledged'
    )
    person.type(LONG_REPLY)
    assert visible_lines(person) >= 5
    assert not out_of_view(person) + unreadable(person)
    assert person.button("+1 min").is_hidden()
    person.page.locator("#caption").click()
    assert person.sees(person.button("+1 min"))
    assert not out_of_view(person) + unreadable(person)
    person.field("Command").click()
    assert visible_lines(person) >= 5
    person.tab_to(person.page.locator(".waits button").first)


@pytest.mark.slow
def test_the_log_stays_where_the_learner_has_scrolled(learner):
    """A change of the panes keeps its position, and the next reply is shown as usual."""
    person = learner(width=1366, height=768)
    person.open(PATH)
    person.type("for (let line = 1; line <= 60; line++) print(line)")
    log = person.page.get_by_role("log")
    log.click()
    log.evaluate("log => { log.scrollTop = 0 }")
    resize(person, 1366, 740)
    assert log.evaluate("log => log.scrollTop") == 0
    person.type(LONG_REPLY)
    assert person.sees(log.locator(".typed").last)


@pytest.mark.slow
def test_resizing(learner):
    """A learner can resize the panes with the mouse and the keyboard, and keep their sizes."""
    person = learner(width=1366, height=768)
    person.open(PATH)
    person.type("1 + 1")
    page = person.page

    def sizes() -> tuple[int, int]:
        return round(page.locator("#reading").bounding_box()["width"]), round(
            page.get_by_role("log").bounding_box()["height"]
        )

    width, height = sizes()
    person.key(page.get_by_role("separator", name="Width of the text"), "ArrowRight")
    divider = page.get_by_role("separator", name="Height of the scene")
    divider.hover()
    page.mouse.down()
    page.mouse.move(900, 0)
    page.mouse.up()
    resized = sizes()
    assert resized[0] == width + 32 and resized[1] > height + 200, (
        f"The sizes go from {width, height} to {resized}."
    )
    assert out_of_view(person) == ["the scene"], (
        "Only the scene, which now scrolls, is cut."
    )
    assert not unreadable(person)
    person.type("1 + 1")
    page.reload()
    assert sizes() == resized, "The sizes are lost after an input and a reload."
    divider.press("Enter")
    # The scene's default height depends on its width.
    person.page.get_by_role("separator", name="Width of the text").press("Enter")
    assert sizes()[1] == height, "Enter does not reset the size."


@pytest.mark.slow
@pytest.mark.parametrize("key", ["ArrowUp", "ArrowDown"])
def test_a_resized_stage_keeps_its_size(learner, key):
    person = learner(width=1366, height=768)
    person.open(PATH)
    person.type(LONG_REPLY)
    for _ in range(4):
        person.page.get_by_role("separator", name="Height of the scene").press(key)
    stage = person.page.locator("#sandbox")
    resized = stage.bounding_box()
    for command in ("1 + 1", LONG_REPLY, 'wait("1m")'):
        person.type(command)
        person.wait_for_scene()
        assert stage.bounding_box() == resized, command
        assert not unreadable(person)


@pytest.mark.slow
def test_feedback(learner):
    """A learner can see a hint, the explanation, the next button and a new chart without searching for them."""
    person = learner(width=1366, height=768)
    person.open(PATH)
    person.press("Hint")
    assert person.sees(person.page.get_by_role("heading", name="Hint 1")), "The hint is out of view."
    person.type(":solution run")
    person.type('charts.create({ title: "Batches", metric: "batch_execution_times" })')
    assert person.sees(person.page.get_by_role("img", name="Batches")), "The new chart is out of view."
    person.press("Check")
    assert person.sees(person.page.get_by_role("heading", name="Step 1 passed")), "The explanation is out of view."
    assert person.sees(person.button("Next")), "Next is out of view."
    person.press("Next")
    assert person.sees(person.page.get_by_role("heading", name="Step 2")), "The next step does not begin in view."


@pytest.mark.slow
def test_on_a_phone(learner):
    """A learner can keep the scene and the main button in view on a phone, and see answers without scrolling."""
    person = learner(**PHONE)
    person.open(PATH)
    scene = person.page.locator("#scene")
    assert scene.bounding_box()["y"] < person.page.locator("#step").bounding_box()["y"], (
        "The scene is not above the text."
    )
    picture = person.page.locator("#scene > svg")
    assert picture.bounding_box()["width"] <= PHONE["width"], "The scene is cut off."
    person.press("Run line 2")
    answer = person.page.locator("#line-2").get_by_text("Load is running")
    for name, part in (("scene", scene), ("main button", person.button("Check")), ("answer", answer)):
        assert person.sees(part), f"The {name} is out of view after a line has run."
    person.type("sh.status()")
    assert person.sees(person.page.locator(".typed").last), "The shell's answer is out of view."
    assert person.sees(person.field("Command")), "The command field is out of view after a command."
