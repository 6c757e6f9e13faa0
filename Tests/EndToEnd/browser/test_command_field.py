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

        person.press("Run line 3")
        field.fill("")
        keyboard.press("ArrowUp")
        expect(field.input_value() == 'wait("15m")', "The arrow does not bring back a played line.")

        person.type("1 + missing")
        lines = person.answers[-1].splitlines()
        mark = next(index for index, line in enumerate(lines) if "^" in line)
        expect(lines[mark].index("^") == lines[mark - 1].index("missing"), f"The mark is not at the error: {lines}")


@ability("type outside the command field without losing points or leaving the step")
def stray_letters(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        keyboard, field = person.page.keyboard, person.field("Command")
        keyboard.type("sh.shardCollection(")
        person.wait()
        expect(not person.answers, f"Stray letters pressed buttons: {person.answers}")
        expect(field.input_value() == "sh.shardCollection(", f"The field received {field.input_value()!r}.")

        person.type(":solution run")
        person.press("Check")
        keyboard.type("db.test_coll.find()")
        person.wait()
        expect(person.page.get_by_role("heading", name="Step 1 of").count() == 1, "A stray letter left the step.")
        keyboard.press("Alt+n")
        person.wait()
        expect(person.page.get_by_role("heading", name="Step 2").count() == 1, "Alt+N does not press Next.")


@ability("keep typing while a command runs")
def typing_ahead(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        keyboard, field = person.page.keyboard, person.field("Command")
        with person.slow_network():
            field.fill("1+1")
            keyboard.press("Enter")
            keyboard.type("2+2")
            keyboard.press("Enter")
            keyboard.type("db.a.countDocuments()")
        expect(field.input_value() == "db.a.countDocuments()", f"The field holds {field.input_value()!r}.")
        outputs = [answer.split() for answer in person.answers]
        expect(outputs == [["1+1", "2"], ["2+2", "4"]], f"An input was dropped or changed: {outputs}")


@ability("return to an unfinished command after the history, a link, a reload or a failed request")
def drafts(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        keyboard, field = person.page.keyboard, person.field("Command")
        person.type("1 + 1")
        field.fill("40 + (2)")

        def expect_draft(after: str):
            person.wait()
            expect(field.input_value() == "40 + (2)", f"After {after} the field holds {field.input_value()!r}.")

        keyboard.press("ArrowUp")
        keyboard.press("ArrowDown")
        expect_draft("arrow up and down")
        person.page.get_by_role("link", name="Step 1").click()
        expect_draft("a link")
        person.page.route(f"**{PATH}", lambda route: route.fulfill(status=502, body="Bad Gateway"), times=1)
        person.press("Run")
        expect_draft("a 502 response")
        person.page.reload()
        expect_draft("a reload")
        person.press("Run")
        person.page.reload()
        expect(field.input_value() == "", "A command that ran comes back after a reload.")


@ability("compose text with an input method")
def input_method(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        field = person.field("Command")
        person.type("1 + 1")
        field.fill("'に")
        field.dispatch_event("keydown", {"key": "ArrowUp", "isComposing": True})
        expect(field.input_value() == "'に", "Arrow up during a composition replaces the text.")
        field.dispatch_event("keydown", {"key": "Enter", "keyCode": 229})
        person.wait()
        expect(len(person.answers) == 1, "The Enter that confirms a composition runs the command.")


@ability("see commands that have no output in the shell")
def silent_commands(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        person.type("const total = 41")
        person.page.reload()
        expect([answer.strip() for answer in person.answers] == ["const total = 41"], f"The shell shows {person.answers}.")


@ability("get suggestions for a line with spaces, which are sent as %20")
def spaces(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        with person.page.expect_request("**/complete?*") as asked:
            person.field("Command").fill("1 + sh.getBalancerS")
        expect(asked.value.url.endswith("line=1%20%2B%20sh.getBalancerS"), f"The script requests {asked.value.url}.")
        person.page.get_by_role("option", name="getBalancerState").wait_for()


@ability("edit a shown line in the command field, with or without JavaScript")
def editing(world: World):
    with world.site() as site:
        world.person(site, "Ada")
        for has_scripts in (True, False):
            person = world.person(site, java_script_enabled=has_scripts)
            person.open(PATH)
            person.page.get_by_role("link", name="Edit line 3").click()
            person.wait()
            expect(person.page.locator("#command:focus").input_value() == 'wait("15m")', "Edit does not fill the field.")
            expect(not person.answers, "Edit runs the line.")


@ability("unfold a long value, which stays open after the next command")
def folding(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(PATH)
        person.type("sh.status()")
        expect("databases" not in person.answers[0], "A long value is not folded.")
        person.page.get_by_role("log").get_by_text("more lines").click()
        person.type("1 + 1")
        expect("databases" in person.answers[0], "The unfolded value is gone after the next command.")
