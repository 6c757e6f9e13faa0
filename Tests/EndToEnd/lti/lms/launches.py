"""The platform's side of login, launch and deep linking."""

import time
from collections.abc import Callable
from dataclasses import dataclass, field
from html import escape
from urllib.parse import urlencode

from .courses import Course, Link, User, opaque_id
from .listener import Request, Response
from .names import CORE, DEEP, GRADE_SCOPES, GRADES, ROSTER, ROSTER_SCOPE

# These must come back unchanged, so they contain characters that incorrect encoding would change.
HINT_SUFFIX = ' +&=%2F"<é>'


def form_page(action: str, fields: dict[str, str], method: str = "post") -> Response:
    inputs = "".join(f'<input type="hidden" name="{name}" value="{escape(value)}">' for name, value in fields.items())
    return Response(
        f'<form method="{method}" action="{escape(action)}">{inputs}</form><script>document.forms[0].submit()</script>'
    )


def framed(address: str) -> Response:
    return Response(f"""<title>Course</title><body style="margin: 0">
        <iframe name="tool" src="{escape(address)}" width="800" height="500" style="border: 0; display: block"></iframe>
        <script>addEventListener('message', ({{ data }}) => {{ document.title = data.subject }})</script>""")


@dataclass
class Launch:
    """Opening `url` starts it, and `frame_url` starts it in a frame. Without a link it is a deep linking request."""

    course: Course
    user: User
    link: Link | None
    url: str
    # Overrides for the token's claims; None removes one.
    claims: dict = field(default_factory=dict)
    # Overrides for the deep linking settings.
    settings: dict = field(default_factory=dict)
    # Overrides for the login request's parameters.
    login: dict = field(default_factory=dict)
    sign: Callable[[dict], str] | None = None
    # What was sent to the tool, and the claims of its deep linking response.
    sent: dict | None = None
    response: dict | None = None

    @property
    def frame_url(self) -> str:
        return self.url + "/frame"


def merged(fields: dict, changes: dict) -> dict:
    return {name: value for name, value in (fields | changes).items() if value is not None}


class Launches:
    login_method: str
    accepts_multiple: bool

    def __init__(self):
        self.launches: dict[str, Launch] = {}
        self.nonces: set[str] = set()

    def launch(self, place: Link | Course, user: User, **options) -> Launch:
        """A launch of a link, or deep linking in a course."""
        course, link = (place.course, place) if isinstance(place, Link) else (place, None)
        name = opaque_id()
        self.launches[name] = Launch(course, user, link, f"{self.site.address}/launches/{name}", **options)
        return self.launches[name]

    def launch_routes(self) -> dict:
        return {
            "GET /launches/([^/]+)": self.start_login,
            "GET /launches/([^/]+)/frame": lambda request, name: framed(self.launches[name].url),
            "(?:GET|POST) /auth": self.authorize,
            "POST /launches/([^/]+)/items": self.receive_items,
        }

    def target(self, launch: Launch) -> str:
        return (launch.link.url or self.tool.launch_url) if launch.link else self.tool.deep_linking_url

    def start_login(self, request: Request, name: str) -> Response:
        launch = self.launches[name]
        fields = merged(
            {
                "iss": self.issuer,
                "client_id": self.client_id,
                "lti_deployment_id": launch.course.deployment,
                "target_link_uri": self.target(launch),
                "login_hint": launch.user.id + HINT_SUFFIX,
                "lti_message_hint": name + HINT_SUFFIX,
            },
            launch.login,
        )
        if self.login_method == "post":
            return form_page(self.tool.login_url, fields)
        return Response(b"", 302, {"Location": f"{self.tool.login_url}?{urlencode(fields)}"})

    def authorize(self, request: Request) -> Response:
        fields = request.fields
        name = fields["lti_message_hint"].removesuffix(HINT_SUFFIX)
        launch = self.launches[name]
        expected = {
            "scope": "openid",
            "response_type": "id_token",
            "response_mode": "form_post",
            "prompt": "none",
            "client_id": self.client_id,
            "login_hint": launch.user.id + HINT_SUFFIX,
            "lti_message_hint": name + HINT_SUFFIX,
        }
        for key, value in expected.items():
            self.require(fields.get(key) == value, f"{key} is {fields.get(key)!r}, not {value!r}")
        self.require(fields["redirect_uri"] in self.tool.redirect_urls, f"{fields['redirect_uri']} is not registered")
        claims = merged(self.claims(launch) | {"nonce": fields["nonce"]}, launch.claims)
        launch.sent = {"id_token": (launch.sign or self.key.sign)(claims), "state": fields["state"]}
        return form_page(fields["redirect_uri"], launch.sent)

    def personal(self, user: User) -> dict:
        return {} if self.tool.is_anonymous else merged({}, {"name": user.name, "email": user.email})

    def claims(self, launch: Launch) -> dict:
        course, link, now = launch.course, launch.link, int(time.time())
        claims = {
            "iss": self.issuer,
            "aud": self.client_id,
            "azp": self.client_id,
            "sub": launch.user.id,
            "iat": now,
            "exp": now + 3600,
            **self.personal(launch.user),
            CORE + "lis": {"person_sourcedid": launch.user.id_number or ""},
            CORE + "version": "1.3.0",
            CORE + "deployment_id": course.deployment,
            CORE + "target_link_uri": self.target(launch),
            CORE + "roles": course.launch_roles.get(launch.user) or course.roles.get(launch.user, []),
            CORE + "context": {"id": course.id, "title": course.title},
            CORE + "tool_platform": {"guid": self.site.address, "product_family_code": self.name.lower()},
        }
        if scopes := self.tool.scopes & GRADE_SCOPES:
            column = (
                {"lineitem": self.service_url(course, f"line_items/{link.line_item.id}")}
                if link and link.line_item
                else {}
            )
            claims[GRADES] = {"scope": sorted(scopes), "lineitems": self.service_url(course, "line_items"), **column}
        if ROSTER_SCOPE in self.tool.scopes:
            claims[ROSTER] = {
                "context_memberships_url": self.service_url(course, "members"),
                "service_versions": ["2.0"],
            }
        if not link:
            return claims | {
                CORE + "message_type": "LtiDeepLinkingRequest",
                DEEP + "deep_linking_settings": self.settings(launch),
            }
        return claims | {
            CORE + "message_type": "LtiResourceLinkRequest",
            CORE + "resource_link": {"id": link.id, "title": link.title},
            CORE + "custom": link.custom_for(launch.user),
        }

    def settings(self, launch: Launch) -> dict:
        return merged(
            {
                "deep_link_return_url": f"{launch.url}/items?session=1&placement=assignment",
                "accept_types": ["ltiResourceLink"],
                "accept_presentation_document_targets": ["iframe", "window"],
                "accept_multiple": self.accepts_multiple,
                "data": launch.course.id + HINT_SUFFIX,
            },
            launch.settings,
        )

    def receive_items(self, request: Request, name: str) -> Response:
        launch = self.launches[name]
        claims, settings = self.verify(request.fields["JWT"], self.issuer), self.settings(launch)
        expected = {
            CORE + "message_type": "LtiDeepLinkingResponse",
            CORE + "version": "1.3.0",
            CORE + "deployment_id": launch.course.deployment,
            DEEP + "data": settings.get("data"),
        }
        for key, value in expected.items():
            self.require(claims.get(key) == value, f"{key} is {claims.get(key)!r}, not {value!r}")
        self.require(request.query == {"session": "1", "placement": "assignment"}, "the return address was changed")
        self.require(claims["nonce"] not in self.nonces, "the nonce was used before")
        self.nonces.add(claims["nonce"])
        items = claims[DEEP + "content_items"]
        self.require(len(items) <= 1 or settings.get("accept_multiple") is True, "only one item was requested")
        for item in items:
            self.require(item["type"] in settings["accept_types"], f"{item['type']} was not requested")
            self.require(
                all(isinstance(value, str) for value in item.get("custom", {}).values()),
                "custom values must be strings",
            )
            self.require(item.get("lineItem", {"scoreMaximum": 1})["scoreMaximum"] > 0, "scoreMaximum must be positive")
            launch.course.add_item(item)
        launch.response = claims
        return Response(f"<h1>Links added: {len(items)}</h1>")
