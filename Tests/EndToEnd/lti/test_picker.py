"""The page for choosing labs, in Chromium and in the platform's frame."""

import pytest
from support.accessibility import SCREENS, assert_accessible
from support.learners import zipped

from .frames import picker_user
from .lms import Canvas, Client, Listener, Moodle
from .lms.listener import Response
from .people import Class, Instructor
from .servers import LAB, lab_text

FRAME = {"width": 800, "height": 500}


def test_cookies_are_blocked(world, browser):
    """This browser blocks third-party cookies. Otherwise the tests with frames would prove nothing."""
    tool = world.start(
        Listener(lambda request: Response("", headers={"Set-Cookie": "a=1; SameSite=None; Secure"}), host="127.0.0.1")
    )
    platform = world.start(Listener(lambda request: Response(f'<iframe src="{tool.address}/framed"></iframe>')))
    person = browser.person()
    for url in (f"{tool.address}/first", f"{tool.address}/second", platform.address):
        person.open(url)
    cookies = {request.path: request.headers["Cookie"] for request in tool.requests}
    assert (cookies["/second"], cookies["/framed"]) == ("a=1", None)


@pytest.mark.slow
def test_selecting_several_labs(world, browser, screenshot):
    """An instructor can select single labs and a whole course, and filter the list."""
    lesson, person = Class(world, Moodle()), picker_user(browser, **FRAME)
    person.open(lesson.platform.launch(lesson.course, lesson.instructor.user).frame_url)
    frame = person.page.frame_locator("iframe")
    frame.get_by_label("Filter labs").wait_for()
    assert frame.locator("#add").is_disabled(), "Add is enabled although no lab is selected."
    frame.get_by_role("checkbox", name="Four items").check()
    frame.get_by_role("navigation").get_by_role("link").nth(2).click()
    course = frame.locator("section").nth(2)
    course.get_by_role("button", name="Select all").click()
    screenshot(person, "picker-several")
    count = course.get_by_role("checkbox").count() + 1
    assert frame.get_by_role("status").inner_text().startswith(f"{count} labs"), "The summary does not count the labs."
    frame.get_by_label("Filter labs").fill("FOUR it")
    assert frame.get_by_role("checkbox").count() == 1
    frame.get_by_label("Filter labs").press("Enter")
    frame.get_by_role("button", name=f"Add {count} labs").click()
    frame.get_by_text(f"Links added: {count}").wait_for()
    assert (person.faults, person.context.cookies()) == ([], [])


@pytest.mark.slow
def test_accessible_and_works_without_scripts(world, browser, screenshot, sample):
    """The picker is accessible, and works without JavaScript."""
    lesson, person = Class(world, Canvas()), picker_user(browser, **FRAME)
    person.open(lesson.platform.launch(lesson.course, lesson.instructor.user).url)
    person.page.get_by_role("radio", name="Four items").check()
    screenshot(person, "picker-one")
    assert_accessible(person, "The picker", sample([(1280, "dark"), (320, "light")], SCREENS))
    screenshot(person, "picker-phone")

    person = browser.person(lesson.server.url, java_script_enabled=False)
    form = Client().open(lesson.platform.launch(lesson.course, lesson.instructor.user).url, until="id_token")
    page = world.start(
        Listener(lambda request: Response(form.source.replace("</form>", "<button>Launch</button></form>")))
    )
    person.open(page.address)
    person.button("Launch").click()
    person.button("Add lab").click()
    assert person.page.get_by_role("alert").inner_text() == "Choose a lab first."
    person.page.get_by_role("radio", name="Four items").check()
    person.button("Add lab").click()
    person.button("Continue").click()
    person.page.get_by_text("Links added: 1").wait_for()
    assert lesson.course.links[-1].custom["lab"] == LAB


@pytest.mark.slow
def test_uploaded_labs(world, browser, tmp_path, screenshot):
    """Uploaded labs are offered to their own class only."""
    lesson, person = Class(world, Moodle()), picker_user(browser, **FRAME)
    platform, instructor, title = lesson.platform, lesson.instructor, "Mine & <i>yours</i>"
    person.open(platform.launch(lesson.link, instructor.user).url)
    person.page.wait_for_url(f"**/labs/{LAB}")
    (tmp_path / "mine.zip").write_bytes(zipped("mine/items", lab_text(title)))
    person.open(f"{lesson.server.url}{instructor.path}/labs")
    person.page.get_by_label("Pack or zip file").set_input_files(tmp_path / "mine.zip")
    person.press("Upload")
    person.page.get_by_text("Available", exact=True).wait_for()

    person.open(platform.launch(lesson.course, instructor.user).frame_url)
    frame = person.page.frame_locator("iframe")
    frame.get_by_role("checkbox", name=title).check()
    screenshot(person, "picker-uploaded")
    frame.get_by_role("button", name="Add 1 lab").click()
    frame.get_by_text("Links added: 1").wait_for()
    assert (lesson.course.links[-1].title, person.faults) == (title, [])

    other = platform.add_course("Other")
    page = Client().open(platform.launch(other, Instructor(platform, other).user).url)
    assert "mine/items" not in page.source, "Another class is offered the uploaded lab."
    assert Client().submit(page, do="add", lab="mine/items").status == 400
