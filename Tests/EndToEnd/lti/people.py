"""Learners and instructors who arrive from a platform, without Chromium."""

import json
import re

from support.waiting import eventually

from .lms import Client, names
from .lms.client import Page
from .lms.courses import Course, Link, User
from .lms.model import Model
from .servers import LAB, ShardLab
from .world import World


def assert_refused(world: World, page: Page, reason: str):
    """The page must give the reason, and so must the log for the same request."""
    assert page.status in (400, 401, 403), (
        f"Expected a refusal for {reason!r}, found {page.status} at {page.url}: {page.text[:300]}"
    )
    assert reason in page.text, f"The page does not mention {reason!r}: {page.text[:300]}"
    request = page.headers["X-Request-ID"]
    eventually(
        lambda: any(request in line and reason in line for line in world.log.splitlines()), f"{reason!r} in the log"
    )


class Visitor(Client):
    """A user who has clicked a link on the platform."""

    def __init__(self, platform: Model, link: Link, user: User, **options):
        super().__init__()
        self.user, self.page = user, self.open(platform.launch(link, user, **options).url)
        assert self.page.status == 200, f"The launch ends with {self.page.status}: {self.page.text[:300]}"
        self.site = platform.tool.launch_url.removesuffix("/lti/launch")

    def get(self, path: str) -> Page:
        return self.open(self.site + path)

    def post(self, path: str, **fields):
        page = self.send(self.site + path, fields)
        assert page.status in (200, 303), f"POST {path} with {fields} returned {page.status}: {page.text[:300]}"

    def solve_steps(self, count: int = 1):
        # The page names the class if the user has the lab in several.
        path = f"/labs/{LAB}" + "".join(re.findall(r"\?class=\d+", self.page.url))
        for _ in range(count):
            for fields in ({"do": "line", "line": "db.items.insertOne({})"}, {"do": "check"}, {"do": "next"}):
                version = re.search(r'data-version="(\d+)"', self.get(path).source)[1]
                self.post(path, n=version, **fields)


class Instructor(Visitor):
    def __init__(self, platform: Model, course: Course, user: User | None = None):
        """Launches a link without a lab, which leads to the dashboard."""
        super().__init__(platform, Link(course, "ShardLab", {}), user or course.enrol("Instructor", names.INSTRUCTOR))
        found = re.search(r"/classes/\d+", self.page.url)
        assert found, f"An instructor arrives at {self.page.url}."
        self.path = found[0]

    @property
    def queue(self) -> dict:
        return json.loads(self.get(f"{self.path}/platform.json").source)

    @property
    def people(self) -> str:
        return self.get(f"{self.path}/people").text

    def press(self, action: str):
        self.post(f"{self.path}/platform", do=action)

    def wait_until_idle(self):
        eventually(lambda: self.queue["isIdle"], "the queue to be idle", interval=0.25)

    def wait_for_text(self, text: str):
        eventually(lambda: text in self.get(f"{self.path}/platform").text, repr(text), interval=0.25)


class Class:
    """A course with a link to the test lab, which is worth 100 points there, and an instructor who has launched."""

    def __init__(self, world: World, platform: Model, server: ShardLab | None = None):
        self.platform, self.server = world.connect(platform, server)
        self.course = platform.add_course()
        self.link = self.course.add_link(LAB)
        self.column = self.link.line_item
        self.instructor = Instructor(platform, self.course)

    def learner(self, name: str | None = "Learner 01") -> Visitor:
        return Visitor(self.platform, self.link, self.course.enrol(name))

    def wait_for_grade(self, learner: Visitor, grade: float):
        eventually(lambda: self.column.grade(learner.user) == grade, f"the grade {grade} of {learner.user.name}")

    def send_again_until(self, learner: Visitor, grade: float):
        """Presses Send again repeatedly, because the failure may not have been recorded yet."""

        def has_arrived() -> bool:
            self.instructor.press("send")
            return self.column.grade(learner.user) == grade

        eventually(has_arrived, f"the grade {grade}", interval=0.5)

    def assert_rising_scores(self):
        for user in self.column.results:
            sent = [score["scoreGiven"] for score in self.column.scores if score["userId"] == user]
            assert sent == sorted(sent), f"An older score has replaced a newer one: {sent}"
