"""An end-to-end test with Open edX's own platform code, in Chromium without third-party cookies."""

import sqlite3
from contextlib import closing

from support.first_lab import PATH, Player
from support.waiting import eventually

from .frames import in_new_window
from .lms import OpenEdX


def test_whole_path(world, browser, tmp_path, screenshot):
    """Deep link, launch, solve a step, grade and roster."""
    edx, server = world.connect(OpenEdX(tmp_path))
    instructor = browser.person()
    instructor.open(edx.launch_url("staff", "Instructor", "instructor", deep=1, frame=1))
    frame = instructor.page.frame_locator("iframe")
    frame.get_by_role("checkbox", name="Add a shard under load").first.check()
    frame.get_by_role("button", name="Add 1 lab").click()
    frame.get_by_text("successfully saved").wait_for()
    assert [link["custom"]["lab"] for link in edx.get("links")] == ["scale-out/overview"]

    framed = browser.person()
    framed.open(edx.launch_url("u7", "Learner 07", frame=1))
    screenshot(framed, "launch-in-frame")
    learner = in_new_window(framed)
    learner.page.wait_for_url(server.url + PATH)
    player = Player(learner)
    player.divide()
    player.finish(1)
    # 5 of the lab's 25 points, in a block that is worth 50.
    eventually(lambda: edx.get("grades") == {"u7": 10}, "the grade in Open edX", interval=0.1)

    direct = browser.person()
    direct.open(edx.launch_url("u7", "Learner 07"))
    direct.page.wait_for_url(server.url + PATH)
    assert "Add a third shard" in direct.text, "A launch in another browser does not continue the work."

    instructor.open(edx.launch_url("staff", "Instructor", "instructor"))
    instructor.page.wait_for_url(server.url + PATH)

    def listed() -> list[int]:
        instructor.open(f"{server.url}/classes")
        instructor.page.get_by_role("link", name="Databases", exact=True).click()
        instructor.page.get_by_role("link", name="People", exact=True).click()
        instructor.page.wait_for_url("**/people")
        text = instructor.page.get_by_role("table").inner_text()
        return [text.count(f"Learner {number:02}") for number in range(1, 31)]

    eventually(lambda: listed() == [1] * 30, "each learner to be listed once", interval=0.1)

    # Open edX lists a late score as a result, although it has kept it out of the gradebook.
    edx.get("pass-due-date")
    path = instructor.page.url.removesuffix("/people")
    instructor.page.get_by_role("link", name="Learner 07").click()
    instructor.page.get_by_title("See the grade").click()
    instructor.page.get_by_label("Grade of 25").fill("20")
    instructor.page.get_by_label("Reason").fill("Finished in class")
    instructor.press("Set grade")

    def is_logged() -> bool:
        instructor.open(f"{path}/platform")
        return "20 of 25" in instructor.text

    eventually(is_logged, "the late score", interval=0.1)
    assert edx.get("grades") == {"u7": 10} and "Accept grades after due date" in instructor.text
    screenshot(instructor, "open-edx-grades")
    assert instructor.faults + framed.faults + learner.faults + direct.faults == []

    with closing(sqlite3.connect(server.program.folder / "data/progress.sqlite")) as db:
        adopts = db.execute("SELECT adopts_dates FROM class ORDER BY id DESC").fetchone()
    assert adopts == (0,), "The class follows Open edX's due dates, which Open edX never updates."
