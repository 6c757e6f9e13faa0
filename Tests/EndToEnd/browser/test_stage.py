"""The scene, its menus and its playback."""

from abilities import World, ability, expect

LAB = "/labs/scale-out/overview"


def run_first_step(person):
    person.open(LAB)
    for line in (1, 2, 3):
        person.press(f"Run line {line}")


def wait_for_state(person, state):
    person.page.wait_for_selector(f"#sandbox[data-state={state}]")


@ability("watch a wait as a playback, pause it, and return to the present")
def playback(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", reduced_motion="no-preference")
        run_first_step(person)
        wait_for_state(person, "playing")
        person.button("Pause").click()
        clock = person.page.locator("#clock")
        expect(clock.inner_text() < "0:15:00", "The playback does not start before the end of the wait.")
        person.button("Now").click()
        expect(clock.inner_text() == "0:15:00", "Now does not show the present.")


@ability("step through the events of a wait with reduced motion, and read why a range moved")
def events(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", reduced_motion="reduce")
        run_first_step(person)
        slider = person.page.get_by_role("slider", name="Time")
        slider.wait_for()
        wait_for_state(person, "now")
        end = person.page.locator("#scene").text_content()
        slider.press("Home")
        expect(person.page.locator("#clock").inner_text() == "0:00:00", "Home does not go to the start of the wait.")
        captions = []
        for _ in range(6):
            person.button("Next event").click()
            captions.append(person.page.locator("#caption").inner_text())
        expect(any("because" in caption for caption in captions), f"No event gives a reason: {captions}")
        slider.press("End")
        expect(person.page.locator("#scene").text_content() == end, "The playback does not end with the present.")


@ability("see what happened inside a fork")
def fork(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", reduced_motion="reduce")
        person.open(LAB)
        person.type('fork(() => { sh.addShard("trial"); wait("1m") })')
        wait_for_state(person, "paused")
        scene = person.page.locator("#scene")
        expect("trial" in scene.text_content(), "The scene does not show the shard of the copy.")
        expect(person.page.locator("#on-fork").is_visible(), "Nothing says that the scene shows a copy.")
        person.button("Now").click()
        expect("trial" not in scene.text_content(), "The scene still shows the copy.")


@ability("choose a command from the menu of a part with the keyboard")
def menu(world: World):
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open(LAB)
        person.page.locator("#scene .part").first.focus()
        person.page.keyboard.press("Enter")
        code = person.page.locator(".part-menu.open code").first.inner_text()
        person.page.keyboard.press("Enter")
        expect(person.field("Command").input_value() == code, "The command is not in the command field.")
        expect(person.answers == [], "The command has run without being confirmed.")


@ability("use the scene's menus and the playback without scripts")
def without_scripts(world: World):
    with world.site() as site:
        person = world.person(site, "Ada", java_script_enabled=False)
        run_first_step(person)
        person.page.get_by_role("link", name="Play", exact=True).click()
        person.page.get_by_role("link", name="Next event").click()
        person.page.wait_for_load_state()
        expect("0:00:00" <= person.page.locator("#clock").inner_text() < "0:15:00", "The page shows no frame.")
        person.page.get_by_role("link", name="Now", exact=True).click()
        person.page.locator("#scene .part").first.press("Enter")
        entry = person.page.locator(".part-menu:target li a").first
        code = entry.locator("code").inner_text()
        entry.click()
        person.page.wait_for_load_state()
        expect(person.field("Command").input_value() == code, "The command is not in the command field.")
