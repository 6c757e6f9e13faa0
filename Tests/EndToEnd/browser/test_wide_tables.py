"""Replies that are wider than their card."""

import pytest

from .layout import resize
from .sites import site_with

LAB = """---
title: Tiers
sandbox: { shards: 1, replicas: 3, tier: M20, region: EU_WEST_2 }
---

## Compare the tiers {.reading}

Which tier has enough cache?

```shell
cluster.tiers()
```
"""

learner_site = site_with(first=LAB)


@pytest.mark.slow
def test_a_wide_table(learner, screenshot):
    """A table that does not fit says so, and a card's is shown in the shell as well."""
    person = learner(width=1366, height=768)
    person.open("/labs/shop/first")
    person.page.locator(".line", has_text="cluster.tiers()").get_by_role("button").click()
    person.wait()
    resize(person, 1366, 768)
    screenshot(person, "wide-table")
    label = "table => getComputedStyle(table, '::before').visibility"
    assert person.page.locator(".line-reply:has(.wide)").evaluate(label) == "visible"
    table = person.page.locator("#log .wide").last
    assert person.sees(table.get_by_role("columnheader", name="totalCacheGB"))
    assert person.sees(table.get_by_role("cell", name="M30"))
    assert table.evaluate(label) == "hidden"
    resize(person, 800, 768)
    assert table.evaluate(label) == "visible"
