"""A result is shown only where it belongs, and only while it is true."""

import pytest
from support.browser import LEARNER

from .samples import LAB, serve, write_lab

pytestmark = pytest.mark.slow

FORM = """
```controls
start: now
settings:
  - {{ name: {name}, label: {label}, text: A name }}
run: 'db.items.insertOne({{ name: ${{{name}}} }})'
button: {button}
```
"""


def test_a_form_shows_only_its_own_result(browser, program, tmp_path):
    """Two forms of a step can send the same command."""
    forms = FORM.format(name="first", label="First", button="Add")
    forms += FORM.format(name="second", label="Second", button="Add more")
    write_lab(tmp_path, LAB.replace("```check", forms + "\n```check"))
    with serve(program) as site:
        person = browser.person(site.address, LEARNER)
        person.open("/labs/shop/first")
        person.field("First").fill("tea")
        person.press("Add")
        person.page.reload()
        assert person.page.locator(".lab-form .line-reply").count() == 1
        assert person.field("Second").input_value() == ""
        person.field("Second").fill("rice")
        person.press("Add more")
        person.page.reload()
        assert person.page.locator(".lab-form .line-reply").count() == 2
        assert person.field("First").input_value() == "tea"
        assert person.field("Second").input_value() == "rice"


def test_restarting_a_passed_step(browser, program, tmp_path):
    """The cards return in place of the explanation, and the points stay."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, cards=True)
        person.open("/labs/shop/first")
        person.type(":solution run")
        person.press("Check")
        complete = person.page.get_by_role("heading", name="Lab complete")
        assert complete.is_visible()
        person.press("Restart step")
        assert "0 of" in person.page.locator("#task-count").inner_text()
        assert not complete.count()
        assert "Insert one item." in person.card.inner_text()
        assert "Passed," in person.page.locator("#tasks").inner_text()
        person.press("Undo")
        assert complete.is_visible()
