"""Terms that put a part of the scene in the spotlight."""

import pytest
from support.browser import LEARNER

from .samples import serve, write_lab

LAB = """\
---
title: Parts
difficulty: beginner
minutes: 5
modes: [lab]
scene: shards
sandbox: { shards: 2 }
---

## Look around

```step
minutes: 5
```

The [router](scene:router) knows the [second shard](scene:shard-02), but not the [new one](scene:north).

```shell
sh.addShard("north")
```
"""


@pytest.mark.slow
def test_spotlight(browser, program, tmp_path):
    """The current card lights its parts, also in a playback, and a term under the pointer only its own."""
    from playwright.sync_api import expect

    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, reduced_motion="reduce", cards=True)
        person.open("/labs/shop/first")
        page = person.page

        def expect_lit(*lit):
            for name in ("router", "shard-01", "shard-02"):
                expect(page.locator(f"#s-{name}-box")).to_have_css(
                    "opacity", "1" if name in lit else "0.3"
                )
                expect(page.locator(f"#s-{name}-title")).to_have_css("opacity", "1")

        expect_lit("router", "shard-02")
        page.locator(".term", has_text="second shard").hover()
        expect_lit("shard-02")
        page.locator(".term", has_text="new one").hover()
        expect_lit("router", "shard-01", "shard-02")
        person.type('wait("10s")')
        page.get_by_role("slider", name="Time").press("Home")
        expect_lit("router", "shard-02")
