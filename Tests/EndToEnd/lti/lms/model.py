"""What the models of Canvas and Moodle have in common. Their subclasses state the differences."""

import json
import re
import threading
import time
from typing import Self
from urllib.request import ProxyHandler, build_opener

from . import signing
from .courses import NUMBERS, Course, opaque_id
from .launches import Launches
from .listener import Fault, Listener, Request, Response
from .registration import Registration
from .services import Services
from .tool import Tool


class Model(Launches, Services, Registration):
    """Use it in a `with` statement.

    `issuer_host` serves the configuration for dynamic registration, `auth` login, keys and tokens, and `site`
    everything else.
    """

    name: str
    has_separate_hosts: bool

    def __init__(self, issuer: str | None = None):
        self.site = Listener(self.handle)
        self.listeners = [self.site]
        self.auth = self.issuer_host = self.site
        if self.has_separate_hosts:
            self.auth, self.issuer_host = Listener(self.handle), Listener(self.handle)
            self.listeners += [self.auth, self.issuer_host]
        self.issuer, self.client_id, self.deployments = issuer, str(10_000 + next(NUMBERS)), [opaque_id()]
        self.tool: Tool | None = None
        self.courses: dict[str, Course] = {}
        self.key = signing.Key(private=signing.shared_private_key())
        self.published_keys = [self.key]
        # Messages from the tool that violate the specification.
        self.violations: list[str] = []
        self.lock = threading.RLock()
        for part in (Launches, Services, Registration):
            part.__init__(self)

    def __enter__(self) -> Self:
        self.switch_on()
        self.issuer = self.issuer or self.issuer_host.address
        self.auth_url, self.token_url, self.jwks_url = (
            f"{self.auth.address}/{name}" for name in ("auth", "token", "jwks")
        )
        return self

    def __exit__(self, *_):
        self.switch_off()

    def install(self, url: str):
        """Enters the settings of a ShardLab server, whose address has no trailing slash."""
        self.tool = Tool.at(url)

    @property
    def options(self) -> list[str]:
        """The options for `shardlab lti add`."""
        services = ["--service-origin", self.site.address] if self.has_separate_hosts else []
        return [
            "--name",
            self.name,
            "--issuer",
            self.issuer,
            "--client-id",
            self.client_id,
            "--auth-url",
            self.auth_url,
            "--token-url",
            self.token_url,
            "--jwks-url",
            self.jwks_url,
            *services,
            *(word for deployment in self.deployments for word in ("--deployment", deployment)),
        ]

    def add_course(
        self, title: str = "Databases", deployment: str | None = None, copy_of: Course | None = None
    ) -> Course:
        course = copy_of.copied(title) if copy_of else Course(title, deployment or self.deployments[0])
        self.courses[course.id] = course
        return course

    def rotate_keys(self):
        """Signs with a key that the tool has not seen, and publishes it between the previous and a future one."""
        self.published_keys = [self.key, signing.Key(), signing.Key()]
        self.key = self.published_keys[1]

    # Faults.

    def switch_on(self):
        for listener in self.listeners:
            listener.start()

    def switch_off(self):
        for listener in self.listeners:
            listener.stop()

    def fail(self, pattern: str, response: Response | None = None, **options) -> Fault:
        """See Fault. Set the result's `times` to 0 to end the fault."""
        fault = Fault(pattern, response, **options)
        for listener in self.listeners:
            listener.faults.append(fault)
        return fault

    def hang(self, pattern: str, **options) -> Fault:
        return self.fail(pattern, release=threading.Event(), **options)

    def redirect(self, pattern: str, target: Listener, **options) -> Fault:
        return self.fail(pattern, Response(b"", 307, {"Location": target.address + "/redirected"}), **options)

    def flood(self, pattern: str, **options) -> Fault:
        return self.fail(pattern, Response(b"[" + b" " * (16 << 20) + b"]"), **options)

    def requests(self, pattern: str) -> list[Request]:
        return [request for each in self.listeners for request in each.requests if re.search(pattern, request.path)]

    # Requests.

    def handle(self, request: Request) -> Response:
        try:
            for route, handler in self.routes().items():
                if match := re.fullmatch(route, f"{request.method} {request.path}"):
                    self.admit(request)
                    with self.lock:
                        return handler(request, *match.groups())
            self.require(request.path == "/favicon.ico", f"there is no route {request.method} {request.path}", 404)
            return Response(b"", 204)
        except Response as response:
            return response
        except OSError:
            return self.error(503, "The tool's key set cannot be fetched")
        except (KeyError, TypeError, ValueError) as error:
            self.violations.append(f"{request.method} {request.path} is malformed: {error!r}")
            return self.error(400, "The request is malformed")

    def routes(self) -> dict:
        keys = {"GET /jwks": lambda request: Response({"keys": [key.jwk for key in self.published_keys]})}
        return keys | self.launch_routes() | self.service_routes() | self.registration_routes()

    def admit(self, request: Request):
        pass

    def require(self, holds: object, violation: str, status: int = 400):
        if not holds:
            self.violations.append(violation)
            raise self.error(status, violation)

    def verify(self, token: str, audience: str) -> dict:
        """The claims of a token from the tool. Like Open edX, this allows no clock skew."""
        with build_opener(ProxyHandler({})).open(self.tool.jwks_url, timeout=120) as response:
            claims = signing.verify(token, json.load(response)["keys"])
        self.require(claims["iss"] == self.client_id, "the token's issuer is not the client id")
        self.require(claims["aud"] in (audience, [audience]), f"the token's audience is not {audience}")
        self.require(all(isinstance(claims[name], int) for name in ("iat", "exp")), "iat and exp are not integers")
        self.require(claims["iat"] <= time.time() - self.clock_lag_seconds, "the token was issued in the future")
        self.require(claims["exp"] > time.time(), "the token has expired")
        return claims
