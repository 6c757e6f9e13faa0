"""What a learner sees after changing a lab's fixed scenario."""

import pytest

from .samples import write_lab
from .sites import site_with

LAB = """---
title: The shop
difficulty: beginner
minutes: 10
modes: [lab]
sandbox: { shards: 1 }
scenario: fixed
---

```shell setup
traffic.service("web", { time: "100ms", queue: 5, startup: "1s" })
traffic.start("visits", { to: "web", rate: 20, timeout: "1s" })
wait("10s")
```

## Size it

```step
minutes: 5
```

Add servers until the requests are answered.

```check points=5 "Requests are answered"
traffic.success("visits", { last: "10s" }) >= 0.95   // Add servers.
```

```quantity
value: 100 * traffic.success("visits", { last: "10s" })
unit: "%"
label: answered
atLeast: 95
```

```shell solution
traffic.scale("web", 6)
wait("20s")
```

## Ask

```step
minutes: 5
```

```quiz points=1
ask: What helped?
text: servers
```
"""
LOWER = 'traffic.rate("visits", 1)'
WAIT = 'wait("20s")'

learner_site = site_with(first=LAB)


@pytest.mark.slow
def test_the_task_list_undoes_exactly_the_change(learner, assert_accessible):
    person = learner()
    person.open("/labs/shop/first")
    notice, tasks = person.page.locator(".scenario"), person.page.locator("#tasks")
    for command in ('traffic.scale("web", 6)', LOWER):
        person.type(command)
    assert person.sees(notice) and "the request rate of visits" in notice.inner_text()
    person.type(WAIT)
    person.press("Check")
    assert "last 2 inputs" in notice.inner_text()
    assert "Passed" not in tasks.inner_text() and "Add servers" not in tasks.inner_text()
    assert_accessible(person, "a changed scenario")

    person.press("Undo the change")
    person.type(WAIT)
    person.press("Check")
    assert notice.count() == 0 and "Passed, 5 of 5" in tasks.inner_text()

    person.page.set_viewport_size({"width": 390, "height": 700})
    person.type(LOWER)
    person.press("Next")
    assert person.sees(person.button("Undo the change")) and "before you continue" in notice.inner_text()
    person.press("Undo the change")
    person.press("Next")
    assert "What helped?" in person.text
    assert not person.faults


def test_the_terminal_names_the_command(program):
    file = write_lab(program.folder, LAB)
    output = program.run("run", file, "--script", "-", input=f"{LOWER}\n{WAIT}\n:check\n").stdout
    assert "Type :undo 2 to revert the last 2 inputs." in " ".join(output.split())
    assert "Add servers." not in output
