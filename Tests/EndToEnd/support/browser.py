"""Chromium, and the people who use the pages in it, each with a browser profile of their own."""

from __future__ import annotations

import base64
import os
import tempfile
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .tools import missing, require
from .waiting import TIMEOUT, eventually

if TYPE_CHECKING:
    from playwright.sync_api import Browser as Chromium
    from playwright.sync_api import BrowserContext, Locator, Page

LEARNER = "Learner 1"
PROXY_HOST = "labs.localhost"
OPTIONS = [
    # The pages load nothing from other hosts, so no other name resolves.
    f"--host-resolver-rules=MAP {PROXY_HOST} 127.0.0.1, MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    # Emulating a GPU costs more CPU time than drawing without one.
    "--disable-gpu",
    "--disable-software-rasterizer",
    # With this limit, no spare process is started for a next page. Each profile still gets its own.
    "--renderer-process-limit=1",
    # Lazy images load at the same distance as in the full browser. This replaces Playwright's own settings, which
    # declare a mouse, so they are repeated.
    "--blink-settings=lazyLoadingImageMarginPxUnknown=1250,"
    "primaryHoverType=2,availableHoverTypes=2,primaryPointerType=4,availablePointerTypes=4",
]
DEJAVU = [
    Path(f"/usr/share/fonts/truetype/dejavu/DejaVu{family}{weight}.ttf")
    for family in ("Sans", "SansMono")
    for weight in ("", "-Bold")
]
FONT_SETTINGS = """<fontconfig>
  <dir>{folder}/fonts</dir>
  <cachedir>{folder}/cache</cachedir>
  <alias binding="same"><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
  <alias binding="same"><family>sans-serif</family><prefer><family>DejaVu Sans</family></prefer></alias>
  <match><edit name="family" mode="append_last"><string>DejaVu Sans</string></edit></match>
  <match><edit name="hintstyle"><const>hintslight</const></edit><edit name="rgba"><const>none</const></edit></match>
</fontconfig>
"""
BLANK_IMAGE = {
    "responseCode": 200,
    "responseHeaders": [{"name": "Content-Type", "value": "image/svg+xml"}],
    "body": base64.b64encode(b'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 720 300"/>').decode(),
}
MAX_TABS = 200

# The seconds for which the page would still ignore this button, as the second half of a double click.
DOUBLE_CLICK_REST = """button => {
  if (button.closest('.prompt')) return 0
  button.addEventListener('click', () => { button.clickedAt = performance.now() }, { once: true })
  return Math.max(0, (button.clickedAt ?? -Infinity) + 450 - performance.now()) / 1000
}"""


@contextmanager
def launch_chromium(extra_fonts: Iterable[Path] = ()) -> Iterator[Chromium]:
    """Chromium sees only DejaVu and the given font files, so that layouts do not depend on the installed fonts."""
    try:
        from playwright.sync_api import sync_playwright
    except ImportError:
        missing("The Python package playwright")
    # The shell has the same engine as the full browser, and needs half the CPU time.
    executable = require("chromium-headless-shell")
    if not all(font.exists() for font in DEJAVU):
        missing("fonts-dejavu-core")
    with tempfile.TemporaryDirectory(prefix="shardlab-fonts-") as folder, sync_playwright() as playwright:
        Path(folder, "fonts").mkdir()
        for font in (*DEJAVU, *extra_fonts):
            Path(folder, "fonts", font.name).symlink_to(font)
        settings = Path(folder, "fonts.conf")
        settings.write_text(FONT_SETTINGS.format(folder=folder))
        environment = {**os.environ, "FONTCONFIG_FILE": str(settings)}
        with playwright.chromium.launch(executable_path=executable, args=OPTIONS, env=environment) as chromium:
            yield chromium


def block_third_party_cookies(page: Page) -> None:
    devtools = page.context.new_cdp_session(page)
    devtools.send("Network.enable")
    devtools.send("Network.setCookieControls", {"enableThirdPartyCookieRestriction": True})


def blank_thumbnails(page: Page) -> None:
    """A server takes seconds to compute them. `page.route` would intercept every request and disable the cache."""
    from playwright.sync_api import Error

    def respond(request: dict) -> None:
        with suppress(Error):  # The page may have been left or closed.
            devtools.send("Fetch.fulfillRequest", {"requestId": request["requestId"], **BLANK_IMAGE})

    devtools = page.context.new_cdp_session(page)
    devtools.on("Fetch.requestPaused", respond)
    devtools.send("Fetch.enable", {"patterns": [{"urlPattern": "*/thumbnail.svg"}]})


class Browser:
    """The people of one test."""

    def __init__(self, chromium: Chromium):
        self.chromium = chromium
        self.people: list[Person] = []

    def person(
        self,
        address: str | None = None,
        name: str | None = None,
        width: int = 1280,
        height: int = 900,
        cards: bool = False,
        thumbnails: bool = False,
        **options: Any,
    ) -> Person:
        """Paths are relative to `address`. With a name, the person has joined. Options are those of `new_context`.

        Without `cards`, the person has chosen "Show all". Without `thumbnails`, the labs' pictures are blank.
        Motion is reduced by default, so a playback does not start by itself.
        A person without an address arrives from a learning platform, whose frame must work without third-party
        cookies. They are blocked in this person's first window, and the thumbnails are real.
        """
        options = {"viewport": {"width": width, "height": height}, "reduced_motion": "reduce", **options}
        context = self.chromium.new_context(base_url=address, **options)
        if not cards:
            context.add_init_script("try { localStorage.cards ??= 'all' } catch {}")
        context.set_default_timeout(1000 * TIMEOUT)
        person = Person(context, context.new_page())
        self.people.append(person)
        if not address:
            block_third_party_cookies(person.page)
        elif not thumbnails:
            blank_thumbnails(person.page)
        if name:
            response = context.request.post("/name", form={"name": name}, max_redirects=0)
            assert response.status == 303, f"{name} cannot join: {response.text()}"
        return person

    def save_screenshots(self, folder: Path, name: str) -> None:
        from playwright.sync_api import Error

        for number, person in enumerate(self.people, start=1):
            path = folder / f"{name}-{number}.png"
            try:
                person.page.screenshot(path=path, full_page=True, timeout=10_000)
                print(f"Screenshot: {path}")
            except Error as error:  # The page may be what is broken.
                print(f"No screenshot of person {number}: {error.message}")

    def close(self) -> None:
        while self.people:
            self.people.pop().context.close()


class Person:
    """A user of a page. Buttons and fields are found by their accessible names."""

    def __init__(self, context: BrowserContext, page: Page):
        self.context, self.page = context, page
        self.faults: list[str] = []
        page.on("pageerror", lambda error: self.faults.append(str(error)))
        page.on("console", lambda message: message.type == "error" and self.faults.append(message.text))
        page.on("dialog", lambda dialog: (self.faults.append(f"dialog: {dialog.message}"), dialog.dismiss()))

    def open(self, path: str) -> None:
        self.page.goto(path)

    def join(self, name: str) -> None:
        """Fills in the form, which leads to the catalogue."""
        self.open("/")
        self.page.get_by_label("Name", exact=True).fill(name)
        self.page.locator("form button").click()
        self.wait()

    def second_window(self) -> Person:
        return Person(self.context, self.context.new_page())

    def button(self, name: str) -> Locator:
        return self.page.get_by_role("button", name=name, exact=True)

    def field(self, name: str) -> Locator:
        return self.page.get_by_role("textbox", name=name, exact=True)

    def press(self, name: str) -> None:
        button = self.button(name)
        time.sleep(button.evaluate(DOUBLE_CLICK_REST))
        button.click()
        self.wait()

    def try_on_copy(self) -> None:
        self.page.locator("#menu > summary").click()
        self.press("Try on a copy")

    def type(self, command: str) -> None:
        """Runs a command in the shell."""
        self.field("Command").fill(command)
        self.press("Run")

    def wait(self) -> None:
        """Waits until the response is on the page."""
        self.page.wait_for_load_state()
        self.page.locator("body:not(.busy)").wait_for()

    @contextmanager
    def slow_network(self) -> Iterator[None]:
        """Holds back the page's forms until the end of the `with` block."""
        held = []

        def release() -> bool:
            while held:
                held.pop().fallback()
            return not self.page.locator("body.busy").count()

        self.page.route(
            "**/*", lambda route: held.append(route) if route.request.method == "POST" else route.fallback()
        )
        yield
        eventually(release, "the responses to the held forms")
        self.page.unroute("**/*")

    @property
    def card(self) -> Locator:
        return self.page.locator("#text [aria-current=step]")

    @property
    def status(self) -> str:
        return self.page.get_by_role("status").inner_text()

    @property
    def text(self) -> str:
        return self.page.locator("body").inner_text()

    @property
    def answers(self) -> list[str]:
        """The shell's entries, each with an input and its output."""
        return self.page.get_by_role("log").locator("ol > li").all_inner_texts()

    @property
    def clock(self) -> str:
        """The virtual time of the sandbox, unless a playback is running."""
        self.wait_for_scene()
        return self.page.locator("#clock").inner_text()

    def wait_for_scene(self) -> None:
        """While a playback loads, the previous scene stays. Editors load a script, and may hide the scene."""
        self.page.locator("#side:not(:has([data-state=loading], #editors:not([data-view])))").wait_for(state="attached")

    def wait_for_present(self) -> None:
        """Waits until no playback is loading or running."""
        self.page.locator("#sandbox:not([data-state=loading], [data-state=playing])").wait_for(state="attached")

    def sees(self, part: Locator) -> bool:
        """Whether a part of the page is fully visible and not covered."""
        return part.first.evaluate("""part => {
            const { left, right, top, bottom } = part.getBoundingClientRect()
            const isShownAt = y => part.contains(document.elementFromPoint((left + right) / 2, y))
            return left >= 0 && right <= innerWidth && isShownAt(top + 3) && isShownAt(bottom - 3)
        }""")

    def tab_to(self, target: Locator) -> None:
        """Moves the focus to the target with the Tab key."""
        target.wait_for(state="attached")
        focused = target.and_(self.page.locator(":focus"))
        for _ in range(MAX_TABS):
            if focused.count():
                return
            self.page.keyboard.press("Tab")
        raise AssertionError(f"The Tab key does not reach {target}.")

    def key(self, target: Locator, key: str) -> None:
        self.tab_to(target)
        self.page.keyboard.press(key)
        self.wait()
