"""People who use the pages, each with a browser profile of their own."""

import os
import re
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import Locator, sync_playwright

LIMIT_MS = 60_000
PROXY_HOST = "labs.localhost"
# The pages load nothing from elsewhere, and neither shall the browser.
OPTIONS = [f"--host-resolver-rules=MAP {PROXY_HOST} 127.0.0.1, MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
MAX_TABS = 200


class Browser:
    def __init__(self, *options: str):
        self.options = list(options)

    def __enter__(self) -> "Browser":
        self.playwright = sync_playwright().start()
        options = OPTIONS + self.options + (["--no-sandbox"] if os.geteuid() == 0 else [])
        self.chromium = self.playwright.chromium.launch(executable_path="/usr/bin/chromium", args=options)
        self.people: list[Person] = []
        return self

    def __exit__(self, *_):
        self.chromium.close()
        self.playwright.stop()

    def person(self, address: str, width: int = 1280, height: int = 900, **options) -> "Person":
        context = self.chromium.new_context(viewport={"width": width, "height": height}, base_url=address, **options)
        context.set_default_timeout(LIMIT_MS)
        person = Person(context, context.new_page())
        self.people.append(person)
        return person

    def keep_pictures(self, folder: Path, name: str) -> list[str]:
        folder.mkdir(parents=True, exist_ok=True)
        kept = []
        for number, person in enumerate(self.people, start=1):
            path = folder / f"{name}-{number}.png"
            try:
                person.page.screenshot(path=path, full_page=True, timeout=5_000)
                kept.append(f"Picture: {path}")
            except Exception as error:  # The page may be what is broken.
                kept.append(f"There is no picture: {str(error).splitlines()[0]}")
        return kept

    def end_people(self):
        for person in self.people:
            person.context.close()
        self.people = []


class Person:
    """Somebody at a page. Names are those that a screen reader says."""

    def __init__(self, context, page):
        self.context, self.page = context, page
        self.faults: list[str] = []
        page.on("pageerror", lambda error: self.faults.append(str(error)))
        page.on("console", lambda message: message.type == "error" and self.faults.append(message.text))
        page.on("dialog", lambda dialog: (self.faults.append(f"dialog: {dialog.message}"), dialog.dismiss()))

    def open(self, path: str):
        self.page.goto(path)

    def join(self, name: str):
        self.open("/")
        self.page.get_by_label("Name", exact=True).fill(name)
        self.page.locator("form button").click()

    def second_window(self) -> "Person":
        return Person(self.context, self.context.new_page())

    def button(self, name: str) -> Locator:
        return self.page.get_by_role("button", name=name, exact=True)

    def field(self, name: str) -> Locator:
        return self.page.get_by_role("textbox", name=name, exact=True)

    def press(self, name: str):
        self.button(name).click()
        self.wait()

    def type(self, command: str):
        """Runs a command in the shell."""
        self.field("Command").fill(command)
        self.press("Run")

    def wait(self):
        """Until the answer is on the page."""
        self.page.wait_for_load_state()
        self.page.wait_for_selector("body:not(.busy)")

    @contextmanager
    def slow_network(self):
        """Holds back the page's forms until the end of the `with` block."""
        held = []
        self.page.route("**/*", lambda route: held.append(route) if route.request.method == "POST" else route.fallback())
        yield
        while self.page.locator("body.busy").count():
            while held:
                held.pop().fallback()
        self.page.unroute("**/*")

    @property
    def status(self) -> str:
        return self.page.get_by_role("status").inner_text()

    @property
    def text(self) -> str:
        return self.page.locator("body").inner_text()

    @property
    def answers(self) -> list[str]:
        """What the shell shows, an input with its answer each."""
        return self.page.get_by_role("log").locator("ol > li").all_inner_texts()

    @property
    def clock(self) -> str:
        """The virtual time of the sandbox, unless a playback is running."""
        self.wait_for_scene()
        return self.page.locator("#clock").inner_text()

    def wait_for_scene(self):
        """While a playback loads, the previous scene stays."""
        self.page.wait_for_selector("#sandbox:not([data-state=loading])")

    def wait_for_present(self):
        """Until no playback is loading or running."""
        self.page.wait_for_selector("#sandbox:not([data-state=loading], [data-state=playing])")

    def sees(self, part: Locator) -> bool:
        """Whether a part of the page is on the screen as a whole, and nothing covers it."""
        return part.first.evaluate("""part => {
            const { left, right, top, bottom } = part.getBoundingClientRect()
            const isShownAt = y => part.contains(document.elementFromPoint((left + right) / 2, y))
            return left >= 0 && right <= innerWidth && isShownAt(top + 3) && isShownAt(bottom - 3)
        }""")

    # The keyboard alone.

    def tab_to(self, target: Locator, backwards: bool = False):
        """Goes to something with the tab key."""
        for _ in range(MAX_TABS):
            if target.evaluate("element => element === document.activeElement"):
                return
            self.page.keyboard.press("Shift+Tab" if backwards else "Tab")
        raise AssertionError(f"The tab key does not reach {re.sub('^Locator@', '', str(target))}.")

    def key(self, target: Locator, key: str):
        self.tab_to(target)
        self.page.keyboard.press(key)
        self.wait()
