"""Asking for help, and the instructor's view of a learner's page."""

import pytest
from support.first_lab import PATH


@pytest.mark.slow
def test_help_request(browser, shared_site):
    """A learner can ask for help, and get a reply from an instructor who steps through the inputs."""
    learner = browser.person(shared_site.address, "Learner 07", width=1093, height=520)
    learner.open(PATH)
    learner.type("nope()")
    learner.type("6 * 7")
    learner.page.get_by_text("Ask for help").click()
    learner.field("What do you need help with?").fill("Why <b>not</b>?")
    learner.press("Send")
    learner.page.get_by_text("Waiting for a reply").wait_for()

    instructor = browser.person(shared_site.address)
    instructor.open(shared_site.instructor_link)
    instructor.page.get_by_role("link", name="Open their page").click()
    instructor.page.wait_for_selector("#sandbox[data-state]")
    instructor.page.keyboard.press("ArrowLeft")
    instructor.wait()
    assert instructor.status == "Input 1 of 2: nope()", f"The left arrow leads to: {instructor.status}"
    assert len(instructor.answers) == 1, "The shell shows a later input."
    instructor.field("Reply to Learner 07").fill("Because <i>nope</i> is not defined. " * 25)
    instructor.press("Reply")

    learner.page.locator("[aria-live]").get_by_text("Because <i>nope</i>").wait_for()
    for part in ("#help-head", ".task:last-child", "#main-button", "#scene", "#command"):
        assert learner.sees(learner.page.locator(part)), f"With a long reply, {part} is out of view."
    learner.press("Dismiss")
    learner.page.locator(".help-card").wait_for(state="detached")
    assert not learner.faults + instructor.faults, f"The pages report errors: {learner.faults + instructor.faults}"
