"""People who use a cluster over HTTP, with cookies and a connection that stays open, as in a browser."""

import http.client
import re
import time
import urllib.parse

from cluster import Cluster
from hosted import PLACES, Killed, Learner, expect, message
from program import LIMIT_SECONDS


class Person(Learner):
    """Their requests go to `port`, which is the proxy's unless it is changed."""

    def __init__(self, cluster: Cluster, name: str, place: str = "lab"):
        super().__init__(name, place)
        self.cluster, self.port, self.cookies, self.connection = cluster, cluster.port, {}, None
        # The headers of the last response.
        self.headers = {}

    def join(self, path: str = "/name") -> "Person":
        status, _, page = self.ask("POST", path, {"name": self.name})
        expect(status == 303, f"{self.name} cannot join: {status} {message(page)}")
        if self.place == "copy":
            self.press("copy")
        return self

    def page(self, path: str) -> str:
        status, _, text = self.ask("GET", path)
        expect(status == 200, f"{self.name}: {path} gets {status}: {message(text)}")
        return text

    def post(self, path: str, **fields) -> str:
        """Returns the redirect location."""
        status, _, text = self.ask("POST", path, fields)
        expect(status == 303, f"{self.name}: {path} gets {status}: {message(text)}")
        return self.headers["Location"]

    def second_window(self) -> "Person":
        window = Person(self.cluster, self.name, self.place)
        window.cookies, window.inputs, window.port, window.path = self.cookies, self.inputs, self.port, self.path
        return window

    def ask(self, method: str, path: str, fields: dict | None = None) -> tuple[int, str, str]:
        body = urllib.parse.urlencode(fields).encode() if fields else None
        status, text = self.request(method, path, body)
        return status, "", text

    def request(self, method: str, path: str, body: bytes | None, headers: dict | None = None) -> tuple[int, str]:
        if not self.connection or self.connection.port != self.port:
            self.connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=LIMIT_SECONDS)
        cookies = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        headers = {"Host": f"127.0.0.1:{self.cluster.port}", "Cookie": cookies} | (headers or {})
        try:
            self.connection.request(method, self.cluster.prefix + path, body, headers)
            answer = self.connection.getresponse()
            text = answer.read().decode()
        except (ConnectionError, http.client.HTTPException) as error:
            self.connection = None
            raise Killed(f"{self.name}: {method} {path} is not answered") from error
        self.headers = answer.headers
        for cookie in answer.headers.get_all("Set-Cookie", []):
            name, value = cookie.partition(";")[0].split("=", 1)
            self.cookies[name] = value
            if len(value) > 15:
                self.cluster.secrets.add(value)
        return answer.status, text


class PersistentPerson(Person):
    """Repeats a request that is not answered or gets 502 or 503, as the page tells people to."""

    def ask(self, method: str, path: str, fields: dict | None = None) -> tuple[int, str, str]:
        deadline = time.monotonic() + LIMIT_SECONDS
        while time.monotonic() < deadline:
            try:
                answer = super().ask(method, path, fields)
                if answer[0] not in (502, 503):
                    return answer
            except Killed:
                pass
            time.sleep(0.02)
        raise Killed(f"{self.name}: {method} {path} fails for {LIMIT_SECONDS} s")


def administrator(cluster: Cluster) -> Person:
    person = Person(cluster, "Instructor")
    status, _, _ = person.ask("GET", re.search(r"/me/\S+", cluster.nodes[0].output.read_text())[0])
    expect(status == 303, f"the printed link gets {status}")
    return person


def one_in_each_place(cluster: Cluster, name: str = "Learner", kind: type[Person] = Person) -> list[Person]:
    return [kind(cluster, f"{name} in the {place}", place).join() for place in PLACES]
