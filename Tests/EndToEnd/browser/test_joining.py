"""Joining a class that has a roster, and opening somebody else's link."""

import re

from support.accessibility import findings

from .test_sharing import own_link

ROSTER = b'Enrolled as,ID,Login,Group\n"Learner, 07",101,login101,A\n"Learner, 07",102,login102,A\nTotal: 2\n'


def upload_roster(instructor, screenshot):
    """The column of names has an unknown title, so the instructor chooses it."""
    instructor.open("/classes/1/people")
    file = {"name": "list.csv", "mimeType": "text/csv", "buffer": ROSTER}
    instructor.page.locator("input[type=file]").set_input_files(file)
    instructor.press("Upload")
    screenshot(instructor, "roster-unknown")
    instructor.page.get_by_role("combobox", name="Enrolled as").select_option(label="Full name")
    instructor.press("Preview")
    screenshot(instructor, "roster-chosen")
    assert findings(instructor) == []
    instructor.press("Save roster")
    assert "Roster uploaded." in instructor.text


def test_namesakes(browser, shared_site, screenshot):
    """A learner who has a namesake on the roster types an identifier, and is shown none."""
    instructor, learner = browser.person(shared_site.address), browser.person(shared_site.address, height=700)
    instructor.open(shared_site.instructor_link)
    code = re.search(r"\b[A-Z0-9]{3}-[A-Z0-9]{3}\b", instructor.text)[0]
    upload_roster(instructor, screenshot)
    learner.open(f"/join/{code}")
    learner.field("Name").fill("Learner 07")
    learner.press("Join")
    assert "login10" not in learner.page.content() and findings(learner) == []
    for identifier in ("login103", "login102"):
        screenshot(learner, f"join-{identifier}")
        learner.field("Your student ID, login or e-mail address").fill(identifier)
        learner.press("Join")
    instructor.open("/classes/1/people")
    assert "login102" in instructor.page.get_by_role("table").inner_text()


def test_foreign_link(browser, shared_site, screenshot):
    """Somebody else's link asks before it replaces the session."""
    sender, learner = (browser.person(shared_site.address, name, height=500) for name in ("Learner 07", "Learner 08"))
    link = own_link(sender)
    for role, choice, name in (("link", "Stay signed in", "Learner 08"), ("button", "Switch to", "Learner 07")):
        learner.open(link)
        assert findings(learner) == []
        screenshot(learner, "switch-accounts")
        learner.page.get_by_role(role, name=choice).click()
        learner.wait()
        learner.open("/account")
        assert learner.field("Name").input_value() == name
