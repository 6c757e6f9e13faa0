"""The lesson of the manual's "Your first class", and the list of mistakes that it ends with."""

import html
import re

import pytest
from support.visitor import Visitor

from .samples import SHARED, serve, write_lab

FIRST, SECOND = "Add a shard under load", "Choose a shard key"
INSERT = "db.by_hash.insertMany(orders(16, 9)).acknowledged"
LAB = """---
title: The shop
---
```shell setup
const problemOf = item => item.price ? item._id + " is too dear at " + item.price + "." : item._id + " has no price."
```

## Fill it

```check "A cheap item"
db.items.findOne().price < 5
  //> {{= problemOf(db.items.findOne())}}
```

```shell solution
db.items.insertOne({ price: 1 })
```
"""


def work(site, number, lab, *lines, at="/name"):
    learner, path = Visitor(site.port), f"/labs/{lab}"
    learner.post(at, {"name": f"Participant {number}"})
    for version, line in enumerate(lines):
        learner.post(path, {"do": "line", "line": line, "n": version})


def follow(person, name, within=None):
    (within or person.page).get_by_role("link", name=name, exact=True).first.click()
    person.wait()


def listed(page):
    return [(int(count), html.unescape(text)) for count, text in re.findall(r'"figure">(\d+).*?"text">([^<]*)', page)]


@pytest.fixture
def new_site(program):
    with serve(program, *SHARED, opens_class=False) as server:
        yield server


@pytest.mark.slow
def test_the_lesson(browser, new_site, screenshot, assert_accessible):
    staff = browser.person(new_site.address, height=720, cards=True)
    page = staff.page
    staff.open(new_site.instructor_link)
    follow(staff, "Choose labs")
    for title in FIRST, SECOND:
        page.get_by_role("checkbox", name=title).first.check()
    staff.button("Save").first.click()
    follow(staff, "Live")
    follow(staff, "Show on the projector")
    work(new_site, 9, "scale-out/overview", at=new_site.join_path)
    follow(staff, "Dashboard, without names")
    with page.expect_popup() as demo:
        follow(staff, "Present")
    demo.value.get_by_role("heading", name=FIRST).wait_for()
    demo.value.close()

    unsharded = [INSERT, ":check", "db.by_hash.drop()"]
    ranged = ['sh.shardCollection("shop.by_hash", { number: 1 })', *unsharded]
    for number, (first, second) in enumerate([
        (unsharded + ranged, []), (unsharded, [":try field=customer"]), (unsharded, [":try field=customer"]), ([], []),
    ]):
        work(new_site, number, "mongodb/shard-keys", ":answer 1", ":1", *first,
             'sh.shardCollection("shop.by_hash", { number: "hashed" })', INSERT, ":check", ":next",
             ":1", ":try field=zip", ":try field=payment", ":check", *second, ":try field=zip order=range",
             at=new_site.join_path)
    staff.open("/classes/1?lab=mongodb/shard-keys")
    screenshot(staff, "class-dashboard")
    assert "A key with" in page.locator(".step-head").nth(3).inner_text()
    follow(staff, "All mistakes, by step")
    screenshot(staff, "class-mistakes")
    for index, (count, advice, entered) in enumerate([
        (3, "unsharded collection", INSERT), (2, "does not filter on this key", "customer"),
        (1, "most new orders", "{ number: 1 }"),
    ]):
        row = page.locator(".mistake-list li").nth(index)
        assert row.inner_text().startswith(str(count))
        assert advice in row.inner_text()
        follow(staff, "Play", row)
        page.locator("#scene > .narrow").wait_for()
        screenshot(staff, f"class-mistake-{index}")
        assert staff.sees(page.locator("#played code", has_text=entered).last)
        assert not page.locator(".advice").is_visible()
        page.get_by_label("Show advice").check()
        assert staff.sees(page.locator(".advice", has_text=advice))
        assert "Participant" not in page.content()
        assert page.get_by_role("link", name="Another example").count() == (count > 1)
        follow(staff, "Back to the dashboard")
    assert_accessible(staff, "mistakes")
    assert not staff.faults


def test_computed_advice_is_listed_without_figures_or_typed_text(program):
    write_lab(program.folder, LAB)
    with serve(program, *SHARED) as site:
        # Play may show either of the first two learners.
        for number, item in enumerate(['_id: "<b>Rude</b>", price: 7', '_id: "<b>Ruder", price: 80', '_id: "Rude"']):
            work(site, number, "shop/first", f"db.items.insertOne({{ {item} }})", ":check")
        staff = Visitor(site.port).sign_in(site.instructor_link)
        page = staff.get("/classes/1?show=mistakes&names=hidden")
        assert listed(page) == [(2, "… is too dear at …."), (1, "… has no price.")]
        assert "Rude" not in page
        link = html.unescape(re.search(r'href="([^"]*)"[^>]*>Play<', page)[1])
        example = staff.get(link)
        assert "&lt;b&gt;Rude" in example
        assert "<b>Rude" not in example
        for number in -1, 99:
            staff.request("GET", re.sub(r"mistake=\d+", f"mistake={number}", link), status=404)


@pytest.mark.slow
def test_errors_count_by_kind_and_untouched_tasks_do_not(shared_site):
    for number, kind in enumerate(["hash", "Rude"]):
        work(shared_site, number, "mongodb/shard-keys", ":answer 1", ":1", ":check",
             f'sh.shardCollection("shop.by_hash", {{ number: "{kind}" }})')
    work(shared_site, 2, "mongodb/documents", ":code 1 db.orders.find(", ":code 1 db.orders.find()")
    staff = Visitor(shared_site.port).sign_in(shared_site.instructor_link)
    keys, queries = (staff.get(f"/classes/1?lab=mongodb/{lab}&show=mistakes") for lab in ("shard-keys", "documents"))
    assert [row for row in listed(keys) if not row[1].startswith("Predicted")] == [
        (2, "The server rejects a value, an operator or an option.")]
    assert "Rude" not in keys
    assert listed(queries) == [(1, "The code has a syntax error."), (1, "The query returns too many results.")]


@pytest.mark.slow
def test_exercises_in_the_guide_the_demo_and_the_results(browser, shared_site, screenshot):
    starter, query = 'db.orders.find({ status: "open" })', ':code 2 db.orders.find({ status: "paid", total: { %s: 60 } })'
    work(shared_site, 1, "mongodb/documents", f":code 1 {starter}", query % "$gt", query % "$gte")
    work(shared_site, 2, "mongodb/documents", f":code 1 {starter}", query % "$gt")
    staff = browser.person(shared_site.address, height=720, cards=True)
    staff.open(shared_site.instructor_link)
    follow(staff, "Hide names")
    assert listed(staff.page.locator("#common-mistakes").inner_html()) == [(2, "A total of exactly 60 counts too.")]
    follow(staff, "Play")
    screenshot(staff, "class-exercise")
    first = staff.page.url
    follow(staff, "Another example")
    assert staff.page.url != first
    assert "$gt: 60" in staff.page.locator("#played").inner_text()
    assert "exactly 60 counts too" not in staff.text
    staff.page.get_by_label("Show advice").check()
    assert "exactly 60 counts too" in staff.text
    follow(staff, "Back to the dashboard")

    follow(staff, "Lab results")
    assert "counts too" not in staff.text
    staff.press("Reveal answers")
    screenshot(staff, "class-results")
    result = staff.page.locator(".result-rows > li", has_text="Large paid orders").inner_text()
    assert "2 wrong" in result, "An exercise counts first tries."
    assert "counts too" in result

    follow(staff, "Dashboard")
    follow(staff, "Guide")
    screenshot(staff, "class-guide")
    assert "db.orders.find" not in staff.text
    staff.page.get_by_text("Reveal tasks and answers").first.click()
    solution = re.search(r'db\.orders\.find\({ customer: "\w+" }\)', staff.text)[0]
    follow(staff, "Present from here")
    staff.button("Continue").press("Enter")
    staff.wait()
    assert "These are the open orders" in staff.text
    staff.button("Continue").press("Enter")
    staff.wait()
    assert staff.page.locator("#editor-1 textarea").input_value() == solution


@pytest.mark.slow
def test_a_typical_mistake_gets_the_advice_that_it_names(program):
    write_lab(program.folder, LAB + """
```check "One item"
db.items.countDocuments() == 1
  //> Keep exactly one.
```

```shell wrong "two items" says="exactly one"
db.items.insertMany([{ price: 9 }, { price: 9 }])
```
""")
    with serve(program, *SHARED) as site:
        staff = Visitor(site.port).sign_in(site.instructor_link)
        assert "Keep exactly one." in staff.get("/classes/1/guide/shop/first")
        staff.request("GET", "/labs/shop/first?mode=demo&present=1&mistake=1", status=303)
        assert re.findall(r'class="advice"[^>]*>([^<]*)', staff.get("/labs/shop/first?mode=demo")) == ["Keep exactly one."]
