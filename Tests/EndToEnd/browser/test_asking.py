"""Asking for help, and the instructor's view of a learner's page."""

from abilities import World, ability, expect

LAB = "/labs/scale-out/overview"


@ability("ask for help, and get a reply from an instructor who steps through the inputs")
def help_request(world: World):
    with world.site("--host", "127.0.0.1") as site:
        learner = world.person(site, "Learner 07", width=1093, height=520)
        learner.open(LAB)
        learner.type("nope()")
        learner.type("6 * 7")
        learner.page.get_by_text("Ask for help").click()
        learner.field("What do you need help with?").fill("Why <b>not</b>?")
        learner.press("Send")
        learner.page.get_by_text("Waiting for a reply").wait_for()

        instructor = world.person(site)
        instructor.open(site.instructor_link())
        instructor.page.get_by_role("link", name="Open their page").click()
        instructor.page.wait_for_selector("#sandbox[data-state]")
        instructor.page.keyboard.press("ArrowLeft")
        instructor.wait()
        expect(instructor.status == "Input 1 of 2: nope()", f"The left arrow leads to: {instructor.status}")
        expect(len(instructor.answers) == 1, "The shell shows a later input.")
        instructor.field("Reply to Learner 07").fill("Because <i>nope</i> is not defined. " * 25)
        instructor.press("Reply")

        learner.page.locator("[aria-live]").get_by_text("Because <i>nope</i>").wait_for()
        for part in ("#help-head", ".task:last-child", "#main-button", "#scene", "#command"):
            expect(learner.sees(learner.page.locator(part)), f"With a long reply, {part} is out of view.")
        learner.press("Dismiss")
        learner.page.locator(".help-card").wait_for(state="detached")
        expect(not learner.faults + instructor.faults, f"The pages report errors: {learner.faults + instructor.faults}")
