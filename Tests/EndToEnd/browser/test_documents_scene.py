"""The scene of documents shows a learner's own design, in mongodb/modelling."""

import pytest
from playwright.sync_api import expect

from .layout import unreadable

EMBEDDED = """const placeOrder = (id, customer) => db.orders.insertOne({ _id: id, customer, "<b>": [] })
const addLine = (id, item) => db.orders.updateOne({ _id: id }, { $push: { "<b>": item } })
const orderPage = id => db.orders.findOne({ _id: id }, { customer: 1, items: "$<b>" })"""


@pytest.mark.slow
def test_a_run_draws_the_new_documents_and_one_can_be_opened(learner, assert_accessible):
    person = learner(width=1366, height=768)
    person.open("/labs/mongodb/modelling")
    view = person.page.locator("#scene .view:visible")
    expect(view).to_contain_text("lines, by _id")

    person.page.locator(".editor:visible textarea").fill(EMBEDDED)
    person.press("Run code")
    expect(view).to_contain_text("Shards: 1 (budget: 1)")
    expect(view).not_to_contain_text("lines, by _id")
    assert not unreadable(person)
    assert_accessible(person, "documents")

    tile = view.get_by_role("link", name="Open orders: A-1")
    tile.click()
    expect(view).to_contain_text("<b>: [")
    person.page.keyboard.press("Enter")
    expect(tile).to_be_focused()
    assert not person.faults
