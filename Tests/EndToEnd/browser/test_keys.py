"""The page that compares shard keys."""

import gzip
import json
import os

import bson
import pytest
from bson import MaxKey, MinKey
from support.visitor import Visitor

# A value must stay text on the page, and in the sandbox's commands.
LARGE = '<b>${a}{{= 1}}"\n```'


def upload(person, tmp_path, count):
    documents = [{"shop": LARGE if n % 2 else f"s{n % 301}", "n": n} for n in range(count)]
    (tmp_path / "orders.json").write_text(json.dumps(documents))
    person.open("/keys")
    person.page.get_by_label("Your own export").set_input_files(tmp_path / "orders.json")


@pytest.mark.slow
def test_the_home_page_leads_to_the_sample(learner, assert_accessible):
    person = learner()
    person.open("/")
    person.page.get_by_role("link", name="Try shard keys").click()
    person.page.get_by_text('Old documents of tenant "acme" can be split').wait_for()
    assert_accessible(person, "shard keys")


@pytest.mark.parametrize("has_scripts", [True, pytest.param(False, marks=pytest.mark.slow)])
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


@pytest.mark.slow
def test_rehearse_and_continue_in_the_sandbox(learner, assert_accessible):
    person = learner()
    page = person.page
    person.open("/keys")
    page.get_by_role("link", name="{ tenant: 1 }", exact=True).click()
    page.get_by_label("Size", exact=True).fill("20 GB")
    page.get_by_label("Number of shards").fill("3")
    page.get_by_role("button", name="Rehearse").click()
    page.get_by_text("The largest jumbo chunks hold { tenant: ").wait_for()
    page.get_by_label("Moment of the rehearsal").fill("0")
    assert page.locator("#rehearsal figure:visible figcaption b").inner_text() == "Balancer"
    assert_accessible(person, "rehearsal")

    page.get_by_role("link", name="Continue in the sandbox").click()
    page.wait_for_url("**/sandbox?*")
    person.press("Run line 1")
    person.type("cluster.shards().map(shard => Math.round(shard.bytes / 2 ** 30)).sort().join()")
    page.get_by_text("6,6,8").first.wait_for()


def test_an_upload_expires(browser, site, tmp_path):
    Visitor(site.port).post("/name", {"name": "Ann"})
    person = browser.person(site.address)
    upload(person, tmp_path, 10)
    person.page.get_by_text("10 documents").wait_for()
    (folder,) = tmp_path.rglob("uploaded-sample")
    os.utime(folder, (0, 0))
    assert "no longer stored" in person.page.request.get(person.page.url).text()
    assert not folder.exists()


@pytest.mark.slow
def test_the_page_has_the_indexes_and_commands_of_the_command(learner, program, tmp_path):
    person = learner(permissions=["clipboard-read", "clipboard-write"])
    page = person.page
    query = 'db.orders.find({ shop: "$$doc.shop" })\n  .sort({ n: -1 }).limit(2)'
    upload(person, tmp_path, 2000)
    page.get_by_text("2,000 documents").wait_for()
    person.open("/keys")
    page.get_by_role("link", name="Continue with orders.json").click()
    page.get_by_label("Add a query").fill(query)
    page.get_by_label("Shards", exact=True).fill("7")
    page.get_by_label("Try another key").fill('{ n: "hashed" }')
    page.get_by_role("button", name="Compare").click()
    page.get_by_role("cell", name="7 shards", exact=True).first.wait_for()
    page.get_by_role("cell", name="{ shop: 1, n: -1 }").wait_for()
    page.get_by_role("button", name="Copy").click()
    page.get_by_role("button", name="Copied").wait_for()
    (key,) = program.json("keys", "orders.json", "--key", '{ n: "hashed" }', "--query", query)["keys"]
    assert page.evaluate("navigator.clipboard.readText()").splitlines() == key["commands"]


@pytest.mark.slow
@pytest.mark.parametrize("unique", ["a", "a, n"])
def test_the_sandbox_takes_extreme_values_and_has_the_indexes(learner, tmp_path, unique):
    values = [f"{n} " + "x" * 9000 for n in range(30)] + [MinKey(), MaxKey()] * (1 if unique == "a" else 10)
    dump = b"".join(bson.encode({"_id": n, "a": value, "n": n}) for n, value in enumerate(values))
    (tmp_path / "orders.bson.gz").write_bytes(gzip.compress(dump))
    person = learner()
    page = person.page
    person.open("/keys")
    page.get_by_label("Your own export").set_input_files(tmp_path / "orders.bson.gz")
    page.get_by_text(f"{len(values)} documents").wait_for()
    page.get_by_label("Add a query").fill("{ n: 7 }")
    page.get_by_label("Add a unique index").fill(unique)
    page.get_by_label("Try another key").fill("a")
    page.get_by_role("button", name="Compare").click()
    page.locator("#indexes").wait_for()
    page.get_by_role("link", name="Open in the sandbox").click()
    page.wait_for_url("**/sandbox?*")
    person.type("db.orders.getIndexes().map(index => index.name).join() + ' ' + db.orders.countDocuments()")
    page.get_by_text(f"_id_,a_1,unique_1,n_1 {len(values)}").first.wait_for()


def test_deleting_a_person_deletes_their_upload(browser, site, program, tmp_path):
    Visitor(site.port).post("/name", {"name": "Ann"})
    person = browser.person(site.address)
    upload(person, tmp_path, 10)
    person.page.get_by_text("10 documents").wait_for()
    (folder,) = tmp_path.rglob("uploaded-sample")
    program.output("learners", "delete", "Ann", "--data-dir", folder.parent)
    assert not folder.exists()
