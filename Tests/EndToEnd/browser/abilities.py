"""What is tested: each function proves that a learner can do something."""

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from browser import Browser, Person
from serving import Server, Site


class Problem(Exception):
    """Why a learner cannot do it."""


def expect(holds: object, problem: str):
    if not holds:
        raise Problem(problem)


class World:
    """What a test has: servers, people with their browsers, and a folder."""

    def __init__(self, browser: Browser, program: Path, folder: Path):
        self.browser, self.program, self.folder = browser, program, folder

    def site(self, *options: str) -> Site:
        return Site(self.program, self.folder / "data", *options)

    def person(self, site: Server, name: str | None = None, **options) -> Person:
        """Somebody with a browser of their own; with a name, they have given it already."""
        person = self.browser.person(site.address, **options)
        if name:
            person.join(name)
        return person


@dataclass
class Ability:
    # Completes the sentence "A learner can ...".
    sentence: str
    prove: Callable[[World], None]

    def run(self, browser: Browser, program: Path, folder: Path, pictures: Path) -> str | None:
        """Returns what is wrong."""
        folder.mkdir()
        try:
            self.prove(World(browser, program, folder))
            return None
        except Exception as error:  # Whatever goes wrong is a finding, and the other tests go on.
            kept = browser.keep_pictures(pictures, self.sentence.replace(" ", "-")[:60])
            text = str(error) if isinstance(error, Problem) else f"{type(error).__name__}: {error}"
            return "\n    ".join([*text.strip().splitlines()[:12], *kept])
        finally:
            browser.end_people()


ALL: list[Ability] = []


def ability(sentence: str):
    """Registers a test."""
    return lambda prove: ALL.append(Ability(sentence, prove)) or prove
