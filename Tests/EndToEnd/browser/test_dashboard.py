"""The dashboard while a class works."""

import re

from support.first_lab import PATH
from support.waiting import eventually


def test_live_updates(browser, shared_site):
    """A learner can appear on the dashboard at once, without disturbing a reply that is being typed."""
    instructor = browser.person(shared_site.address)
    instructor.open(shared_site.instructor_link)
    page = instructor.page

    def shows(text: str):
        page.locator("#live", has_text=re.compile(re.escape(text))).wait_for()

    shows("Nobody has joined yet")
    first, second = browser.person(shared_site.address, "Learner 07"), browser.person(shared_site.address, "Learner 08")

    def send(learner, **form: str):
        assert learner.context.request.post(f"{PATH}/help", form=form).ok, "A request for help is refused."

    first.open(PATH)
    send(first, text="Where do I start?")
    reply = instructor.field("Reply to Learner 07")
    reply.fill("Begin with")
    send(second, text="Me too.")
    first.type("db.orders.fnid()")
    shows("Me too.")
    shows("Neither server is overloaded")
    page.keyboard.type(" the key.")
    assert reply.input_value() == "Begin with the key.", "An update steals the focus or clears a reply."

    other = instructor.field("Reply to Learner 08")
    other.fill("One moment.")
    other.locator("..").get_by_role("button", name="Reply", exact=True).click()
    other.wait_for(state="detached")
    number = reply.get_attribute("id").split("-")[1]
    send(first, do="withdraw", request=number)
    shows("This request was answered or withdrawn.")
    assert reply.input_value() == "Begin with the key.", "A reply is lost when its request is withdrawn."

    instructor.context.set_offline(True)
    shows("The connection to the server is lost.")
    instructor.context.set_offline(False)
    eventually(lambda: not page.locator("#connection").text_content().strip(), "the notice to disappear")
