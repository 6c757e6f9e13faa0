"""A model of Moodle, from its source code."""

from datetime import datetime

from .courses import LineItem, Result
from .listener import Response
from .model import Model
from .names import LIS


class Moodle(Model):
    name = "Moodle"
    has_separate_hosts = False
    login_method = "get"
    accepts_multiple = True
    service_query = {"type_id": "7"}
    members_per_page = line_items_per_page = 100_000
    refuses_partial_scopes = False
    placements = ["ContentArea"]

    def error(self, status: int, message: str) -> Response:
        return Response({"status": status, "reason": message}, status)

    def shares_names(self, tool: dict) -> bool:
        return "name" in tool["claims"]

    def roster_roles(self, roles: list[str]) -> list[str]:
        """The roster has short names, such as `Learner`."""
        return [role.removeprefix(LIS + "membership#") for role in roles]

    def not_a_student(self) -> Response:
        return self.error(400, "Incorrect score received")

    def record(self, score: dict, item: LineItem, result: Result, timestamp: datetime, value: float | None) -> Response:
        if result.timestamp and int(timestamp.timestamp()) <= int(result.timestamp.timestamp()):
            raise self.error(409, "Refusing score with an earlier timestamp")
        if item.is_locked:
            raise self.error(500, "Internal Server Error")
        if not result.is_manual:
            result.score = value and value * item.multiplier
        return Response()
