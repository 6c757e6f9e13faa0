"""An HTTP client for servers on loopback. It keeps cookies and does not follow redirects."""

import contextlib
import html
import http.client
import re
import urllib.parse
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self

from .waiting import TIMEOUT

MULTIPART = {"Content-Type": "multipart/form-data; boundary=boundary"}


class NoResponse(Exception):
    """The connection was refused, or closed before the response was complete."""


@dataclass(frozen=True)
class Response:
    status: int
    headers: http.client.HTTPMessage
    text: str

    @property
    def message(self) -> str:
        """What the page says about the request, or the end of the text."""
        found = re.search(r'role="(?:status|alert)"[^>]*>([^<]+)', self.text)
        return found[1] if found else self.text[-500:]


class Visitor:
    def __init__(self, port: int, headers: Mapping[str, str] | None = None):
        """`headers` are sent with every request."""
        self.port, self.headers = port, dict(headers or {})
        self.cookies: dict[str, str] = {}

    def connection(self) -> contextlib.AbstractContextManager[http.client.HTTPConnection]:
        """Each request has its own connection."""
        return contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=TIMEOUT))

    def request(
        self, method: str, path: str, body: str | bytes | None = None, headers: Mapping[str, str] | None = None,
        status: int | None = None,
    ) -> Response:
        """Asserts the status, if one is given."""
        cookies = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        headers = {**({"Cookie": cookies} if cookies else {}), **self.headers, **(headers or {})}
        try:
            with self.connection() as connection:
                connection.request(method, path, body, headers)
                reply = connection.getresponse()
                response = Response(reply.status, reply.headers, reply.read().decode(errors="replace"))
        except (ConnectionError, http.client.HTTPException) as error:
            raise NoResponse(f"{method} {path} got no response") from error
        for cookie in response.headers.get_all("Set-Cookie", []):
            name, _, value = cookie.partition(";")[0].partition("=")
            self.cookies[name] = value
        assert status in (None, response.status), f"{method} {path} got {response.status}: {response.message}"
        return response

    def get(self, path: str) -> str:
        """The text of a page that must exist."""
        return self.request("GET", path, status=200).text

    def post(self, path: str, fields: Mapping[str, object] | None = None, status: int | None = 303) -> Response:
        """Submits a form. The server redirects when it accepts one."""
        headers = {"Content-Type": "application/x-www-form-urlencoded"}
        return self.request("POST", path, urllib.parse.urlencode(fields or {}, doseq=True), headers, status)

    def upload(self, path: str, field: str, name: str, content: bytes, status: int | None = 303) -> Response:
        head = f'--boundary\r\nContent-Disposition: form-data; name="{field}"; filename="{name}"\r\n\r\n'
        return self.request("POST", path, head.encode() + content + b"\r\n--boundary--\r\n", MULTIPART, status)

    def upload_roster(self, class_path: str, name: str, content: bytes) -> None:
        """Saves a roster with the columns that its preview has selected."""
        page = self.upload(f"{class_path}/roster", "roster", name, content, status=200).text
        [action] = re.findall(r'id="roster-preview" method="post" action="(.*?)"', page)
        fields = re.findall(r'type="hidden" name="(.*?)" value="(.*?)"', page)
        fields += [("role", role) for role in re.findall(r'<option value="(\w*)" selected>', page)]
        parts = [
            f'--boundary\r\nContent-Disposition: form-data; name="{field}"\r\n\r\n{html.unescape(value)}\r\n'
            for field, value in fields
        ]
        self.request("POST", action, "".join([*parts, "--boundary--\r\n"]).encode(), MULTIPART, 303)

    def sign_in(self, link: str) -> Self:
        """Opens a personal link, such as the instructor's."""
        self.request("GET", urllib.parse.urlsplit(link).path, status=303)
        return self
