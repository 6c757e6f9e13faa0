"""Controls, tries and restarting a step, in the browser and in the terminal."""

import pytest
from support.accessibility import findings
from support.program import Program

from .samples import serve, write_lab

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
db.items.countDocuments() >= 5   // Order more.
```

```quantity
value: db.items.countDocuments()
label: in stock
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
db.items.countDocuments() > 0 && db.items.countDocuments() <= 8   // Order fewer.
```

```quantity
value: 2 * db.items.countDocuments()
unit: $
label: spent
atMost: 16
```
"""
STOCK = 'print("stock", db.items.countDocuments())'


@pytest.fixture
def play(program):
    """Each call continues the attempt, and so replays its journal."""
    file = write_lab(program.folder, LAB + PRICE)
    return lambda *lines: program.run("run", file, "--script", "-", input="\n".join(lines) + "\n").stdout


@pytest.fixture(scope="module")
def learner_site(program_path, tmp_path_factory):
    folder = tmp_path_factory.mktemp("tries")
    write_lab(folder, LAB + PRICE)
    with serve(Program(program_path, folder), "--labs", folder / "labs") as server:
        yield server


@pytest.fixture
def start(learner, browser):
    def start(**options):
        person = learner(**options)
        person.open("/labs/shop/first")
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


def test_a_second_restart_is_refused(play):
    assert "already at its start" in play(":try count=6", ":restart", ":restart")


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


def test_the_last_twenty_tries_are_kept(play):
    table = play(*(f":try count={count}" for count in [*range(1, 23), 4])).split("Your tries:")[-1]
    assert table.count(". :try") == 20 and "4. :try kind=tea count=4 gift=false (current)" in table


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
    ],
)
def test_lint(program, old, new, message):
    result = program.run("lint", write_lab(program.folder, LAB.replace(old, new)))
    assert result.returncode == 1 and message in result.stdout + result.stderr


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
    for part in ("#tasks", "#sandbox", "#try-2", "#try-chart", "#command"):
        assert person.sees(page.locator(part)), part
    assert not findings(person)
    person.press("Go back to try 1")
    assert page.get_by_role("slider", name="Count").input_value() == "1"
    assert page.locator(".try-dot").count() == 2
    person.press("Restart step")
    assert not page.locator("#tries").is_visible()


def test_on_a_copy(start):
    person = start(width=320, color_scheme="dark", reduced_motion="reduce")
    person.press("Order")
    person.press("Try on a copy")
    person.type(":try count=6")
    person.wait_for_scene()
    assert "$12" in person.page.locator("#try-2").inner_text()
    assert not findings(person)
    person.page.locator("[value=leave-copy]").first.click()
    person.wait()
    assert person.page.locator("#tries tbody tr").count() == 1


def test_without_scripts(start):
    page = start(java_script_enabled=False).page
    page.get_by_role("spinbutton", name="Count").fill("6")
    page.get_by_role("switch", name="Gift").check()
    page.get_by_role("button", name="Order").click()
    assert "Tea, 6 items, wrapped" in page.locator("#try-1").inner_text()
