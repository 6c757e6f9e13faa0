"""What is in view after an action."""

from abilities import World, ability, expect

LAB = "/labs/scale-out/overview"


@ability("see the answer to a line or a command on a phone without searching for it")
def on_a_phone(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", width=320, height=640, has_touch=True, is_mobile=True)
        person.open(LAB)
        person.press("Play line 2")
        answer = person.page.locator("#line-2").get_by_text("Load is running")
        expect(person.sees(answer), "The answer to a played line is out of sight.")
        person.type("sh.status()")
        expect(person.sees(person.page.get_by_role("log").get_by_text("sh.status()")), "The shell's answer is out of sight.")
        expect(person.sees(person.field("Command")), "The command field is out of sight after a command.")


@ability("read a long step with the sandbox and the command field beside it")
def beside_the_text(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", height=720)
        person.open(LAB)
        person.type(":solution run")
        person.press("Check")
        expect(person.page.evaluate("scrollY") > 100, "The page is too short for this test.")
        for part in (person.page.get_by_role("heading", name="Your sandbox"), person.field("Command"), person.button("Run")):
            expect(person.sees(part), f"{part} is out of sight beside the end of the text.")
        person.press("Next")
        expect(person.sees(person.page.get_by_role("heading", name="Step 2")), "The next step does not begin in view.")


@ability("go back through a wait with the slider, and read why ranges moved")
def film(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", reduced_motion="reduce")
        person.open(LAB)
        for line in (1, 2, 3):
            person.press(f"Play line {line}")
        picture, slider = person.page.locator("#picture"), person.page.get_by_role("slider", name="Time")
        end = picture.inner_text()
        slider.press("Home")
        picture.get_by_text("The cluster at 0:00:").wait_for()
        slider.press("End")
        expect(picture.inner_text() == end, "The film does not end with the present cluster.")
        person.page.get_by_text("Recent migrations and their reasons").click()
        expect("held the most data" in person.page.locator("#moves").inner_text(), "A move does not have the balancer's reason.")
