"""Several learners on one server."""

from abilities import World, ability, expect
from browser import Person

LAB = "/labs/scale-out/overview"


def own_link(person: Person) -> str:
    person.open("/account")
    return person.page.get_by_role("link", name="/me/").inner_text()


@ability("share a server with others, and come back by a personal link")
def two_learners(world: World):
    with world.site("--host", "127.0.0.1") as site:
        ada, bo = world.person(site, "Ada"), world.person(site, "Bo")
        expect("/me/" in ada.text, "A newcomer does not see a personal link.")
        for person, name in ((ada, "Ada"), (bo, "Bo")):
            person.open(LAB)
            person.type(f"db.items.insertOne({{ _id: '{name}' }})")
        for person, other in ((ada, "Bo"), (bo, "Ada")):
            person.type("db.items.distinct('_id')")
            person.page.locator("#menu > summary").click()
            expect(person.sees(person.page.get_by_role("link", name="Your personal link")), "The menu does not have the personal link.")
            expect(f"'{other}'" not in person.text, f"A learner sees the work of {other}.")
        expect(own_link(ada) != own_link(bo), "Two learners have the same link.")

        elsewhere = world.person(site)
        elsewhere.open(own_link(ada))
        elsewhere.open(LAB)
        expect("'Ada'" in elsewhere.answers[-1], "The personal link does not bring the learner's work to another browser.")

        elsewhere.page.locator("#menu > summary").click()
        elsewhere.page.get_by_role("link", name="Not Ada?").click()
        elsewhere.press("Sign out")
        expect("Ada" not in elsewhere.text, "The next user of a browser still works as the one before.")

        late = world.person(site, "Ada")
        expect("Ada is already taken" in late.text, "Nobody says that the name is taken.")
        late.join("Ada Byron")
        expect("Labs" in late.page.title(), "There is no way back from a name that is taken.")
