"""Previewing and reloading a lab while it is being written."""

import pytest
from support.browser import LEARNER
from support.server import Server

from .samples import LAB, serve, write_lab


def test_preview_reloads_on_save(browser, program, tmp_path, assert_accessible):
    """An author can edit a lab and see the preview update."""
    with Server(program, "preview", write_lab(tmp_path, LAB)) as preview:
        person = browser.person(preview.address)
        person.open("/")
        frame = person.page.frame_locator("#frame")
        frame.get_by_text("Insert one item.").wait_for()
        write_lab(tmp_path, LAB.replace("Insert one item.", "Stock the shelf."))
        frame.get_by_text("Stock the shelf.").wait_for()

        write_lab(tmp_path, LAB.replace("points: 4", "points: many"))
        person.page.get_by_text("Showing the last working version").wait_for()
        assert frame.get_by_text("Stock the shelf.").is_visible(), "An error in the file removes the last working page."
        write_lab(tmp_path, LAB)
        person.page.get_by_role("link", name="tests passed").wait_for()

        person.press("Wrong: two items")
        frame.get_by_role("list", name="Tasks").get_by_text("There must be exactly one item.").wait_for()
        assert_accessible(person, "The preview")


@pytest.mark.slow
def test_blanks(browser, program, tmp_path):
    """A learner can fill a blank, see a syntax error in it at once, and reveal its answer."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER)
        person.open("/labs/shop/first")
        person.page.get_by_role("link", name="Edit line 1").click()
        person.page.keyboard.type("7")
        assert person.field("Command").input_value() == "db.items.insertOne({ _id: 7 })", (
            "Edit does not select the blank."
        )
        person.field("Blank 1").fill("milk")
        person.press("Run line 1")
        assert 'Write a string as "milk"' in person.status, f"Nothing says how to write a string: {person.status}"
        person.press("Show blank 1 (2 points)")
        assert person.field("Blank 1").input_value() == '"tea"', "The revealed blank is not filled in."
        person.press("Run line 1")
        assert "1 of 1 done" in person.status, f"The line does not run with its blank: {person.status}"


@pytest.mark.slow
def test_new_attempt_uses_the_edited_lab(browser, program, tmp_path):
    """A learner gets the last saved version of a lab without a server restart."""
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER)
        person.open("/labs/shop/first")
        write_lab(tmp_path, LAB.replace("Insert one item.", "Stock the shelf."))
        person.open("/labs/shop/first?mode=demo")
        assert "Stock the shelf." in person.text, "A new attempt begins with the old text."
