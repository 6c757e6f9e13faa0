"""The dashboard while a class works."""

from playwright.sync_api import expect as eventually

from abilities import World, ability, expect
from browser import LIMIT_MS

LAB = "/labs/scale-out/overview"


@ability("appear on the dashboard at once, without disturbing a reply that is being typed")
def live_updates(world: World):
    with world.site("--host", "127.0.0.1") as site:
        instructor = world.person(site)
        instructor.open(site.instructor_link())
        page = instructor.page

        def shows(text: str):
            eventually(page.locator("#live")).to_contain_text(text, timeout=LIMIT_MS)

        shows("Nobody has joined yet")
        first, second = world.person(site, "Learner 07"), world.person(site, "Learner 08")

        def send(learner, **form: str):
            expect(learner.context.request.post(f"{LAB}/help", form=form).ok, "A request for help is refused.")

        first.open(LAB)
        send(first, text="Where do I start?")
        reply = instructor.field("Reply to Learner 07")
        reply.fill("Begin with")
        send(second, text="Me too.")
        first.type("db.test_coll.fnid()")
        shows("Me too.")
        shows("test_coll is divided by key")
        page.keyboard.type(" the key.")
        expect(reply.input_value() == "Begin with the key.", "An update takes the focus or the text of a reply.")

        other = instructor.field("Reply to Learner 08")
        other.fill("One moment.")
        other.locator("..").get_by_role("button", name="Reply", exact=True).click()
        other.wait_for(state="detached")
        number = reply.get_attribute("id").split("-")[1]
        send(first, do="withdraw", request=number)
        shows("This request was answered or withdrawn.")
        expect(reply.input_value() == "Begin with the key.", "A reply is lost when its request is withdrawn.")

        instructor.context.set_offline(True)
        shows("The connection to the server is lost.")
        instructor.context.set_offline(False)
        eventually(page.locator("#connection")).to_be_empty(timeout=LIMIT_MS)
