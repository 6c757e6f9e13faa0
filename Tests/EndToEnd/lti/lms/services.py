"""Access tokens, line items, scores, results and the roster."""

import secrets
from datetime import datetime
from urllib.parse import urlencode

from . import names
from .courses import Course, LineItem, Result
from .launches import merged
from .listener import Request, Response

ACTIVITY = {"Initialized", "Started", "InProgress", "Submitted", "Completed"}
GRADING = {"FullyGraded", "Pending", "PendingManual", "Failed", "NotReady"}


class Services:
    # Part of every service address.
    service_query: dict[str, str] = {}
    members_per_page: int
    line_items_per_page: int
    # Whether a token is refused, and not just narrowed, if one of the requested scopes is withheld.
    refuses_partial_scopes: bool

    def __init__(self):
        self.tokens: dict[str, set[str]] = {}
        self.assertion_ids: set[str] = set()
        # How far the platform's clock is behind the tool's.
        self.clock_lag_seconds = 2
        # Where a list's next-page link points, if not to the site.
        self.next_page_origin: str | None = None

    def expire_tokens(self):
        self.tokens.clear()

    def service_url(self, course: Course, path: str) -> str:
        return f"{self.site.address}/courses/{course.id}/{path}?{urlencode(self.service_query)}".rstrip("?")

    def service_routes(self) -> dict:
        course, item = "/courses/([^/]+)", "/courses/([^/]+)/line_items/([0-9]+)"
        return {
            "POST /token": self.issue_token,
            f"GET {course}/members": self.list_members,
            f"GET {course}/line_items": self.list_line_items,
            f"POST {course}/line_items": self.create_line_item,
            f"GET {item}": self.show_line_item,
            f"POST {item}/scores": self.receive_score,
            f"GET {item}/results": self.list_results,
        }

    def issue_token(self, request: Request) -> Response:
        fields = request.fields
        self.require(
            request.headers.get_content_type() == "application/x-www-form-urlencoded", "a token request must be a form"
        )
        self.require(fields["grant_type"] == "client_credentials", "wrong grant_type")
        self.require(
            fields["client_assertion_type"] == "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
            "wrong assertion type",
        )
        claims = self.verify(fields["client_assertion"], self.token_url)
        self.require(claims["sub"] == self.client_id, "the assertion's subject is not the client id")
        self.require(claims["jti"] not in self.assertion_ids, "the assertion was used before")
        self.assertion_ids.add(claims["jti"])
        asked = set(fields["scope"].split())
        granted = asked & self.tool.scopes
        if not granted or (self.refuses_partial_scopes and granted != asked):
            return Response({"error": "invalid_scope", "error_description": "A requested scope is not allowed"}, 400)
        token = "access-" + secrets.token_hex(16)
        self.tokens[token] = granted
        return Response(
            {"access_token": token, "token_type": "Bearer", "expires_in": 3600, "scope": " ".join(sorted(granted))}
        )

    def authorized(self, request: Request, course_id: str, *scopes: str) -> Course:
        """The course, if the request's token has one of the scopes."""
        granted = self.tokens.get(request.headers.get("Authorization", "").removeprefix("Bearer "), set())
        if not granted & self.tool.scopes & set(scopes):
            raise self.error(401, "The access token is not valid, or lacks a scope")
        self.require(
            self.service_query.items() <= request.query.items(), f"{request.path} lacks the query of its address"
        )
        return self.courses[course_id]

    def line_item(self, course: Course, number: str) -> LineItem:
        for item in course.line_items:
            if item.id == int(number):
                return item
        raise self.error(404, "The specified resource does not exist")

    def paged(self, request: Request, entries: list, size: int, kind: str, wrap=lambda page: page) -> Response:
        self.require(kind in request.headers.get("Accept", ""), f"{request.path} needs Accept: {kind}", 406)
        start, size = int(request.query.get("from", 0)), min(size, int(request.query.get("limit", size)))

        def link(origin: str, first: int, relation: str) -> str:
            return f'<{origin}{request.path}?{urlencode(request.query | {"from": first})}>; rel="{relation}"'

        links = [link(self.site.address, start, "current"), link(self.site.address, 0, "first")]
        if start + size < len(entries):
            links.insert(1, link(self.next_page_origin or self.site.address, start + size, "next"))
        return Response(wrap(entries[start : start + size]), headers={"Content-Type": kind, "Link": ",".join(links)})

    def list_members(self, request: Request, course_id: str) -> Response:
        course = self.authorized(request, course_id, names.ROSTER_SCOPE)
        members = [
            {"status": "Active", "user_id": user.id, "roles": self.roster_roles(roles), **self.personal(user)}
            | {"lis_person_sourcedid": user.id_number or ""}
            for user, roles in course.roles.items()
        ]
        head = {"id": self.service_url(course, "members"), "context": {"id": course.id, "title": course.title}}
        return self.paged(
            request, members, self.members_per_page, names.ROSTER_TYPE, lambda page: head | {"members": page}
        )

    def roster_roles(self, roles: list[str]) -> list[str]:
        return roles

    def describe(self, course: Course, item: LineItem) -> dict:
        return merged(
            {
                "id": self.service_url(course, f"line_items/{item.id}"),
                "label": item.label,
                "scoreMaximum": item.maximum,
            },
            {"resourceId": item.resource_id, "tag": item.tag, "resourceLinkId": item.link_id, "endDateTime": item.due},
        )

    def list_line_items(self, request: Request, course_id: str) -> Response:
        course = self.authorized(request, course_id, names.LINE_ITEM_SCOPE, names.READ_LINE_ITEM_SCOPE)
        items = [self.describe(course, item) for item in course.line_items]
        for parameter, name in {
            "resource_id": "resourceId",
            "tag": "tag",
            "resource_link_id": "resourceLinkId",
        }.items():
            items = [
                item for item in items if parameter not in request.query or item.get(name) == request.query[parameter]
            ]
        return self.paged(request, items, self.line_items_per_page, names.LINE_ITEMS_TYPE)

    def show_line_item(self, request: Request, course_id: str, number: str) -> Response:
        course = self.authorized(request, course_id, names.LINE_ITEM_SCOPE, names.READ_LINE_ITEM_SCOPE)
        return Response(
            self.describe(course, self.line_item(course, number)), headers={"Content-Type": names.LINE_ITEM_TYPE}
        )

    def create_line_item(self, request: Request, course_id: str) -> Response:
        course, fields = self.authorized(request, course_id, names.LINE_ITEM_SCOPE), request.json
        self.require(request.headers["Content-Type"] == names.LINE_ITEM_TYPE, "wrong content type for a line item", 415)
        if "resourceLinkId" in fields and not any(
            link.id == fields["resourceLinkId"] and link.line_item for link in course.links
        ):
            return self.error(404, "The specified resource link ID is not associated with an assignment")
        return Response(
            self.describe(course, course.add_line_item(fields)), 201, {"Content-Type": names.LINE_ITEM_TYPE}
        )

    def list_results(self, request: Request, course_id: str, number: str) -> Response:
        course = self.authorized(request, course_id, names.RESULT_SCOPE)
        item = self.line_item(course, number)
        results = [
            merged({"userId": user, "resultMaximum": item.maximum}, {"resultScore": result.score})
            for user, result in item.results.items()
            if request.query.get("user_id", user) == user
        ]
        return self.paged(request, results, self.line_items_per_page, names.RESULTS_TYPE)

    def receive_score(self, request: Request, course_id: str, number: str) -> Response:
        course, score = self.authorized(request, course_id, names.SCORE_SCOPE), request.json
        item, timestamp = self.line_item(course, number), datetime.fromisoformat(score["timestamp"])
        self.require(request.headers["Content-Type"] == names.SCORE_TYPE, "wrong content type for a score", 415)
        self.require(
            timestamp.tzinfo and "." in score["timestamp"], "a timestamp needs a time zone and fractions of a second"
        )
        self.require(score["activityProgress"] in ACTIVITY and score["gradingProgress"] in GRADING, "unknown progress")
        self.require(
            "scoreGiven" not in score or score["scoreMaximum"] > 0 <= score["scoreGiven"], "a score is out of range"
        )
        if not any(user.id == score["userId"] and names.LEARNER[0] in roles for user, roles in course.roles.items()):
            return self.not_a_student()
        result = item.results.get(score["userId"], Result())
        is_graded = score["gradingProgress"] == "FullyGraded" and "scoreGiven" in score
        response = self.record(
            score,
            item,
            result,
            timestamp,
            score["scoreGiven"] / score["scoreMaximum"] * item.maximum if is_graded else None,
        )
        result.timestamp, item.results[score["userId"]] = timestamp, result
        item.scores.append(score)
        return response
