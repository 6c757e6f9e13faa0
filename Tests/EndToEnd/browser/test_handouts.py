"""Exported handouts, opened from disk."""

import subprocess

from abilities import World, ability, expect
from accessibility import findings

OVERFLOWING = """() => [...document.querySelectorAll('main :is(pre, li, table, svg.scene)')]
    .filter(part => Math.max(part.getBoundingClientRect().right, part.scrollWidth) > innerWidth + 1)
    .map(part => part.outerHTML.slice(0, 100))"""


@ability("read and print a handout without a server")
def handout(world: World):
    subprocess.run(
        [world.program, "export", "scale-out/overview", "--answers", "-o", "site"], cwd=world.folder, check=True,
        stdout=subprocess.DEVNULL, timeout=120)
    person = world.browser.person((world.folder / "site").as_uri() + "/", width=320)
    page = person.page
    person.open("index.html")
    page.get_by_role("link", name="appendix A.2").click()
    expect(person.sees(page.locator("#reading-2 h2")), "The link does not lead to the further reading.")
    page.get_by_role("link", name="Print version").click()
    page.wait_for_url("**/print.html")
    expect(not person.faults, f"The page breaks its own policy: {person.faults}")
    expect(page.evaluate("document.documentElement.scrollWidth") <= 320, "The page is wider than a phone.")
    found = findings(person)
    expect(not found, "\n".join(found))

    # The text of an A4 page is 650 pixels wide.
    page.set_viewport_size({"width": 650, "height": 900})
    page.emulate_media(media="print", color_scheme="dark")
    expect(page.evaluate("getComputedStyle(document.body).color") == "rgb(21, 26, 35)", "Print is not dark on light.")
    cut = page.evaluate(OVERFLOWING)
    expect(not cut, f"This is clipped in print: {cut}")
