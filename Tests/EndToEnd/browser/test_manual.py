"""The built-in manual."""

import pytest


@pytest.mark.slow
def test_an_instructor_looks_up_the_rules_of_an_exam(browser, shared_site, assert_accessible):
    person = browser.person(shared_site.address)
    person.open(shared_site.instructor_link)
    person.page.get_by_role("link", name="Manual").click()
    person.page.wait_for_url("**/docs/teach/Classes#dashboard")
    assert_accessible(person, "A page of the manual")
    person.page.get_by_role("searchbox").fill("start code")
    person.press("Search")
    assert_accessible(person, "Search results")
    person.page.get_by_role("link", name="Exams: Run the room").click()
    person.page.wait_for_url("**#run-the-room")
    assert person.sees(person.page.get_by_role("heading", name="Run the room"))
    person.open("/docs")
    assert_accessible(person, "The table of contents")
