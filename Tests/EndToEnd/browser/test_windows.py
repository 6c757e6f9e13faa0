"""A lab in several windows, at a terminal and after a reload."""

from abilities import World, ability, expect

LAB = "scale-out/overview"
LEARNER = "Ada"
# Takes some seconds.
LONG = 'traffic.service("web", { servers: 10, time: "5ms" }); traffic.start("users", { to: "web", rate: 1000 }); wait("2h")'
ENDLESS = f'db.items.insertOne({{ stopped: true }}); {LONG}; wait("7d")'


@ability("work in two windows without losing or repeating an input")
def two_windows(world: World):
    with world.site() as site:
        first = world.person(site, LEARNER)
        first.open(f"/labs/{LAB}")
        second = first.second_window()
        second.open(f"/labs/{LAB}")

        first.type("db.items.insertOne({ _id: 'first' })")
        second.type("db.items.insertOne({ _id: 'second' })")
        expect("another window" in second.status, f"The older window does not say why nothing ran: {second.status}")
        expect("'first'" in second.answers[-1], "The older window does not show what was done in the other one.")
        expect("'second'" in second.field("Command").input_value(), "The command that was not taken is lost.")
        second.press("Run")
        second.type("db.items.distinct('_id')")
        expect("[ 'first', 'second' ]" in second.answers[-1], f"An input was lost or repeated: {second.answers[-1]}")

        second.field("Command").fill("db.twice.insertOne({})")
        second.button("Run").dblclick()
        second.wait()
        second.type("db.twice.countDocuments({})")
        expect(second.answers[-1].split()[-1] == "1", "A double click runs a command twice.")


@ability("load the page again in the middle of a wait, and still get its answer")
def reload(world: World):
    with world.site() as site:
        person = world.person(site, LEARNER, reduced_motion="reduce")
        person.open(f"/labs/{LAB}")
        person.field("Command").fill(LONG)
        person.button("Run").click(no_wait_after=True)
        person.page.wait_for_timeout(200)
        person.page.reload()
        expect("Running" in person.status, f"The page does not say that the input still runs: {person.status}")
        person.page.wait_for_selector("#content:not([data-running^=traffic])")
        person.page.get_by_role("log").get_by_text("requests answered").wait_for()
        expect(len(person.answers) == 1 and person.clock == "2:00:00", "The input did not run exactly once.")


@ability("stop an input that runs for long, with and without JavaScript")
def stop(world: World):
    with world.site() as site:
        person = world.person(site, LEARNER)
        person.open(f"/labs/{LAB}")
        expect(not person.button("Stop").is_visible(), "Stop is offered although nothing runs.")
        person.field("Command").fill(ENDLESS)
        person.button("Run").click()
        person.press("Stop")
        expect("Stopped" in person.status, f"The page does not say that the input was stopped: {person.status}")
        expect(person.field("Command").input_value() == ENDLESS, "The stopped command is lost.")

        plain = world.person(site, java_script_enabled=False)
        plain.open(f"/labs/{LAB}")
        other = plain.second_window()
        other.open(f"/labs/{LAB}")
        other.field("Command").fill(ENDLESS)
        other.button("Run").click(no_wait_after=True)
        for _ in range(50):
            person.page.reload()
            if person.button("Stop").is_visible():
                break
        plain.press("Stop")
        expect("Stopped" in plain.answers[-1], f"Without a script the input is not stopped: {plain.answers}")
        plain.type("db.items.countDocuments({ stopped: true })")
        expect(plain.answers[-1].split()[-1] == "0" and len(plain.answers) == 1, "A stopped input has had an effect.")


@ability("change between the browser and the terminal in the middle of a lab")
def terminal(world: World):
    with world.site() as site:
        person = world.person(site, LEARNER)
        person.open(f"/labs/{LAB}")
        person.type("db.items.insertOne({ _id: 'browser' })")
        site.terminal.run(LAB, ["db.items.insertOne({ _id: 'terminal' })"], LEARNER)
        person.open(f"/labs/{LAB}")
        expect("'terminal'" in person.answers[-1], "The browser does not show what was typed at the terminal.")
        person.type("db.items.insertOne({ _id: 'again' })")
        events = site.terminal.run(LAB, ["db.items.distinct('_id')"], LEARNER)
        expect("'again', 'browser', 'terminal'" in events[-2]["text"], "The terminal does not continue the browser's work.")
