"""After a try, the page shows one run: in its caption, its chart and its shell."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

from .sites import site_with

CONTROLS = """```controls
instant: true
start: step
settings:
  - { name: workers, label: Workers, slider: { min: 1, max: 4 }, solution: 3 }
run: 'traffic.configure("db", { workers: ${workers} }); print("resized")'
```

```check"""
EDITOR = """```shell given
function resize(workers) {
  traffic.configure("db", { workers })
  return { summary: "Resized." }
}
```

```exercise test="resize(workers)" "The workers"
const workers = 1
```

```check"""
DRILL = Path(__file__).with_name("drill-lab.md").read_text()
LAB = DRILL.replace("```check", CONTROLS).replace("label: p95 in the rush", "label: p95 in the rush\nmarks: p95")
SCALING = """---
title: A rush
sandbox: { shards: 0 }
scene: scalers
---

```shell setup
traffic.service("api", { servers: 2, workers: 4, time: "200ms", startup: "10s" })
traffic.start("visits", { to: "api", rate: 70, timeout: "1s" })
```

## Scale it

```controls
instant: true
start: step
settings:
  - { name: servers, label: Servers, slider: { min: 2, max: 8 }, solution: 6 }
run: 'traffic.scale("api", ${servers}); wait("15m")'
when: traffic.servers("api").length < 4 && cluster.time() - start(() => cluster.time()) > 60000
```

```check "Visits succeed"
traffic.success("visits", { last: "1m" }) > 0.99
```
"""
RECONFIGURE = (
    'db = connect("shard-01/admin"); faults.packetLoss("shard-01-a", ["shard-01-b", "shard-01-c"], 0.95); '
    "for (const n of [2, 3, 4, 5]) { const conf = rs.conf(); conf.members[0].priority = n; rs.reconfig(conf) }"
)

learner_site = site_with(
    first=LAB, editor=DRILL.replace("```check", EDITOR), scaling=SCALING,
    requests=LAB.replace("skip: 5", "skip: 5\nscene: requests"))


@pytest.fixture
def start(learner, browser):
    def start(*lines, lab="first", **options):
        person = learner(**{"width": 1366, "height": 768, **options})
        person.open(f"/labs/shop/{lab}")
        for line in lines:
            person.type(line)
            person.wait_for_scene()
        return person

    yield start
    assert not [fault for person in browser.people for fault in person.faults]


def test_a_try_shows_the_graded_run_beside_the_previous_one(start, assert_accessible):
    person = start(":try workers=1")
    page = person.page
    caption, levels = page.locator("#caption"), page.locator("#timeline .level")
    expect(page.locator("#check-run p")).to_have_text("This test fails · 10 s into the rush")
    expect(caption).to_contain_text(f"Pages are slow. {page.locator('.quantity').inner_text()}.")
    assert "p95" not in page.locator("#s-clients-pages").text_content(), "The task has this figure."
    assert not page.locator("#timeline .previous").count()
    expect(page.locator("#timeline .cursor > b")).to_have_text(page.locator("#clock").inner_text())
    scale = levels.all_text_contents()

    person.type(":try workers=3")
    expect(page.locator("#check-run p")).to_have_text("This test passes · 10 s into the rush")
    expect(caption).to_contain_text("Meets the goal.")
    expect(page.locator("#timeline text.previous")).to_have_text("previous try")
    assert scale and levels.all_text_contents() == scale
    assert_accessible(person, "Two tries")


def test_a_scene_over_time_keeps_its_axis_and_the_previous_try(start):
    person = start(":try servers=3", lab="scaling")
    scene = person.page.locator("#scene")
    expect(person.page.locator("#scene-note")).to_contain_text("The try at")
    expect(scene).not_to_contain_text("previous try")
    ticks = scene.locator("text", has_text=re.compile(r"^\d+:\d\d$"))
    axis = ticks.all_text_contents()

    person.type(":try servers=6")
    expect(scene).to_contain_text("previous try")
    assert axis and ticks.all_text_contents() == axis


def test_the_waterfall_keeps_the_axis_of_earlier_tries(start):
    person = start(":try workers=1", lab="requests")
    tick = person.page.locator("#scene text:visible", has_text=re.compile("^5 s$"))
    expect(tick).to_be_visible()
    for _ in range(2):
        person.type(":try workers=2")
        person.wait_for_scene()
        expect(person.page.locator("#caption")).to_contain_text(re.compile(r"rush: [12],\d{3} ms"))
        assert tick.is_visible()


def test_a_failed_function_shows_the_graded_run_and_states_its_verdict_once(start):
    person = start(lab="editor")
    page = person.page
    person.press("Run code")
    expect(page.locator("#check-run p")).to_have_text("This test fails · 10 s into the rush")
    expect(page.locator("#verdict-1")).to_have_text("Pages are slow.")
    assert page.locator("#caption").inner_text().strip().startswith("p95 in the rush: ")


@pytest.mark.slow
def test_a_try_leaves_the_shell_to_the_learner(start):
    person = start('print("typed")', ":try workers=2")
    log = person.page.locator("#log")
    assert len(person.answers) == 1
    expect(log).to_have_css("opacity", "0")
    person.field("Command").click()
    expect(log).to_have_css("opacity", "1")
    person.page.get_by_role("link", name="Commands").click()
    assert person.field("Command").input_value().startswith('traffic.configure("db", { workers: 2 })')
    assert "resized" in person.page.locator(".try-commands pre").last.text_content()


@pytest.mark.slow
def test_without_scripts(start):
    person = start(":try workers=1", java_script_enabled=False)
    caption = person.page.locator("#caption.failure")
    assert "Pages are slow." in caption.inner_text()
    person.page.get_by_role("link", name="Show what the check saw").click()
    assert "Pages are slow." in caption.inner_text() and "10 s into the rush" in person.text


@pytest.mark.slow
def test_undo_says_that_it_skips_a_failed_command(start):
    person = start('wait("5s")', "nothing()", ":undo")
    assert 'Undone: wait("5s")' in person.answers[-1] and "had failed and changed nothing" in person.answers[-1]
    person.type('wait("5s")')
    person.type(":undo")
    assert "had failed" not in person.answers[-1]


@pytest.mark.slow
def test_an_error_that_waiting_resolves_says_so(learner):
    person = learner()
    person.open("/sandbox")
    person.type(RECONFIGURE)
    assert "CurrentConfigNotCommittedYet" in person.answers[-1] and "Time stands still" in person.answers[-1]
