"""User input is escaped."""


MARKUP = "<script>alert(1)</script><img src=x onerror=alert(2)>\"'&amp;\u202egnp.exe\u2066"


def test_markup(browser, shared_site):
    """A learner can type markup, quotes and bidirectional control characters, and see them as text."""
    person = browser.person(shared_site.address)
    person.join(MARKUP[:60])
    assert "<script>alert(1)</script>" in person.text, "A name with markup is not escaped."
    person.open("/labs/scale-out/overview")
    person.type(f"db.items.insertOne({{ _id: {MARKUP!a} }})")
    person.type("db.items.findOne()")
    person.type(MARKUP)
    person.page.reload()
    assert person.text.count("<script>alert(1)</script>") >= 3, "A document or a command is not escaped."
    assert "\u202e" not in person.page.content(), "A right-to-left override is on the page."
    assert person.page.locator("body script, img, [onerror]").count() == 0, "Typed markup became a part of the page."
    faults = [fault for fault in person.faults if "400" not in fault]
    assert not faults, f"The browser reports errors: {faults}"
