"""The test registry and the fixtures of each test."""

import re
import time
import traceback
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from abilities import Problem, expect
from browser import Browser, Person
from lms import Listener, OpenEdX
from lms.model import Model
from servers import ShardLab

LIMIT_SECONDS = 90


def expect_equal(found: object, expected: object, subject: str):
    expect(found == expected, f"{subject}: expected {expected!r}, found {found!r}.")


def eventually(read: Callable[[], object], expected: object, subject: str):
    deadline = time.monotonic() + LIMIT_SECONDS
    while (found := read()) != expected and time.monotonic() < deadline:
        time.sleep(0.1)
    expect_equal(found, expected, subject)


@dataclass
class World:
    """Whatever it starts is stopped at the end of the test."""
    # Shared with the other tests, each of which has its own platforms.
    server: ShardLab
    folder: Path
    browser: Browser | None
    screenshots: Path | None
    stack: ExitStack = field(default_factory=ExitStack)
    platforms: list[Model] = field(default_factory=list)

    @property
    def log(self) -> str:
        """The log of the test's own servers, or else of the shared server."""
        own = self.folder / "server.log"
        return (own if own.exists() else self.server.folder / "server.log").read_text()

    def start(self, resource):
        started = self.stack.enter_context(resource)
        if isinstance(resource, Model):
            self.platforms.append(resource)
        if isinstance(resource, Model | OpenEdX):
            self.stack.callback(self.unregister, resource)
        return started

    def unregister(self, platform: Model | OpenEdX):
        """Stops the shared server from calling a port that is free again."""
        if number := self.server.platform_number(platform.client_id):
            self.server.lti("remove", number, "--force")

    def own_server(self, **options) -> ShardLab:
        return self.start(ShardLab(self.server.program, self.folder, **options))

    def connect(self, platform, server: ShardLab | None = None):
        """Starts a platform, and registers it and a server with each other. Returns both."""
        server = server or self.server
        self.start(platform).install(server.url)
        server.lti("add", *platform.options)
        return platform, server

    def stranger(self) -> Listener:
        """An address that nobody has registered, and which must get no request."""
        listener = self.start(Listener())
        self.stack.callback(lambda: expect_equal([each.target for each in listener.requests], [], "Requests to a stranger"))
        return listener

    def person(self, **options) -> Person:
        return self.browser.person("http://127.0.0.1", **options)

    def screenshot(self, person: Person, name: str):
        if self.screenshots:
            person.page.wait_for_load_state("networkidle")
            person.page.screenshot(path=self.screenshots / f"{name}.png")


@dataclass
class Check:
    name: str
    prove: Callable[[World], None]
    needs_browser: bool = False
    is_slow: bool = False

    def run(self, world: World, pictures: Path) -> str | None:
        """Returns the failure message, or None if the test passes."""
        try:
            with world.stack:
                self.prove(world)
            expect(not any(platform.violations for platform in world.platforms), "A platform got a message that is not valid.")
            expect("eyJ" not in world.log and "access-" not in world.log, "The log contains a token.")
            return None
        except Exception as error:  # The other tests continue.
            frames = [frame for frame in traceback.extract_tb(error.__traceback__) if "/Tests/LTI/" in frame.filename]
            lines = (str(error) if isinstance(error, Problem) else f"{type(error).__name__}: {error}").strip().splitlines()[:12]
            lines += ["At " + ", ".join(f"{Path(frame.filename).name}:{frame.lineno}" for frame in frames[1:])]
            lines += [f"{platform.name}: {violation}" for platform in world.platforms for violation in platform.violations[:5]]
            lines += [f"Log: {line}" for line in world.log.splitlines() if "refused:" not in line][-2:]
            return "\n    ".join(lines + (world.browser.keep_pictures(pictures, re.sub(r"\W+", "-", self.name)[:60]) if world.browser else []))
        finally:
            if world.browser:
                world.browser.end_people()


ALL: list[Check] = []


def check(name: str, *kinds: type[Model], **options):
    """Registers a test. Given platform kinds, registers one test per kind and passes it as `kind`."""
    def register(prove):
        topic = prove.__module__.replace("_", " ")
        variants = [(f" ({kind.name})", partial(prove, kind=kind)) for kind in kinds] or [("", prove)]
        ALL.extend(Check(f"{topic}: {name}{suffix}", variant, **options) for suffix, variant in variants)
        return prove
    return register
