"""People who use a deployment over HTTP, with a connection that stays open, as in a browser."""

import contextlib
import http.client
import re
from collections.abc import Iterator
from typing import Any, Self

from support.learners import PLACES, Learner
from support.visitor import NoResponse, Response
from support.waiting import TIMEOUT, eventually

from .deployment import Deployment


class Person(Learner):
    """Sends requests to `port`, which is the proxy's port by default."""

    def __init__(self, deployment: Deployment, name: str, place: str = "lab"):
        super().__init__(name, place)
        self.deployment, self.port = deployment, deployment.port
        self.headers["Host"] = f"127.0.0.1:{deployment.port}"
        self.open_connection: http.client.HTTPConnection | None = None

    def join(self, path: str = "/name") -> Self:
        self.post(path, {"name": self.name})
        if self.place == "copy":
            self.press("copy")
        return self

    def second_window(self, port: int) -> "Person":
        window = Person(self.deployment, self.name, self.place)
        window.cookies, window.inputs, window.port, window.path = self.cookies, self.inputs, port, self.path
        return window

    @contextlib.contextmanager
    def connection(self) -> Iterator[http.client.HTTPConnection]:
        if not self.open_connection or self.open_connection.port != self.port:
            self.open_connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=TIMEOUT)
        try:
            yield self.open_connection
        except BaseException:
            # The next request reconnects.
            self.open_connection.close()
            raise

    def request(self, method: str, path: str, *arguments: Any, **options: Any) -> Response:
        response = super().request(method, self.deployment.prefix + path, *arguments, **options)
        self.deployment.secrets.update(value for value in self.cookies.values() if len(value) > 15)
        return response


class PersistentPerson(Person):
    """Repeats a request that is not answered or gets 502 or 503, as the page tells people to."""

    def request(
        self, method: str, path: str, body: str | None = None, headers: dict | None = None, status: int | None = None
    ) -> Response:
        def attempt() -> Response | None:
            with contextlib.suppress(NoResponse):
                response = Person.request(self, method, path, body, headers)
                if response.status not in (502, 503):
                    return response
            return None

        response = eventually(attempt, f"a response to {method} {path}")
        assert status in (None, response.status), f"{method} {path} got {response.status}: {response.message}"
        return response


def administrator(deployment: Deployment, link: str | None = None) -> Person:
    # The link has the prefix, which a person adds to every path.
    path = re.search(r"/me/\S+", link or deployment.nodes[0].instructor_link)[0]
    return Person(deployment, "Instructor").sign_in(path)


def one_in_each_place(deployment: Deployment, name: str = "Learner", kind: type[Person] = Person) -> list[Person]:
    return [kind(deployment, f"{name} in the {place}", place).join() for place in PLACES]
