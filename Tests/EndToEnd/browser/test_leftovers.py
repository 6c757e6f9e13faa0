"""The page shows no success for a failure, and nothing of an earlier card or run."""

import pytest
from playwright.sync_api import expect

from .sites import site_with

PATH = "/labs/shop/first"
LAB = """---
title: The shop
sandbox: { shards: 1 }
---

## Fill it

```step
minutes: 5
points: 2
```

### On a copy

```shell
fork(() => wait("30s"))
```

### The first item

```shell
db.items.insertOne({ _id: {{1 | a number}} })
```

```check "The first item"
db.items.findOne({ _id: 1 }) != null
```

### The second item

```controls
instant: true
settings:
  - { name: id, label: Number, slider: { min: 2, max: 4 }, solution: 3 }
run: 'db.items.insertOne({ _id: ${id} })'
```

```check "The second item"
db.items.findOne({ _id: 3 }) != null
```

```check constraint "No orders"
db.orders.countDocuments() == 0
```
"""

learner_site = site_with(first=LAB)


def test_the_cards_move_only_forward(learner):
    person = learner(cards=True)
    page = person.page
    person.open(PATH)
    person.press("Run line 1")
    expect(page.locator("#timeline .time-chart")).to_be_visible()
    person.press("Continue")
    expect(person.card).to_contain_text("The first item")
    expect(page.locator("#timeline .time-chart")).to_have_count(0)
    person.type("db.items.insertOne({ _id: 1 })")
    expect(person.card).to_contain_text("The second item")

    person.type("db.orders.insertOne({})")
    expect(page.locator("#constraints.broken")).to_be_visible()
    expect(person.card).to_contain_text("The second item")


def test_a_line_is_done_once_its_blank_is_right(learner):
    person = learner()
    line = person.page.locator("#line-2")
    person.open(PATH)
    line.get_by_role("textbox").fill("7")
    person.press("Run line 2")
    expect(line.locator("summary")).to_have_text("Ran")
    person.type("db.items.insertOne({ _id: 1 })")
    expect(line.locator("summary")).to_have_text("Done")


@pytest.mark.parametrize("options", [{"width": 390}, {"java_script_enabled": False}], ids=["phone", "no-scripts"])
def test_a_try_scrolls_earlier_output_away(learner, options):
    person = learner(**options)
    person.open(PATH)
    person.type("6 * 7")
    person.type(":try id=3")
    entry, log = person.page.locator("#entries > li").last.bounding_box(), person.page.locator("#log").bounding_box()
    assert entry["y"] + entry["height"] <= log["y"]
