"""A pack that an instructor uploads, with the processes that check it and grade its labs."""

import pytest
from support.accessibility import findings
from support.learners import LAB_TEXT, SOLUTION, zipped

from .samples import SHARED, serve
from .terminal import verified_points


@pytest.mark.slow
def test_uploaded_lab(browser, program, tmp_path, screenshot):
    """A learner can work on a lab that the instructor has uploaded."""
    with serve(program, *SHARED) as site:
        instructor = browser.person(site.address)
        instructor.open(site.instructor_link)
        page = instructor.page
        instructor.open("/classes/1/labs")
        for count, result in (("2", "Not accepted"), ("1", "Available")):
            (tmp_path / "mine.zip").write_bytes(zipped("mine/item", LAB_TEXT.replace("== 1", f"== {count}")))
            page.get_by_label("Pack or zip file").set_input_files(tmp_path / "mine.zip")
            instructor.press("Upload")
            page.get_by_text(result, exact=True).wait_for()
            found = findings(instructor)
            assert not found, f"{result}: " + "\n".join(found)

        screenshot(instructor, "pack-hidden")
        instructor.press("Assign all as Homework")
        learner = browser.person(site.address, "Learner 07")
        learner.open("/labs/mine/item")
        learner.type(SOLUTION)
        learner.press("Check")
        run = ["run", "mine/item", "--data-dir", "data", "--script", "-", "--learner"]
        assert "4 of 4" in program.run(*run, "Learner 07", input=":status\n").stdout
        assert "pass the file with --labs" in program.run(*run, "Learner 08", input="").stderr
        instructor.press("Remove")
        instructor.press("Remove")
        assert "Pack removed" in page.locator("#notice").inner_text(), "The pack is not removed."

    points = verified_points(program, "data")
    assert points == [4], f"After the pack is removed, verify gives these points: {points}."
