"""Forms, and the learner's charts on the stage."""

import pytest
from support.browser import LEARNER

from .samples import serve, write_lab

LAB = """\
---
title: Stock
database: shop
variables:
  shelf: { pick: [north, south] }
---

## Fill the shelf

Add two items to the ${shelf} shelf.

```controls
start: now
settings:
  - { name: item, label: Item, text: A name, real: { SQL: "VALUES (${item})" } }
  - { name: size, label: Size, choice: [{ value: small, code: "1" }, { value: large, code: "9" }] }
run: 'db.items.insertOne({ _id: ${item}, size: ${size}, price: 2 })'
button: Add
```

```check "There are two items"
db.items.countDocuments() == 2   // An item is missing.
```

Draw them.

```controls
start: now
instant: true
settings:
  - { name: y, label: Field, choice: [{ value: size }, { value: price }], real: { a CLI: "plot --vertical-axis ${y} --horizontal-axis-field id --sort-by id" } }
run: 'charts.create({ title: "By ${y}", source: "shop.items", x: "_id", y: "${y}" })'
button: Draw
```

```shell solution
db.items.insertMany([{ size: 1 }, { size: 2 }])
```
"""


@pytest.mark.slow
@pytest.mark.parametrize("scripts", [True, False])
def test_forms_and_charts(browser, program, tmp_path, assert_accessible, scripts):
    """A form adds to the present state, keeps refused values, and treats text as data. Charts become tabs."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(
            site.address, LEARNER, cards=True, java_script_enabled=scripts
        )
        person.open("/labs/shop/first")
        page = person.page
        form = page.get_by_role("group", name="Add")
        text = '"} ${shelf} ${size} <b>\\'
        person.field("Item").fill(text)
        page.get_by_label("large").check()
        person.press("Add")
        assert (
            "${shelf} ${size} <b>"
            in form.get_by_role("group", name="Reply").inner_text()
        )
        assert "An item is missing." in form.inner_text()

        person.field("Item").press("Enter")
        person.wait()
        person.open("/labs/shop/first")
        assert "duplicate key" in form.inner_text()
        assert person.field("Item").input_value() == text
        assert page.get_by_label("large").is_checked()

        person.field("Item").fill("tea")
        person.field("Item").press("Enter")
        person.wait()
        assert 'VALUES ("tea")' in form.inner_text()
        if scripts:
            assert_accessible(person, "a form")
            person.press("Continue")
        person.button("Draw").press("Enter")
        person.wait()
        page.get_by_label("price", exact=True).check()
        if not scripts:
            person.press("Draw")
        page.get_by_role("img", name="By price").wait_for()
        page.get_by_role("link", name="By size").click()
        page.get_by_role("img", name="By size").wait_for()
        if scripts:
            assert_accessible(person, "a chart on the stage")
        person.type("db.items.find()")
        assert page.locator("[data-scene=chart]").is_visible()
        person.type('wait("1s")')
        page.locator("[data-scene=shards]").wait_for()
        assert not person.faults


def test_slow_reply_and_undo(browser, program, tmp_path):
    """A reply keeps the choices made while waiting for it, and Undo reopens a form's card."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER)
        person.open("/labs/shop/first")
        page = person.page
        person.field("Item").fill("tea")
        with person.slow_network():
            person.button("Add").click()
            page.get_by_label("large").check()
        assert page.get_by_label("large").is_checked()

        options = page.locator(".real span")
        assert options.evaluate_all("all => all.map(each => each.getClientRects().length)") == [1, 1, 1]

        done = page.locator("[data-done] .lab-form")
        person.press("Draw")
        assert done.count() == 1
        person.press("Undo")
        assert done.count() == 0
