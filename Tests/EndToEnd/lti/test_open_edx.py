"""An end-to-end test with Open edX's own platform code, in Chromium without third-party cookies."""

from abilities import expect
from browser import Person
from checks import World, check, eventually, expect_equal
from first_lab import PATH, Player
from lms import OpenEdX


def in_new_window(person: Person) -> Person:
    """Continues a launch that the platform has started in a frame."""
    with person.context.expect_page() as opened:
        person.page.frame_locator("iframe").get_by_role("link", name="Open in a new window").click()
    return Person(person.context, opened.value)


@check("deep link, launch, solve a step, grade and roster", needs_browser=True)
def whole_path(world: World):
    edx, server = world.connect(OpenEdX(world.folder))
    instructor = world.person()
    instructor.open(edx.launch_url("staff", "Instructor", "instructor", deep=1, frame=1))
    frame = instructor.page.frame_locator("iframe")
    frame.get_by_role("checkbox", name="Add a shard under load").first.check()
    frame.get_by_role("button", name="Add 1 lab").click()
    frame.get_by_text("successfully saved").wait_for()
    expect_equal([link["custom"] for link in edx.get("links")], [{"lab": "scale-out/overview"}], "The links in Open edX")

    framed = world.person()
    framed.open(edx.launch_url("u7", "Learner 07", frame=1))
    world.screenshot(framed, "launch-in-frame")
    learner = in_new_window(framed)
    learner.page.wait_for_url(server.url + PATH)
    player = Player(learner, lambda button: (button.click(), learner.wait()), lambda field, text: field.fill(text), lambda box: box.check())
    player.divide()
    player.finish(1)
    # 5 of the lab's 25 points, in a block that is worth 50.
    eventually(lambda: edx.get("grades"), {"u7": 10}, "The grades in Open edX")

    direct = world.person()
    direct.open(edx.launch_url("u7", "Learner 07"))
    direct.page.wait_for_url(server.url + PATH)
    expect("Add a third shard" in direct.text, "A launch in another browser does not continue the work.")

    instructor.open(edx.launch_url("staff", "Instructor", "instructor"))
    instructor.page.wait_for_url(server.url + PATH)

    def listed() -> list[int]:
        instructor.open(f"{server.url}/classes")
        instructor.page.get_by_role("link", name="Databases", exact=True).click()
        instructor.page.get_by_role("link", name="People", exact=True).click()
        instructor.page.wait_for_url("**/people")
        text = instructor.page.get_by_role("table").inner_text()
        return [text.count(f"Learner {number:02}") for number in range(1, 31)]

    eventually(listed, [1] * 30, "How often each learner is listed")
    expect_equal(instructor.faults + framed.faults + learner.faults + direct.faults, [], "Errors in the browser")
