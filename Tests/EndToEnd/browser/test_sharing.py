"""Several learners on one server."""

from support.browser import Person
from support.first_lab import PATH


def own_link(person: Person) -> str:
    person.open("/account")
    return person.page.get_by_role("link", name="/me/").inner_text()


def test_two_learners(browser, shared_site):
    """A learner can share a server with others, and come back by a personal link."""
    first, second = browser.person(shared_site.address), browser.person(shared_site.address, "Learner 2")
    first.join("Learner 1")
    assert "/me/" in first.text, "A new learner does not see a personal link."
    for person, name in ((first, "Learner 1"), (second, "Learner 2")):
        person.open(PATH)
        person.type(f"db.items.insertOne({{ _id: '{name}' }})")
    for person, other in ((first, "Learner 2"), (second, "Learner 1")):
        person.type("db.items.distinct('_id')")
        person.page.locator("#menu > summary").click()
        assert person.sees(person.page.get_by_role("link", name="Your personal link")), (
            "The menu does not have the personal link."
        )
        assert f"'{other}'" not in person.text, f"A learner sees the work of {other}."
    link = own_link(first)
    assert link != own_link(second), "Two learners have the same link."

    elsewhere = browser.person(shared_site.address)
    elsewhere.open(link)
    elsewhere.open(PATH)
    assert "'Learner 1'" in elsewhere.answers[-1], (
        "The personal link does not bring the learner's work to another browser."
    )

    elsewhere.page.locator("#menu > summary").click()
    elsewhere.page.get_by_role("link", name="Not Learner 1?").click()
    elsewhere.press("Sign out")
    assert "Learner 1" not in elsewhere.text, "The previous learner is still signed in after signing out."

    late = browser.person(shared_site.address)
    late.join("Learner 1")
    assert "Learner 1 is already taken" in late.text, "The page does not say that the name is taken."
    late.join("Learner 3")
    assert "Labs" in late.page.title(), "A learner cannot retry after choosing a name that is taken."
