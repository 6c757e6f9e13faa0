"""A lab from its first page to the last."""

from abilities import World, ability, expect
from first_lab import PATH, Player

LEARNER = "Ada Lovelace"
DOUBLE_TAP_MS = 500


@ability("finish a lab with the keyboard alone, on a wide dark screen, and submit it for its course")
def with_keyboard(world: World):
    with world.site() as site:
        person = world.person(site, color_scheme="dark")
        person.open("/")
        person.tab_to(person.field("Name"))
        person.page.keyboard.type(LEARNER)
        person.page.keyboard.press("Enter")
        person.page.wait_for_selector(f"li a[href^='{PATH}']")
        person.tab_to(person.page.locator(f"li a[href^='{PATH}']"))
        person.page.keyboard.press("Enter")
        person.page.wait_for_selector("#tasks")

        def fill(field, text: str):
            person.tab_to(field)
            person.page.keyboard.type(text)

        def tick(option):
            if option.get_attribute("type") == "checkbox":
                return person.key(option, "Space")
            # Radio buttons are one tab stop.
            person.key(option.locator("xpath=ancestor::fieldset").get_by_role("radio").first, "Space")
            for _ in range(option.locator("xpath=../preceding-sibling::label").count()):
                person.page.keyboard.press("ArrowDown")

        Player(person, press=lambda button: person.key(button, "Enter"), fill=fill, tick=tick).play()
        points = [file["result"]["points"] for file in site.terminal.submit("scale-out", LEARNER)]
        expect(points == [25], f"The course's submissions have {points} points.")


@ability("finish a lab by touch alone, on a phone")
def with_fingers(world: World):
    with world.site() as site:
        person = world.person(site, LEARNER, width=320, height=640, has_touch=True, is_mobile=True)
        person.page.locator(f"li a[href^='{PATH}']").tap()
        person.page.wait_for_selector("#tasks")

        def press(button):
            # Two taps on one spot within this time are a double tap, of which the page ignores the second.
            person.page.wait_for_timeout(DOUBLE_TAP_MS)
            button.tap()
            person.wait()

        def fill(field, text: str):
            field.tap()
            person.page.keyboard.type(text)

        Player(person, press, fill, tick=lambda box: box.tap()).play()
        width = person.page.evaluate("document.documentElement.scrollWidth")
        expect(width <= 320, f"The page is {width} pixels wide and has to be pushed sideways.")
