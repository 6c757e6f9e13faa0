"""Controls, tries and restarting a step, in the browser and in the terminal."""

import pytest
from support.accessibility import findings

from .layout import LONG_REPLY, unreadable, visible_lines
from .samples import write_lab
from .sites import site_with

LAB = """---
title: The shop
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 2 }
scene: shards
---

## Stock it

```step
minutes: 5
```

Order enough.

```controls
settings:
  - name: kind
    label: Kind
    choice: [{ value: tea, label: Tea }, { value: rice, label: Rice, real: { SQL: "LIMIT ${count}" } }]
  - { name: count, label: Count, slider: { min: 1, max: 30 }, unit: items, solution: 5 }
  - { name: gift, label: Gift, switch: [plain, wrapped] }
run: |
  db.items.insertMany(Array.from({ length: ${count} }, () => ({ kind: "${kind}", gift: ${gift} })))
  wait("20s")
button: Order
```

```check points=2 "Enough"
db.items.countDocuments() >= 5   // Too few are in stock. Order more.
```

```quantity
value: db.items.countDocuments()
label: In stock
atLeast: 5
```

```shell solution
db.items.insertMany([{}, {}, {}, {}, {}])
```

```shell wrong "one" fails="Enough"
db.items.insertOne({})
```
"""
PRICE = """
```check points=1 "Cheap"
db.items.countDocuments() > 0 && db.items.countDocuments() <= 8   // That costs too much. Order fewer.
```

```quantity
value: 2 * db.items.countDocuments()
unit: $
label: Spent
atMost: 16
```
"""
INSTANT = (
    (LAB + PRICE)
    .replace("button: Order", "button: Order\ninstant: true\nstart: step\nrow: '${count} of ${kind}'")
    .replace("switch: [plain, wrapped]", """switch: [plain, wrapped], code: ["", ", paper: ${count}"]""")
    .replace(", gift: ${gift}", "${gift}")
)
STOCK = 'print("stock", db.items.countDocuments())'


@pytest.fixture
def play(program):
    """Each call continues the attempt, and so replays its journal."""
    file = write_lab(program.folder, LAB + PRICE)
    return lambda *lines: program.run("run", file, "--script", "-", input="\n".join(lines) + "\n").stdout


learner_site = site_with(first=LAB + PRICE, instant=INSTANT)


@pytest.fixture
def start(learner, browser):
    def start(lab="first", **options):
        person = learner(**options)
        person.open(f"/labs/shop/{lab}")
        return person

    yield start
    assert not [fault for person in browser.people for fault in person.faults]


def test_tries_start_from_the_same_state(play):
    assert "stock 3" in play("db.items.insertOne({})", ":try count=6", ":check", ":try count=2", STOCK)
    assert "stock 7" in play(":undo", STOCK)
    output = play(":restart", STOCK, ":check")
    assert "stock 0" in output and "3 of 3 points" in output
    assert "stock 7" in play(":undo", STOCK)
    assert "stock 6" in play(":solution run", STOCK)


@pytest.mark.slow
def test_tries_can_start_with_the_step(program):
    script = f"db.items.insertOne({{}})\n:try count=6\n{STOCK}\n:try gift=true\n"
    output = program.run("run", write_lab(program.folder, INSTANT), "--script", "-", input=script).stdout
    assert "stock 6" in output and '({ kind: "tea" })' in output and '({ kind: "tea", paper: 6 })' in output


@pytest.mark.slow
def test_every_row_has_a_verdict(play):
    output = play(":try count=9", "db.items.deleteOne({})", ":restart", ":try kind=rice")
    rows = output.split("Your tries:")[-1].split(". :try")[1:]
    assert "That costs too much." in rows[0] and "Order fewer" not in rows[0]
    assert "then db.items.deleteOne({})" in rows[1] and "Meets both goals." in rows[1]
    # A restart returns the controls to their defaults.
    assert "count=1 " in rows[2] and "Too few are in stock." in rows[2]


@pytest.mark.slow
def test_a_second_restart_is_refused(play):
    assert "already at its start" in play(":try count=6", ":restart", ":restart")


@pytest.mark.slow
def test_a_failed_try_settles_no_prediction(program):
    prediction = """```quiz points=0
ask: How many will there be?
predict: true
answer: db.items.countDocuments()
when: db.items.countDocuments() > 0
```

```controls"""
    lab = LAB.replace("```controls", prediction).replace('wait("20s")', "if (${count} > 9) throw new Error('full')")
    file = write_lab(program.folder, lab)

    def play(*lines):
        return program.run("run", file, "--script", "-", input="\n".join(lines) + "\n").stdout

    assert "What happened" not in play(":answer 4", ":try count=10")
    assert "What happened" in play(":try count=5")


def test_only_declared_values_run(play):
    bad = ["count=31", "count=1.5", "count=1+1", "count", "gift=1", 'kind=tea"+"', "kind=${count}"]
    output = play(*(f":try {each}" for each in bad), ":try size=1", STOCK)
    assert output.count("is not a valid value") == len(bad)
    assert 'no control "size"' in output and "stock 0" in output


@pytest.mark.slow
def test_the_best_and_the_latest_tries_are_kept(play):
    table = play(*(f":try count={count}" for count in [*range(1, 31), 14])).split("Your tries:")[-1]
    assert table.count(". :try") == 20 and "14. :try kind=tea count=14 gift=false (current)" in table
    assert "count=5 " in table and "count=6 " not in table


@pytest.mark.slow
def test_strict_reports_a_free_extreme(program):
    result = program.run("test", "--strict", write_lab(program.folder, LAB))
    assert result.returncode == 1 and "count at its extreme of 30" in result.stdout
    program.output("test", "--strict", write_lab(program.folder, LAB + PRICE))


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("value: tea", "value: 'a\"b'", "cannot be inserted"),
        ("solution: 5", "default: 31", "not a value of this control"),
        ("gift: ${gift}", "gift: 1", "does not use the control"),
        ('wait("20s")', 'wiat("20s")', "wiat"),
        ("[plain, wrapped]", "[plain, wrapped], code: ['0', 'wiat(1)']", "wiat"),
        ("[plain, wrapped]", "[plain, wrapped], code: ['0']", "needs two texts"),
        ("[plain, wrapped]", "[plain, wrapped], code: ['0', '${gift}']", "has `code` itself"),
    ],
)
def test_lint(program, old, new, message):
    result = program.run("lint", write_lab(program.folder, LAB.replace(old, new)))
    assert result.returncode == 1 and message in result.stdout + result.stderr


@pytest.mark.slow
def test_on_a_small_laptop(start):
    person = start(width=1093, height=520, cards=True, reduced_motion="no-preference")
    page = person.page
    person.press("Order")
    page.get_by_role("radio", name="Rice").check()
    page.get_by_role("slider", name="Count").fill("3")
    assert "LIMIT 3" in person.card.inner_text()
    person.press("Order")
    result = page.locator("#try-2").get_by_text("$6")
    assert not result.is_visible()
    person.press("Skip the playback")
    result.wait_for()
    for part in ("#tasks", "#sandbox", "#try-2", "#command"):
        assert person.sees(page.locator(part)), part
    assert not findings(person)
    person.press("Go back to try 1")
    assert page.get_by_role("slider", name="Count").input_value() == "1"
    assert page.locator("#sandbox").get_attribute("data-state") == "now", "A try is played only once unasked."
    person.press("Restart step")
    assert page.locator("#tries tbody tr").count() == 2 and not page.locator("#tries .current").count()


@pytest.mark.slow
def test_the_best_try_stays_in_view(start):
    person = start(width=1366, height=650)
    for count in (1, 6, 2, 3, 4, 9, 10):
        person.type(f":try count={count}")
    best, current = person.page.locator("#try-2"), person.page.locator("#try-7")
    assert "Meets both goals" in best.inner_text() and "That costs too much" in current.inner_text()
    assert person.sees(best) and person.sees(current)
    person.page.locator("#try-list").evaluate("list => list.scrollTop = 0")
    assert person.sees(best) and person.sees(current)


@pytest.mark.slow
def test_a_try_takes_only_a_row(start):
    person = start(width=1366, height=768)
    person.press("Order")
    assert person.page.locator("#tries").bounding_box()["height"] < 60
    assert not person.answers
    command = person.page.locator("#log .typed").last
    person.type("print(1)")
    line = command.bounding_box()["height"]
    person.type("print(1)\nprint(2)")
    assert command.bounding_box()["height"] > 1.9 * line, "What the learner has typed stays whole."


@pytest.mark.slow
def test_the_table_and_the_log_share_a_low_window(start):
    person = start(width=1093, height=520)
    current = person.page.locator("#tries .current")
    for count in (6, 2, 3):
        person.type(f":try count={count}")
        assert person.sees(current)
        person.type(LONG_REPLY)
        assert visible_lines(person) >= 5
        assert not unreadable(person)
    person.page.locator("#caption").click()
    assert person.sees(current)
    assert not unreadable(person)


@pytest.mark.slow
def test_typed_work_gets_a_row_and_a_warning(start):
    person = start()
    person.type(":try count=4")
    assert "discards" not in person.text
    person.type("db.items.insertOne({})")
    assert "The next try discards your commands" in person.text
    person.press("Order")
    assert "Try 1, then db.items.insertOne({})" in person.page.locator("#try-2").inner_text()
    assert "Meets both goals" in person.page.locator("#try-2").inner_text()


@pytest.mark.slow
def test_a_late_first_try_offers_a_restart(start):
    person = start()
    person.type('wait("1h")')
    person.press("Order")
    person.page.locator("#controls").get_by_role("button", name="Restart step").click()
    person.wait()
    person.press("Order")
    assert person.clock < "0:01:00" and "Time had passed" not in person.text


@pytest.mark.slow
def test_instant_controls(start):
    person = start("instant", cards=True, reduced_motion="no-preference")
    page, requests = person.page, []
    page.on("request", lambda request: requests.append(request))
    page.get_by_role("radio", name="Rice").check()
    page.locator("#try-1").get_by_text("1 of rice").wait_for()
    slider = page.get_by_role("slider", name="Count")
    with person.slow_network():
        slider.press("ArrowRight")
        page.locator("body.busy").wait_for()
        for _ in range(9):
            slider.press("ArrowRight")
    page.locator("#tries .current").get_by_text("11 of rice").wait_for()
    assert slider.input_value() == "11" and page.locator("#tries tbody tr").count() == 3
    assert not [request for request in requests if "/film" in request.url]
    assert not findings(person)
    person.press("Play")
    page.locator("#sandbox[data-state=playing]").wait_for()


@pytest.mark.slow
def test_check_follows_a_change_that_has_not_settled(start):
    person = start("instant")
    person.page.clock.install(time=0)
    person.page.clock.pause_at(1)
    person.page.get_by_role("slider", name="Count").fill("6")
    person.press("Check")
    assert "Step 1 passed" in person.status or "Lab complete" in person.status


@pytest.mark.slow
def test_playbacks_last_as_long_as_something_happens(start):
    quiet, busy = start().page.evaluate("""async () => {
        const script = performance.getEntriesByType('resource').find(({ name }) => name.includes('/player.js'))
        const { durations } = await import(script.name)
        const total = frame => durations(Array.from({ length: 90 }, (_, index) => frame(index))).reduce((a, b) => a + b)
        const caption = index => `${'word'.padEnd(4 + index, 's')} and nine more words to read in this one caption`
        return [total(() => ({ isSteady: true })), total(index => ({ event: 'normal', caption: caption(index) }))]
    }""")
    assert quiet < 2500 and 8000 < busy <= 12000


@pytest.mark.slow
def test_on_a_copy(start):
    person = start(width=320, color_scheme="dark", reduced_motion="reduce")
    person.press("Order")
    person.try_on_copy()
    person.type(":try count=6")
    person.wait_for_scene()
    assert "$12" in person.page.locator("#try-2").inner_text()
    assert not findings(person)
    person.page.locator("[value=leave-copy]").first.click()
    person.wait()
    assert person.page.locator("#tries tbody tr").count() == 1


@pytest.mark.slow
@pytest.mark.parametrize(("lab", "row"), [("first", "Tea, 6 items, wrapped"), ("instant", "6 of tea")])
def test_without_scripts(start, lab, row):
    page = start(lab, java_script_enabled=False).page
    page.get_by_role("spinbutton", name="Count").fill("6")
    page.get_by_role("switch", name="Gift").check()
    page.get_by_role("button", name="Order").click()
    assert row in page.locator("#try-1").inner_text()
