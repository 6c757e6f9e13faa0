"""Replies that are wider than their card."""

import pytest
from support.program import Program

from .layout import resize
from .samples import serve, write_lab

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


@pytest.fixture(scope="module")
def learner_site(program_path, tmp_path_factory):
    folder = tmp_path_factory.mktemp("tiers")
    write_lab(folder, LAB)
    with serve(Program(program_path, folder)) as server:
        yield server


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
