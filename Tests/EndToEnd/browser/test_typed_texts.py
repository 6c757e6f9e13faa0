"""Texts that would change the page if they were taken for more than texts."""


SLY = "<script>alert(1)</script><img src=x onerror=alert(2)>\"'&amp;\u202egnp.exe\u2066"


def test_markup(browser, shared_site):
    """A learner can type markup, quotes and characters that change the direction, and read them as text."""
    person = browser.person(shared_site.address, SLY[:60])
    assert "<script>alert(1)</script>" in person.text, "A name with markup does not stand on the page as text."
    person.open("/labs/scale-out/overview")
    person.type(f"db.items.insertOne({{ _id: {SLY!a} }})")
    person.type("db.items.findOne()")
    person.type(SLY)
    person.page.reload()
    assert person.text.count("<script>alert(1)</script>") >= 3, "A document or a command does not stand there as text."
    assert "\u202e" not in person.page.content(), "A character that turns the text around is on the page."
    assert person.page.locator("body script, img, [onerror]").count() == 0, "Typed markup became a part of the page."
    faults = [fault for fault in person.faults if "400" not in fault]
    assert not faults, f"The page has faults: {faults}"
