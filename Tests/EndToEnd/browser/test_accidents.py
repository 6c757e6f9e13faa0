"""Clicks that a learner did not mean."""

from abilities import World, ability, expect
from browser import Person
from first_lab import PATH


def double_click(person: Person, name: str):
    """The second click comes after the response to the first."""
    person.button(name).hover()
    for count in (1, 2):
        person.page.mouse.down(click_count=count)
        person.page.mouse.up(click_count=count)
        person.wait()


@ability("double-click a button, which acts once")
def double_clicks(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", height=1600, reduced_motion="reduce")
        person.open(PATH)
        person.type("db.items.insertOne({})")
        double_click(person, "Run line 3")
        expect(person.clock == "0:15:00", 'A double click on wait("15m") does not wait 15 minutes.')
        double_click(person, "Undo")
        person.type("db.items.countDocuments({})")
        expect(person.clock == "0:00:00", "A double click on Undo does nothing.")
        expect(person.answers[-1].split()[-1] == "1", "A double click on Undo reverts two changes.")
        person.type(":solution run")
        double_click(person, "Check")
        expect("Step 1 passed" in person.text and "Step 1 of" in person.text, "A double click on Check also presses Next.")


def restart_and_resume(person: Person):
    def open_menu():
        person.page.locator("#menu > summary").click()

    person.open(PATH)
    person.type(":solution run")
    person.press("Check")
    person.press("Next")
    open_menu()
    person.page.get_by_text("Start this lab over").click()
    person.wait()
    expect("Step 2 of" in person.text and "Start a new attempt?" in person.text, "The lab restarts without asking.")
    person.press("Yes, start over")
    expect("Step 1 of" in person.text and "0 of 25 points" in person.text, "The new attempt does not start from nothing.")

    person.type("1 + 1")
    open_menu()
    expect("Attempt 1: 1 of 3 steps" in person.text, "The menu does not list the earlier attempt.")
    person.open("/")
    expect("step 1 of 3" in person.page.locator(".continue").inner_text(), "Continue does not name the new attempt.")
    person.page.get_by_role("link", name="Continue").click()
    person.wait()
    expect("Step 1 of" in person.text, "Continue does not open the step that it names.")

    open_menu()
    person.press("Resume attempt 1")
    expect("Step 2 of" in person.text, "The earlier attempt is not resumed.")
    person.open("/")
    expect("step 2 of 3" in person.page.locator(".continue").inner_text(), "Continue does not name the resumed attempt.")
    person.page.get_by_role("link", name="Continue").click()
    person.wait()
    expect("Step 2 of" in person.text, "Continue does not open the resumed attempt.")


@ability("restart a lab after a question, and resume the earlier attempt")
def restart(world: World):
    with world.site() as site:
        restart_and_resume(world.person(site, "Ada"))


@ability("restart a lab and resume the earlier attempt without JavaScript")
def restart_without_scripts(world: World):
    with world.site() as site:
        restart_and_resume(world.person(site, "Ada", java_script_enabled=False))
