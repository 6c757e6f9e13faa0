"""What a platform stores."""

import itertools
import uuid
from dataclasses import dataclass, field, replace
from datetime import datetime

from .names import DUE_VARIABLE, HISTORY_VARIABLE, LEARNER

NUMBERS = itertools.count(1)


def opaque_id() -> str:
    return str(uuid.uuid4())


@dataclass(eq=False)
class User:
    name: str | None
    email: str | None = None
    id: str = field(default_factory=opaque_id)
    id_number: str | None = None


@dataclass
class Result:
    # Scaled to the line item's maximum.
    score: float | None = None
    timestamp: datetime | None = None
    attempts: int = 0
    is_manual: bool = False
    is_excused: bool = False
    # The share of the maximum that Canvas deducts for a late submission.
    penalty: float = 0
    comments: list[str] = field(default_factory=list)


@dataclass(eq=False)
class LineItem:
    """A column of the gradebook."""
    label: str
    maximum: float
    resource_id: str | None = None
    tag: str | None = None
    link_id: str | None = None
    is_published: bool = True
    is_locked: bool = False
    multiplier: float = 1
    late_penalty: float = 0
    allowed_attempts: int | None = None
    id: int = field(default_factory=lambda: next(NUMBERS))
    results: dict[str, Result] = field(default_factory=dict)
    due: str | None = None
    # By user id.
    own_dues: dict[str, str | None] = field(default_factory=dict)
    # The scores that were accepted, in order and as they were sent.
    scores: list[dict] = field(default_factory=list)

    def grade(self, user: User) -> float | None:
        result = self.results.get(user.id, Result())
        return result.score and max(result.score - result.penalty * self.maximum, 0)

    def excuse(self, user: User):
        result = self.results[user.id]
        result.score, result.is_excused = None, True

    def set_multiplier(self, multiplier: float):
        """Moodle regrades everything but overrides."""
        for result in self.results.values():
            if result.score and not result.is_manual:
                result.score *= multiplier / self.multiplier
        self.multiplier = multiplier

    def grade_manually(self, user: User, score: float):
        result = self.results.setdefault(user.id, Result())
        result.score, result.is_manual = score, True


@dataclass(eq=False)
class Link:
    course: "Course"
    title: str
    custom: dict
    url: str | None = None
    line_item: LineItem | None = None
    id: str = field(default_factory=opaque_id)

    def custom_for(self, user: User) -> dict:
        """A variable without a value is sent as it is."""
        due = self.line_item and self.line_item.own_dues.get(user.id, self.line_item.due)
        variables = {DUE_VARIABLE: due, HISTORY_VARIABLE: ",".join(self.course.history)}
        return {name: variables.get(value) or value for name, value in self.custom.items()}


@dataclass(eq=False)
class Course:
    title: str
    deployment: str
    id: str = field(default_factory=opaque_id)
    roles: dict[User, list[str]] = field(default_factory=dict)
    # Overrides `roles` in launches. The roster always lists `roles`.
    launch_roles: dict[User, list[str]] = field(default_factory=dict)
    links: list[Link] = field(default_factory=list)
    line_items: list[LineItem] = field(default_factory=list)
    # The ids of the courses that it was copied from, newest first.
    history: list[str] = field(default_factory=list)

    def enrol(self, user: User | str | None, roles: list[str] = LEARNER, email: str | None = None) -> User:
        user = user if isinstance(user, User) else User(user, email)
        self.roles[user] = roles
        return user

    def add_link(self, lab: str, points: float | None = 100) -> Link:
        """Adds a link as deep linking does. Without points it has no line item."""
        column = {"lineItem": {"scoreMaximum": points, "resourceId": lab}} if points else {}
        return self.add_item({"title": lab, "custom": {"lab": lab, "due": DUE_VARIABLE}, **column})

    def add_item(self, item: dict) -> Link:
        link = Link(self, item.get("title", "Untitled"), item.get("custom", {}), item.get("url"))
        if column := item.get("lineItem"):
            link.line_item = self.add_line_item({"label": link.title, **column, "resourceLinkId": link.id})
        self.links.append(link)
        return link

    def add_line_item(self, fields: dict) -> LineItem:
        optional = (fields.get(name) for name in ("resourceId", "tag", "resourceLinkId"))
        self.line_items.append(LineItem(fields["label"], fields["scoreMaximum"], *optional))
        return self.line_items[-1]

    def copied(self, title: str) -> "Course":
        """The copy has new ids, no people and no grades, but its links have the old addresses and custom values."""
        copy = Course(title, self.deployment, history=[self.id, *self.history])
        for link in self.links:
            new = replace(link, course=copy, id=opaque_id())
            if link.line_item:
                new.line_item = replace(link.line_item, id=next(NUMBERS), link_id=new.id, results={}, scores=[])
                copy.line_items.append(new.line_item)
            copy.links.append(new)
        return copy
