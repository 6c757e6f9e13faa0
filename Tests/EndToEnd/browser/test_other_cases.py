"""Choosing the case of a lab, after finishing it and in a preview."""

import re

import pytest
from support.browser import LEARNER
from support.server import Server

from .samples import SHARED, serve, write_lab

CASES = ("disk", "link", "fan")
LAB = "\n".join(
    [
        "---\ntitle: The Outage\ndifficulty: beginner\nminutes: 1\nmodes: [lab, challenge]\nsandbox: { shards: 1 }",
        "documents: open\ncases:",
        *(f"  - {{ id: {c}, title: The {c} broke, observe: 'db.faults.findOne()._id == \"{c}\"' }}" for c in CASES),
        "---",
        *(f'```shell setup case={c}\ndb.faults.insertOne({{ _id: "{c}" }})\n```' for c in CASES),
        "## Fix it\n```step\nminutes: 1\n```",
        "```guide\nLook at the collection of faults.\n```",
        '```check points=4 "No fault"\ndb.faults.countDocuments() == 0   // A fault is left.\n```',
        *(f'```shell solution case={c}\ndb.faults.deleteOne({{ _id: "{c}" }})\n```' for c in CASES),
        *(f'```shell wrong "read the {c}" fails="No fault" case={c}\ndb.faults.find()\n```' for c in CASES),
    ]
)
PATH = "/labs/shop/first"


def finish(person):
    """Solves the lab, and returns the title of its case."""
    person.type("db.faults.deleteMany({})")
    person.press("Check")
    person.page.get_by_role("link", name="Finish").first.click()
    return person.page.locator("#cases h2").inner_text()


def start_next_case(person):
    person.press("Next case")
    person.page.locator("#bar").get_by_text("Practice").wait_for()


@pytest.mark.parametrize("scripts", [pytest.param(True, marks=pytest.mark.slow), False])
def test_the_next_case_is_unseen_unnamed_and_unguided(browser, program, tmp_path, assert_accessible, scripts):
    write_lab(tmp_path, LAB)
    with serve(program, *SHARED) as site:
        person = browser.person(site.address, LEARNER, java_script_enabled=scripts)
        person.open(PATH)
        assert "Look at the collection" in person.text
        seen = [finish(person)]
        if scripts:
            assert_accessible(person, "the offer of the next case")
        for _ in CASES[1:]:
            assert re.findall(r"The \w+ broke", person.page.content()) == seen[-1:]
            start_next_case(person)
            assert "mode=challenge" in person.page.url
            assert "Look at the collection" not in person.text
            assert "broke" not in person.text
            seen.append(finish(person))
        assert len(set(seen)) == len(CASES)


@pytest.mark.slow
def test_staff_can_choose_the_next_case_by_name(browser, program, tmp_path):
    write_lab(tmp_path, LAB)
    with serve(program, *SHARED) as site:
        instructor = browser.person(site.address)
        instructor.open(site.instructor_link)
        instructor.open(PATH)
        first = finish(instructor)
        start_next_case(instructor)
        assert finish(instructor) != first
        instructor.page.get_by_label(first).check()
        start_next_case(instructor)
        assert finish(instructor) == first


@pytest.mark.slow
def test_previewing_a_case(browser, program, tmp_path):
    """A preview starts with the case that is named, and links to the others."""
    with Server(program, "preview", write_lab(tmp_path, LAB), "--case", "fan") as preview:
        person = browser.person(preview.address)
        person.page.goto(re.search(r"http://\S+", preview.greeting)[0])
        person.button("Wrong: read the fan").wait_for()
        person.page.get_by_role("navigation", name="Case").get_by_role("link", name="link").click()
        person.press("Wrong: read the link")
        person.page.get_by_text('fails "No fault", as expected').wait_for()
