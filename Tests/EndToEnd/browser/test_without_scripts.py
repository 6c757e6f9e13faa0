"""The pages in a browser that runs no scripts."""

import pytest
from support.first_lab import PATH, Player


def test_inputs_work_through_plain_forms(learner):
    """A learner can try something on a copy without JavaScript, and see the result of each input."""
    person = learner(java_script_enabled=False)
    person.open(PATH)

    person.try_on_copy()
    person.type("db.tried.insertOne({ _id: 1 })")
    assert "acknowledged" in person.text, "A command on the copy is not answered."
    person.press("Back to your sandbox")
    person.type("db.tried.countDocuments({})")
    assert person.answers[-1].split()[-1] == "0", "The copy has changed the learner's own sandbox."

    for command in (1, 2, 3):
        person.press(f"Run line {command}")
    assert person.sees(person.page.locator("#line-3")), "Running a line scrolls the page back to the top."
    person.press("Check")
    assert person.sees(person.page.get_by_text("Not passed yet", exact=True)), "The result of a check is out of view."


@pytest.mark.slow
def test_whole_lab(learner):
    """A learner can finish a lab without JavaScript."""
    person = learner(java_script_enabled=False)
    person.open(PATH)
    Player(person).play()
