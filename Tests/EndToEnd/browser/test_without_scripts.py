"""The pages in a browser that runs no scripts."""

from abilities import World, ability, expect
from first_lab import PATH, Player

LEARNER = "Ada"


@ability("try something on a copy without JavaScript, and see the result of each input")
def by_forms(world: World):
    with world.site() as site:
        person = world.person(site, LEARNER, java_script_enabled=False)
        person.open(PATH)

        person.press("Try on a copy")
        person.type("db.tried.insertOne({ _id: 1 })")
        expect("acknowledged" in person.text, "A command on the copy is not answered.")
        person.press("Back to your sandbox")
        person.type("db.tried.countDocuments({})")
        expect(person.answers[-1].split()[-1] == "0", "The copy has changed the learner's own sandbox.")

        for command in (1, 2, 3):
            person.press(f"Run line {command}")
        expect(person.sees(person.button("Run line 3")), "After a line the page begins at its top again.")
        person.press("Check")
        expect(person.sees(person.page.get_by_text("Not passed yet", exact=True)), "The outcome of a check is out of sight.")


@ability("finish a lab without JavaScript")
def whole_lab(world: World):
    with world.site() as site:
        person = world.person(site, LEARNER, java_script_enabled=False)
        person.open(PATH)

        def press(button):
            button.click()
            person.wait()

        Player(person, press, fill=lambda field, text: field.fill(text), tick=lambda box: box.check()).play()
