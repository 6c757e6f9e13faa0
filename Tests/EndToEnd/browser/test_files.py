"""The editor of a file, the tab of a real file, and the downloads."""

from pathlib import Path

import pytest
from support.browser import Person
from support.paths import ROOT

from .sites import site_with

pytestmark = pytest.mark.slow

PATH = "/labs/shop/first"

learner_site = site_with(first=(ROOT / "Tests/EndToEnd/support/files-lab.md").read_text())


def download(person: Person, link: str, index: int = 0) -> tuple[str, str]:
    with person.page.expect_download() as started:
        person.page.get_by_role("link", name=link, exact=True).nth(index).click()
    return started.value.suggested_filename, Path(started.value.path()).read_text()


@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_file_shows_the_learners_values(learner, has_scripts):
    person = learner(width=1093, height=520, java_script_enabled=has_scripts)
    person.open(PATH)
    person.type(":try seconds=5")
    person.page.locator("summary", has_text="front.cfg").click()
    file = person.page.get_by_role("group", name="front.cfg", exact=True)
    assert file.locator("mark").all_inner_texts() == ["default", "option httpchk", "5"]
    assert download(person, "Download") == ("front.cfg", file.text_content())
    if has_scripts:
        person.type('traffic.kill("front")')
        assert "The balancer front is not running." in person.text
        assert not person.faults


def test_a_learner_edits_a_file_and_leaves_with_it(learner, assert_accessible):
    person = learner()
    page = person.page
    person.open(PATH)
    person.type(":try seconds=2")
    page.locator("summary", has_text="front.cfg").click()
    assert_accessible(person, "file-tab")
    person.press("Check")
    person.type(":try seconds=8")
    person.type(":next")
    person.wait_for_scene()

    editor = page.locator(".editor textarea")
    editor.fill("limits:\n  connections: (50")
    person.press("Test limits.yml")
    assert page.locator(".editor .verdict").inner_text().startswith("Line 2, column 16: ")
    assert page.locator(".error-line").text_content() == "  connections: (50"
    editor.fill("")
    editor.press_sequentially("limits:\nconnections: 50\nlist:\n- a: 1\nb: 2")
    typed = "limits:\n  connections: 50\n  list:\n    - a: 1\n      b: 2"
    assert editor.input_value() == typed
    person.press("Test limits.yml")
    person.press("Check")
    editor.fill(typed + "\n# Not tested")
    person.press("Next")
    assert page.locator("#status").inner_text().startswith("You have changed limits.yml. Press Test limits.yml")
    assert editor.input_value().endswith("# Not tested")
    person.type(":next")
    person.wait_for_scene()

    assert editor.input_value() == typed
    editor.fill("nothing")
    page.get_by_role("link", name="Reset", exact=True).click()
    editor.fill(editor.input_value() + "\n  queue: 5")
    person.press("Test limits.yml")
    person.press("Check")
    person.open(f"{PATH}/finish")
    assert download(person, "Download limits.yml") == ("limits.yml", typed + "\n  queue: 5\n")
    assert "inter 2\n" in download(person, "Download front.cfg")[1]
    assert "inter 8\n" in download(person, "Download front.cfg", 1)[1]
    assert_accessible(person, "files")
    assert not person.faults
