"""The page for choosing labs, in Chromium and in the platform's frame."""

import zipfile

from abilities import expect
from accessibility import examine
from checks import World, check, eventually, expect_equal
from lms import Canvas, Client, Listener, Moodle
from lms.listener import Response
from people import Class, Instructor
from servers import LAB, lab_text

FRAME = {"width": 800, "height": 500}


@check("this browser blocks third-party cookies", needs_browser=True)
def cookies_are_blocked(world: World):
    """Otherwise the tests with frames would prove nothing."""
    tool = world.start(Listener(lambda request: Response("", headers={"Set-Cookie": "a=1; SameSite=None; Secure"}), host="127.0.0.1"))
    platform = world.start(Listener(lambda request: Response(f'<iframe src="{tool.address}/framed"></iframe>')))
    person = world.person()
    for url in (f"{tool.address}/first", f"{tool.address}/second", platform.address):
        person.open(url)
    cookies = {request.path: request.headers["Cookie"] for request in tool.requests}
    expect_equal((cookies["/second"], cookies["/framed"]), ("a=1", None), "The cookie in a window and in a frame")


@check("several labs, with the filter and a whole course", needs_browser=True)
def several(world: World):
    lesson, person = Class(world, Moodle()), world.person(**FRAME)
    person.open(lesson.platform.launch(lesson.course, lesson.instructor.user).frame_url)
    frame = person.page.frame_locator("iframe")
    frame.get_by_label("Filter labs").wait_for()
    expect(frame.locator("#add").is_disabled(), "Nothing is chosen, but can be added.")
    frame.get_by_role("checkbox", name="Four items").check()
    frame.get_by_role("navigation").get_by_role("link").nth(2).click()
    course = frame.locator("section").nth(2)
    course.get_by_role("button", name="Select all").click()
    world.screenshot(person, "picker-several")
    count = course.get_by_role("checkbox").count() + 1
    expect(frame.get_by_role("status").inner_text().startswith(f"{count} labs"), "The summary does not count the labs.")
    frame.get_by_label("Filter labs").fill("FOUR it")
    expect_equal(frame.get_by_role("checkbox").count(), 1, "Labs that match the filter")
    frame.get_by_label("Filter labs").press("Enter")
    frame.get_by_role("button", name=f"Add {count} labs").click()
    frame.get_by_text(f"Links added: {count}").wait_for()
    expect_equal((person.faults, person.context.cookies()), ([], []), "Errors and cookies")


@check("without scripts; and on any screen", needs_browser=True)
def plain(world: World):
    lesson, person = Class(world, Canvas()), world.person(**FRAME)
    person.open(lesson.platform.launch(lesson.course, lesson.instructor.user).url)
    person.page.get_by_role("radio", name="Four items").check()
    world.screenshot(person, "picker-one")
    examine(person, "The picker")
    world.screenshot(person, "picker-phone")

    person = world.person(java_script_enabled=False)
    form = Client().open(lesson.platform.launch(lesson.course, lesson.instructor.user).url, until="id_token")
    page = world.start(Listener(lambda request: Response(form.source.replace("</form>", "<button>Launch</button></form>"))))
    person.open(page.address)
    person.button("Launch").click()
    person.button("Add lab").click()
    expect_equal(person.page.get_by_role("alert").inner_text(), "Choose a lab first.", "The message")
    person.page.get_by_role("radio", name="Four items").check()
    person.button("Add lab").click()
    person.button("Continue").click()
    person.page.get_by_text("Links added: 1").wait_for()
    expect_equal(lesson.course.links[-1].custom, {"lab": LAB}, "The new link")


@check("uploaded labs are offered to their own class only", needs_browser=True)
def uploaded(world: World):
    lesson, person = Class(world, Moodle()), world.person(**FRAME)
    platform, instructor, title = lesson.platform, lesson.instructor, "Mine & <i>yours</i>"
    person.open(platform.launch(lesson.link, instructor.user).url)
    person.page.wait_for_url(f"**/labs/{LAB}")
    with zipfile.ZipFile(world.folder / "mine.zip", "w") as pack:
        pack.writestr("labs/mine/items.md", lab_text(title))
    person.open(f"{lesson.server.url}{instructor.path}/labs")
    person.page.get_by_label("Pack or zip file").set_input_files(world.folder / "mine.zip")
    person.press("Upload")
    person.page.get_by_text("Available", exact=True).wait_for()

    person.open(platform.launch(lesson.course, instructor.user).frame_url)
    frame = person.page.frame_locator("iframe")
    frame.get_by_role("checkbox", name=title).check()
    world.screenshot(person, "picker-uploaded")
    frame.get_by_role("button", name="Add 1 lab").click()
    eventually(lambda: frame.get_by_text("Links added: 1").count(), 1, "The platform's confirmation")
    expect_equal((lesson.course.links[-1].title, person.faults), (title, []), "The link's title, and errors")

    other = platform.add_course("Other")
    page = Client().open(platform.launch(other, Instructor(platform, other).user).url)
    expect("mine/items" not in page.source, "Another class is offered the uploaded lab.")
    expect_equal(Client().submit(page, do="add", lab="mine/items").status, 400, "Choosing another class's lab")
