"""The page that compares shard keys."""

import json
import os

import pytest
from support.visitor import Visitor

# A value must stay text on the page, and in the sandbox's commands.
LARGE = '<b>${a}{{= 1}}"\n```'


def upload(person, tmp_path, count):
    documents = [{"shop": LARGE if n % 2 else f"s{n % 301}", "n": n} for n in range(count)]
    (tmp_path / "orders.json").write_text(json.dumps(documents))
    person.open("/keys")
    person.page.get_by_label("Your own export").set_input_files(tmp_path / "orders.json")


def test_the_home_page_leads_to_the_sample(learner, assert_accessible):
    person = learner()
    person.open("/")
    person.page.get_by_role("link", name="Try shard keys").click()
    person.page.get_by_text('Old documents of tenant "acme" can be split').wait_for()
    assert_accessible(person, "shard keys")


@pytest.mark.parametrize("has_scripts", [True, False])
def test_upload_compare_and_open_the_sandbox(learner, tmp_path, has_scripts):
    person = learner(java_script_enabled=has_scripts)
    page = person.page
    upload(person, tmp_path, 2000)
    if not has_scripts:
        page.get_by_role("button", name="Upload").click()
    page.get_by_text("The order of arrival is unknown").wait_for()

    page.get_by_label("Order of arrival").fill("n")
    page.get_by_label("Add a query").fill('{ n: "$$doc.n" }')
    page.get_by_label("Try another key").fill("{ shop: 1, n: 1 }")
    page.get_by_role("button", name="Compare").click()
    page.get_by_text('Old documents of shop "<b>').wait_for()

    page.get_by_role("link", name="Open in the sandbox").click()
    page.wait_for_url("**/sandbox?*")
    person.press("Run line 1")
    page.get_by_text("The query asked all 4 shards").first.wait_for()


def test_an_upload_expires(browser, site, tmp_path):
    Visitor(site.port).post("/name", {"name": "Ann"})
    person = browser.person(site.address)
    upload(person, tmp_path, 10)
    person.page.get_by_text("10 documents").wait_for()
    (folder,) = tmp_path.rglob("uploaded-sample")
    os.utime(folder, (0, 0))
    assert "no longer stored" in person.page.request.get(person.page.url).text()
    assert not folder.exists()
