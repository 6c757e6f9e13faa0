"""A model of Canvas, from its documentation and its source code."""

from datetime import UTC, datetime, timedelta
from http import HTTPStatus

from .courses import LineItem, Result
from .listener import Fault, Request, Response
from .model import Model

EXTENSION = "https://canvas.instructure.com/lti/"


class Canvas(Model):
    """All hosted sites have the same issuer: `Canvas(issuer=first.issuer)` creates a second site."""

    name = "Canvas"
    has_separate_hosts = True
    login_method = "post"
    # An assignment accepts only one item. A module accepts several.
    accepts_multiple = False
    members_per_page, line_items_per_page = 50, 10
    refuses_partial_scopes = True
    placements = ["assignment_selection", "link_selection", "editor_button", "ContentArea", "RichTextEditor"]

    def error(self, status: int, message: str) -> Response:
        return Response({"errors": {"type": HTTPStatus(status).name.lower(), "message": message}}, status)

    def admit(self, request: Request):
        self.require(request.headers["User-Agent"], "the request has no User-Agent", 403)

    def throttle(self, pattern: str, status: int = 403, times: int = 1) -> Fault:
        headers = {"Content-Type": "text/plain", "X-Rate-Limit-Remaining": "0.0"}
        return self.fail(
            pattern,
            Response(f"{status} {HTTPStatus(status).phrase} (Rate Limit Exceeded)", status, headers),
            times=times,
        )

    def refuse_registration(self, message: str) -> Fault:
        return self.fail("/registrations", Response({"errors": [{"message": message}]}, 422), times=1)

    def shares_names(self, tool: dict) -> bool:
        return tool.get(EXTENSION + "privacy_level", "anonymous") in ("public", "name_only")

    def not_a_student(self) -> Response:
        return self.error(422, "User not found in course or is not a student")

    def record(self, score: dict, item: LineItem, result: Result, timestamp: datetime, value: float | None) -> Response:
        options = score.get(EXTENSION + "submission", {})
        submitted = score.get("submission", {}).get("submittedAt") or options.get("submitted_at")
        if result.timestamp and timestamp < result.timestamp:
            raise self.error(
                400, f"Provided timestamp of {timestamp} before last updated timestamp of {result.timestamp}"
            )
        if submitted and datetime.fromisoformat(submitted) > datetime.now(UTC) + timedelta(minutes=1):
            raise self.error(400, f"Provided submitted_at timestamp of {submitted} in the future")
        if not item.is_published:
            raise self.error(422, "This assignment is still unpublished")
        if options.get("new_submission", True) and score["activityProgress"] != "Initialized":
            if item.allowed_attempts is not None and result.attempts >= item.allowed_attempts:
                raise self.error(422, "The maximum number of allowed attempts has been reached for this submission")
            result.attempts += 1
            # Only a new submission sets the time by which lateness is judged.
            time = datetime.fromisoformat(submitted) if submitted else datetime.now(UTC)
            due = item.own_dues.get(score["userId"], item.due)
            result.penalty = item.late_penalty if due and time > datetime.fromisoformat(due) else 0
        if "comment" in score:
            result.comments.append(score["comment"])
        if value is None:
            result.score, result.is_manual = None, False
        # Despite its name, this option keeps any score, even one that the tool has sent.
        elif result.score is None or not options.get("prioritize_non_tool_grade"):
            result.score, result.is_manual, result.is_excused = value, False, False
        return Response({"resultUrl": f"{self.site.address}/results/{item.id}"})
