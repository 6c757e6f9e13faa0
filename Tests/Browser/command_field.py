"""What helps with typing commands."""

from abilities import World, ability, expect
from first_lab import PATH


@ability("complete a name, call a command back, and see where an error is")
def typing(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        keyboard, field = person.page.keyboard, person.field("Command")
        keyboard.press("/")
        keyboard.type("sh.getBalancerS")
        person.page.get_by_role("option", name="getBalancerState", selected=True).wait_for()
        keyboard.press("Tab")
        expect(field.input_value().startswith("sh.getBalancerState"), f"Tab gives {field.input_value()}.")

        field.fill("1 +")
        keyboard.press("Shift+Enter")
        keyboard.type("(41)")
        keyboard.press("Enter")
        person.wait()
        expect(person.answers[-1].split()[-1] == "42", f"A command of two lines gives {person.answers[-1]}.")
        keyboard.press("ArrowUp")
        expect(field.input_value() == "1 +\n(41)", "The arrow does not bring back the last command.")

        person.press("Play line 3")
        field.fill("")
        keyboard.press("ArrowUp")
        expect(field.input_value() == 'wait("15m")', "The arrow does not bring back a played line.")

        person.type("1 + missing")
        lines = person.answers[-1].splitlines()
        mark = next(index for index, line in enumerate(lines) if "^" in line)
        expect(lines[mark].index("^") == lines[mark - 1].index("missing"), f"The mark is not at the error: {lines}")
