"""The last step of an incident lab plays the incident."""

import pytest
from playwright.sync_api import expect
from support.browser import LEARNER

from .samples import serve, write_lab

LAB = """\
---
title: An incident
difficulty: beginner
minutes: 10
modes: [lab]
sandbox: { shards: 1 }
cases:
  - { id: one, title: A server hangs, observe: 'true' }
  - { id: two, title: A server hangs, observe: 'false' }
---

```shell setup
traffic.service("web", { servers: 2, time: "20ms" })
traffic.start("users", { to: "web", rate: 5, timeout: "1s" })
wait("10s")
```

```shell setup case=one
traffic.slow("web-1", 10000)
```

```shell setup case=two
traffic.slow("web-2", 10000)
```

```shell setup
wait("20s")
```

## Look

```step
minutes: 5
points: 0
```

```chart
title: Queues
series: server_queue
tab: Servers
```

## Watch

```step
minutes: 5
points: 0
scene: balancers
playback: incident
```

This is what happened.
"""


@pytest.mark.slow
@pytest.mark.parametrize("scripts", [True, False])
def test_incident(browser, program, tmp_path, scripts):
    """It starts by itself, or with Play without scripts, and its last frame stays."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(
            site.address,
            LEARNER,
            java_script_enabled=scripts,
            reduced_motion="no-preference",
            cards=True,
        )
        person.open("/labs/shop/first")
        page = person.page
        assert not page.locator("#play").count()
        person.type(":next")
        if not scripts:
            page.locator("#play").click()
            page.locator("#next-event").click()
            assert (
                page.locator("#caption").inner_text()
                == "The incident begins: A server hangs."
            )
            return
        expect(page.locator("#sandbox")).to_have_attribute("data-state", "playing")
        assert "This is what happened." in person.card.inner_text()
        page.locator("#timeline input").press("Home")
        page.locator("#next-event").click()
        expect(page.locator("#caption")).to_have_text(
            "The incident begins: A server hangs."
        )
        page.locator("#timeline input").press("End")
        page.locator("#timeline input").press("ArrowLeft")
        page.locator("#play").click()
        expect(page.locator("#sandbox")).to_have_attribute("data-state", "paused")
        page.locator("#now").click()
        expect(page.locator("#sandbox")).to_have_attribute("data-state", "now")
        assert not person.faults


def test_stills_do_not_repeat_an_event(browser, program, tmp_path):
    """With reduced motion, the next still is much later than the event, however short its caption is."""
    uneventful = LAB.replace("A server hangs", "Slower").replace("10000", "2").replace("20s", "5m")
    write_lab(tmp_path, uneventful)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, cards=True)
        person.open("/labs/shop/first")
        person.type(":next")
        page = person.page
        page.locator("#play").click()
        expect(page.locator("#caption")).to_contain_text("The incident begins")
        expect(page.locator("#clock")).not_to_have_text(page.locator("#clock").inner_text())
        assert "The incident begins" not in page.locator("#caption").inner_text()
