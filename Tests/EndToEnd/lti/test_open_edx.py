"""An end-to-end test with Open edX's own platform code, in Chromium without third-party cookies."""

import sqlite3
from contextlib import closing

from support.waiting import eventually

from .frames import in_new_window, picker_user
from .lms import OpenEdX
from .servers import LAB

PATH = f"/labs/{LAB}"


def test_whole_path(world, browser, tmp_path, screenshot):
    """Deep link, launch, solve a step, grade and roster."""
    edx, server = world.connect(OpenEdX(tmp_path))
    instructor = picker_user(browser)
    instructor.open(edx.launch_url("staff", "Instructor", "instructor", deep=1, frame=1))
    frame = instructor.page.frame_locator("iframe")
    frame.get_by_role("checkbox", name="Four items").check()
    frame.get_by_role("button", name="Add 1 lab").click()
    frame.get_by_text("successfully saved").wait_for()
    assert [link["custom"]["lab"] for link in edx.get("links")] == [LAB]

    framed = browser.person()
    framed.open(edx.launch_url("u7", "Learner 07", frame=1))
    screenshot(framed, "launch-in-frame")
    learner = in_new_window(framed)
    learner.page.wait_for_url(server.url + PATH)
    learner.type("db.items.insertOne({})")
    learner.press("Check")
    learner.press("Next")
    # 5 of the lab's 20 points, in a block that is worth 50.
    eventually(lambda: edx.get("grades") == {"u7": 12.5}, "the grade in Open edX", interval=0.1)

    direct = browser.person()
    direct.open(edx.launch_url("u7", "Learner 07"))
    direct.page.wait_for_url(server.url + PATH)
    assert "Item 2 is stored" in direct.text, "A launch in another browser does not continue the work."

    instructor.open(edx.launch_url("staff", "Instructor", "instructor"))
    instructor.page.wait_for_url(server.url + PATH)

    def open_when_it_has(url: str, *texts: str):
        def has_texts() -> bool:
            source = instructor.context.request.get(url).text()
            return all(text in source for text in texts)

        eventually(has_texts, f"{texts} at {url}", interval=0.2)
        instructor.open(url)

    instructor.open(f"{server.url}/classes")
    instructor.page.get_by_role("link", name="Databases", exact=True).click()
    instructor.page.get_by_role("link", name="People", exact=True).click()
    instructor.page.wait_for_url("**/people")
    learners = [f"Learner {number:02}" for number in range(1, 31)]
    open_when_it_has(instructor.page.url, *learners)
    listed = instructor.page.get_by_role("table").inner_text()
    assert [listed.count(name) for name in learners] == [1] * 30

    # Open edX lists a late score as a result, although it has kept it out of the gradebook.
    edx.get("pass-due-date")
    path = instructor.page.url.removesuffix("/people")
    instructor.page.get_by_role("link", name="Learner 07").click()
    instructor.page.get_by_title("See the grade").click()
    instructor.page.get_by_label("Grade of 20").fill("16")
    instructor.page.get_by_label("Reason").fill("Finished in class")
    instructor.press("Set grade")
    open_when_it_has(f"{path}/platform", "16 of 20")
    assert edx.get("grades") == {"u7": 12.5} and "Accept grades after due date" in instructor.text
    screenshot(instructor, "open-edx-grades")
    assert instructor.faults + framed.faults + learner.faults + direct.faults == []

    with closing(sqlite3.connect(server.program.folder / "data/progress.sqlite")) as db:
        adopts = db.execute("SELECT adopts_dates FROM class ORDER BY id DESC").fetchone()
    assert adopts == (0,), "The class follows Open edX's due dates, which Open edX never updates."
