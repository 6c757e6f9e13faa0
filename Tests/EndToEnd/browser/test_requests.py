"""The tab of requests draws single requests of any moment."""

from pathlib import Path

import pytest
from playwright.sync_api import expect
from support.static import serve_files

from .layout import unreadable
from .recorded import RecordingVisitor
from .samples import SHARED, serve, write_lab
from .sites import site_with

PATH = "/labs/shop/first"
LAB = Path(__file__).with_name("requests-lab.md").read_text()
OUTAGE = 'wait("20s"); traffic.kill("db-1"); wait("20s")'
WITHHELD = "withholds them for now"
PREDICTION = """```quiz points=0
ask: What happens in the outage?
predict: true
after: fork(() => { traffic.kill("db-1", "20s"); wait("2m") })
when: traffic.clients()[0].failed > 10
text: errors
explain: "[Each row](watch:requests) fails."
```

```shell
fork(() => { traffic.kill("db-1", "20s"); wait("2m") })
```
"""
CASES = """cases:
  - { id: one, title: One cause, observe: 'true' }
  - { id: two, title: Another cause, observe: 'false' }
"""

learner_site = site_with(first=LAB)


def tab(person, name):
    return person.page.locator("#scene-tabs").get_by_role("link", name=name, exact=True)


def view(person):
    return person.page.locator("#scene .view:visible")


@pytest.mark.slow
def test_the_time_chart_chooses_the_moment(learner, assert_accessible):
    person = learner(width=1366, height=768)
    person.open(PATH)
    tab(person, "Requests").click()
    expect(person.page.locator("#caption")).to_contain_text("Of the next requests")

    person.type(OUTAGE)
    expect(view(person)).to_contain_text("connection refused")
    person.page.get_by_role("slider", name="Time").fill("10")
    expect(person.page.locator("#caption")).to_contain_text("all succeed")
    expect(view(person)).not_to_contain_text("connection refused")
    assert not unreadable(person)
    assert_accessible(person, "requests")

    moment = person.clock
    tab(person, "Overview").click()
    expect(person.page.locator("#scene > [data-scene=services]")).to_be_visible()
    expect(person.page.locator("#clock")).to_have_text(moment)
    person.type('wait("1s")')
    expect(tab(person, "Overview")).to_have_attribute("aria-current", "true")
    assert not person.faults


@pytest.mark.slow
@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_row_opens_with_the_pointer_and_the_keyboard(learner, has_scripts):
    person = learner(java_script_enabled=has_scripts)
    person.open(PATH)
    person.type('wait("20s")')
    tab(person, "Requests").click()
    rows = view(person).get_by_role("link")
    expect(rows.first).to_have_attribute("aria-current", "true")
    if has_scripts:
        person.page.get_by_role("slider", name="Time").wait_for()
    rows.nth(2).click()
    expect(rows.nth(2)).to_have_attribute("aria-current", "true")
    rows.nth(1).press("Enter")
    expect(rows.nth(1)).to_have_attribute("aria-current", "true")
    expect(view(person)).to_have_count(1)


@pytest.mark.slow
def test_a_card_opens_the_tab_and_the_next_one_closes_it(learner):
    person = learner(cards=True)
    person.open(PATH)
    person.press("Continue")
    expect(view(person)).to_be_visible()
    person.press("Continue")
    expect(person.page.locator("#scene > [data-scene=services]")).to_be_visible()


@pytest.mark.slow
def test_a_prediction_opens_on_the_moment_that_decided_it(browser, program):
    write_lab(program.folder, LAB.replace("The shop is calm.\n", PREDICTION))
    with serve(program, *SHARED) as site:
        person = browser.person(site.address, "Learner 07", cards=True)
        person.open(PATH)
        person.type(":answer nothing")
        person.type(":1")
        expect(view(person)).to_contain_text("connection refused")
        expect(person.page.locator("#on-fork")).to_be_visible()


@pytest.mark.slow
def test_a_failed_check_opens_on_the_harm(learner):
    person = learner()
    person.open(PATH)
    person.press("Check")
    expect(view(person)).to_contain_text("web gives up after 500 ms")
    tab(person, "Overview").click()
    expect(person.page.locator("#scene > [data-scene=services]")).to_be_visible()
    expect(person.page.locator("#check-run")).to_contain_text("10 s into the rush")

    tab(person, "Requests").click()
    expect(view(person)).to_be_visible()
    person.type('traffic.configure("db", { queueTimeout: "450ms" })')
    expect(view(person)).to_contain_text("your queueTimeout at db: 450 ms")


@pytest.mark.parametrize(("cases", "expected"), [("", "pages → web-1"), (CASES, WITHHELD)])
def test_a_terminal_prints_requests_unless_they_reveal_a_case(program, cases, expected):
    write_lab(program.folder, LAB.replace("scene: services\n", "scene: services\n" + cases))
    result = program.run("run", "shop/first", "--seed", 1, "--plain", input=":scene requests\n")
    assert expected in result.stdout + result.stderr


@pytest.mark.slow
def test_a_recording_has_the_tab_without_its_playback(browser, program):
    write_lab(program.folder, LAB)
    program.output("export", "shop/first", "--playable", "-o", "site")
    with serve_files(program.folder) as address:
        visitor = RecordingVisitor(browser, address)
        visitor.open("/site/")
        visitor.press(tab(visitor.person, "Requests"))
        expect(view(visitor.person)).to_contain_text("pages → web-1")
        expect(visitor.page.locator("#play")).to_have_count(0)
        visitor.press(tab(visitor.person, "Overview"))
        expect(visitor.page.locator("#scene > [data-scene=services]")).to_be_visible()


def test_a_hidden_case_has_no_tab(browser, program):
    write_lab(program.folder, LAB.replace("scene: services\n", "scene: services\n" + CASES))
    with serve(program, *SHARED) as site:
        person = browser.person(site.address, "Learner 07", java_script_enabled=False)
        person.open(PATH + "?scene=requests")
        expect(person.page.locator("#scene > [data-scene=services]")).to_be_visible()
        expect(person.page.locator("#scene-tabs")).to_have_count(0)


@pytest.mark.slow
def test_an_author_opens_the_requests_for_a_step_or_from_advice(browser, program, tmp_path):
    check = 'traffic.throughput("pages") > 100   // [Pages](watch:requests) are rare.'
    text = LAB.replace("rush() > 0.9   // Pages fail.", check).replace("[Each row](watch:requests)", "Each row")
    text = text.replace('```show "the rush"\nwhen: elapsed >= 10\nscene: requests\n```\n', "")
    write_lab(tmp_path, text)
    (tmp_path / "labs/shop/whole.md").write_text(text.replace("```step\n", "```step\nscene: requests\n"))
    with serve(program) as site:
        person = browser.person(site.address, "Learner 07", width=1366, height=768)
        person.open("/labs/shop/whole")
        expect(view(person)).to_contain_text("pages")
        person.open(PATH)
        expect(person.page.locator("#scene > [data-scene=services]")).to_be_visible()
        person.press("Check")
        expect(view(person)).to_contain_text("pages")
