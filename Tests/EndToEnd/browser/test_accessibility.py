"""The pages meet the Web Content Accessibility Guidelines, according to axe."""

import pytest
from support.accessibility import findings
from support.browser import LEARNER
from support.first_lab import PATH

# The text gets a box of its own on top of the page: axe does not judge the contrast of a text that it considers
# partly covered, and for the page's own texts that depends on the font.
ADD_FAINT_TEXT = """() => {
    const text = document.body.appendChild(document.createElement('p'))
    text.id = text.textContent = 'faint'
    text.style.cssText = 'position: fixed; inset: 0; z-index: 1000; padding: 40px; color: #888; background: #999'
}"""

# Other tests run axe on a lab in progress on a wide screen.
PHONE = [320]


@pytest.mark.slow
def test_every_page(browser, site, assert_accessible):
    """A learner can use every page with low vision or a screen reader."""
    person = browser.person(site.address, reduced_motion="reduce")
    person.open("/")
    assert_accessible(person, "The page that asks for the name")
    person.join(LEARNER)
    assert_accessible(person, "The catalogue")
    person.open(PATH)
    assert_accessible(person, "The start of a lab")
    person.page.locator("#menu > summary").click()
    person.page.get_by_text("Start this lab over").click()
    assert_accessible(person, "The menu")
    person.page.keyboard.press("Escape")
    person.press("Check")
    assert_accessible(person, "A failed check", PHONE)
    person.type(":solution run")
    assert_accessible(person, "A lab after a wait", PHONE)
    person.type("db.orders.fnid()")
    assert_accessible(person, "An error in the shell", PHONE)
    person.try_on_copy()
    assert_accessible(person, "A copy of the sandbox", PHONE)
    person.press("Back to your sandbox")
    person.type("cluster.tiers()")
    person.type("sh.status()")
    person.press("Hint")
    assert_accessible(person, "A table, a folded value and a hint", PHONE)
    for _ in range(3):
        person.type(":solution run")
        person.press("Check")
        if person.button("Next").count():
            person.press("Next")
    assert "Lab complete" in person.text, "The solutions do not finish the lab."
    person.page.get_by_text("More on this").click()
    assert_accessible(person, "A finished lab")

    person.page.evaluate(ADD_FAINT_TEXT)
    assert any('id="faint"' in finding for finding in findings(person)), "axe does not report low-contrast text."
