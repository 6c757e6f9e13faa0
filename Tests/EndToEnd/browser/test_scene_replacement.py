"""A chart or table in place of the scene."""

import pytest
from support.browser import LEARNER

from .samples import serve, write_lab

LAB = """\
---
title: Indexes
difficulty: beginner
minutes: 10
modes: [lab]
sandbox: { shards: 2 }
database: shop
---

## List the items

```step
minutes: 5
points: 0
```

The table lists the items.

```table
title: All items
rows: db.items.find()
place: scene
```

## Count the chunks

```step
minutes: 5
points: 0
```

```shell setup
sh.shardCollection("shop.orders", { _id: "hashed" })
wait("2m")
```

The chart counts the chunks.

```chart
title: Chunks
series: chunk_counts
place: scene
```

## Look at the shards

```step
minutes: 5
points: 0
```

This step has a scene.
"""


@pytest.mark.slow
@pytest.mark.parametrize("scripts", [True, False])
def test_replacement(browser, program, tmp_path, assert_accessible, scripts):
    """The picture follows each command, fits its place, and gives way to the next step's."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, java_script_enabled=scripts)
        person.open("/labs/shop/first")
        page, scene = person.page, person.page.locator("#scene")
        assert page.locator("#caption").inner_text() == "All items"
        assert "No rows." in scene.inner_text()
        assert not page.locator("#text .chart").count(), "The table is shown twice."
        person.type(
            'db.items.insertMany(Array.from({ length: 40 }, (_, n) => ({ _id: n, name: "<b>" + n }))); wait("1m")'
        )
        assert scene.get_by_role("cell", name="<b>39").count() == 1
        assert person.sees(person.field("Command"))
        if scripts:
            assert_accessible(person, "a table in place of the scene")
        person.type(":next")
        assert person.sees(scene.locator("[data-scene=chart]"))
        person.type(":next")
        assert scene.locator("[data-scene=shards]").count() == 1
        assert not person.faults
