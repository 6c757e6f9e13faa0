"""A lab's dashboard in place of the scene."""

from pathlib import Path

import pytest
from support.browser import LEARNER

from .samples import serve, write_lab

LAB = Path(__file__).with_name("dashboard-lab.md").read_text()


@pytest.mark.slow
@pytest.mark.parametrize("scripts", [True, False])
def test_tabs(browser, program, tmp_path, assert_accessible, scripts):
    """A tab is no input, stays open, follows the sandbox, and fits a small laptop and a phone."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, width=1093, height=520, java_script_enabled=scripts)
        person.open("/labs/shop/first")
        page, board = person.page, person.page.locator(".board")
        alert, clock = page.get_by_role("note").inner_text(), person.clock
        assert alert.startswith("Alert at 0:02:")
        for part in (board, page.locator("#main-button"), person.field("Command")):
            assert person.sees(part)
        if scripts:
            assert person.sees(board.locator(".metric").last)
            assert_accessible(person, "a dashboard")

        board.get_by_role("link", name="Application").click()
        board.get_by_role("cell", name="Deployed <b>42").wait_for()
        assert not board.get_by_text("Data size").count()
        assert (
            person.clock,
            page.locator("#content").get_attribute("data-version"),
        ) == (clock, "0")

        person.type('db.changes.insertOne({ _id: 2, what: "Stopped" }); load.stop(); wait("1m")')
        assert board.get_by_role("cell", name="Stopped").count() == 1
        assert page.get_by_role("note").inner_text() == alert
        page.reload()
        assert board.locator("[aria-current]").inner_text() == "Application"

        page.set_viewport_size({"width": 320, "height": 640})
        board.get_by_role("link", name="Log").click()
        board.get_by_role("cell", name="Alert firing").wait_for()
        assert page.locator("html").evaluate("page => page.scrollWidth") == 320
        if scripts:
            page.emulate_media(color_scheme="dark")
            assert_accessible(person, "a dashboard's log on a phone")
        assert not person.faults


SERVERS = """---
title: Seven servers
---

```shell setup
traffic.service("web", { servers: 7, time: "20ms", startup: "40s" })
traffic.start("users", { to: "web", rate: 5 })
alerts.add({ name: "failures", metric: "traffic_success", under: 0.05, severity: "critical" })
wait("30s"); traffic.restart("web-1"); wait("1m")
for (const server of traffic.servers("web")) traffic.fail(server.server, 1)
wait("30s")
```

## Look {.reading}

```chart
title: Answered requests
series: traffic_success
place: scene
```

```chart
title: Queues
series: server_queue
tab: Servers
```

```timeline
tab: Servers
```

## Watch {.reading}

```step
playback: incident
```
"""


@pytest.mark.slow
def test_lines_log_and_playback(browser, program, tmp_path):
    """Each server has its own colour, downtime is a gap, and the log and the playback describe the symptom."""
    write_lab(tmp_path, SERVERS)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER)
        person.open("/labs/shop/first")
        tab = person.page.locator(".board-tab")
        lines = tab.locator(".plot-line")
        assert len(set(lines.evaluate_all("paths => paths.map(path => getComputedStyle(path).stroke)"))) == 7
        assert [line.get_attribute("d").count("M") for line in lines.all()] == [2, 1, 1, 1, 1, 1, 1]
        assert 'The alert "failures" (critical) fires under 5 %.' in tab.inner_text()

        title = tab.locator("figcaption b")
        assert title.evaluate("title => title.translate")
        title.evaluate("title => { title.innerHTML = '<font>Warteschlangen</font>' }")
        person.type('wait("10s")')
        assert title.inner_text()

        person.type(":next")
        person.open("/labs/shop/first?run=0&frame=1")
        chart = person.page.locator(".time-chart")
        assert {"100 %", "goal: ≥ 5 %"} <= set(chart.locator("text:visible").all_text_contents())
        assert chart.locator(".plot").get_attribute("aria-label").startswith("Answered requests: ")


def test_cursor_markers_and_table(browser, program, tmp_path):
    """The charts share a cursor, mark the learner's commands, and have a Table."""
    write_lab(tmp_path, SERVERS)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER)
        # The cursor's script is loaded after the page.
        with person.page.expect_request_finished(lambda request: request.url.endswith("/charts.js")):
            person.open("/labs/shop/first")
        person.type('traffic.add("web"); wait("1m")')
        page, cursors = person.page, person.page.locator(".cursor > b")
        assert page.locator(".mark-command text:visible").all_text_contents() == ["You: add web"]

        slider = page.get_by_role("slider", name="Cursor").first
        slider.press("Home")
        first = slider.get_attribute("aria-valuetext")
        slider.press("ArrowRight")
        assert slider.get_attribute("aria-valuetext") != first
        assert len({text.split()[0] for text in cursors.all_inner_texts()}) == 1
        page.locator(".plot").last.hover()
        assert cursors.count() == 2
        assert cursors.first.inner_text().startswith("0:01:30")
        assert page.locator(".plot > g > text[style*=hidden]").count(), "The cursor's label covers a tick."

        page.locator("#scene-table summary").click()
        assert page.get_by_role("table", name="Answered requests below the goal of 5 %").is_visible()
        assert 'traffic.add("web")' in page.get_by_role("table", name="Markers").inner_text()
        assert not person.faults
