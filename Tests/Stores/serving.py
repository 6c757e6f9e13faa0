"""A class server on loopback, and people who use it over HTTP."""

import contextlib
import http.client
import re
import time
import urllib.parse
from pathlib import Path

from case import LIMIT_SECONDS, StoreCase


def wait_until(condition, what: str):
    deadline = time.monotonic() + LIMIT_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, f"Timed out waiting for {what}."
        time.sleep(0.01)
    return result


class Server:
    """It runs until the end of the test."""

    def __init__(self, case: StoreCase, *options, env=None):
        self.process = case.start("serve", "--host", "127.0.0.1", "--port", "0", "--workers", "1", *options, env=env)
        self.greeting = ""
        while "Ctrl-C" not in self.greeting:
            line = self.process.stdout.readline()
            assert line, self.process.stderr.read()
            self.greeting += line
        self.port = int(re.search(r"http://127\.0\.0\.1:(\d+)/", self.greeting)[1])

    def command_lines(self) -> list[str]:
        """The command lines of the server and its child processes, as ps shows them."""
        found = []
        for stat in Path("/proc").glob("[0-9]*/stat"):
            with contextlib.suppress(OSError):
                if str(self.process.pid) in (stat.parent.name, stat.read_text().rpartition(")")[2].split()[1]):
                    found.append((stat.parent / "cmdline").read_text().replace("\0", " "))
        return found

    def sign_in(self, link: str) -> "Visitor":
        visitor = Visitor(self.port)
        visitor.send("GET", re.search(r"/me/\S+", link)[0], status=303)
        return visitor

    def join(self, name: str) -> "Visitor":
        visitor = Visitor(self.port)
        visitor.post("/name", name=name)
        return visitor


class Visitor:
    def __init__(self, port: int):
        self.port, self.cookies, self.inputs = port, {}, 0

    def send(self, method: str, path: str, body=None, status=200, headers=None) -> tuple[str, str]:
        """The text of the response, and where it redirects to."""
        headers = {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())} | (headers or {})
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=LIMIT_SECONDS)) as connection:
            connection.request(method, path, body, headers)
            response = connection.getresponse()
            text = response.read().decode()
        assert response.status == status, f"{method} {path} gets {response.status}: {text[-500:]}"
        self.cookies |= dict(line.partition(";")[0].split("=", 1) for line in response.headers.get_all("Set-Cookie", []))
        return text, response.getheader("Location")

    def get(self, path: str) -> str:
        return self.send("GET", path)[0]

    def post(self, path: str, **fields):
        self.send("POST", path, urllib.parse.urlencode(fields), status=303)

    def press(self, lab: str, action: str, **fields):
        self.post(f"/labs/{lab}", do=action, n=self.inputs, **fields)
        self.inputs += 1

    def upload(self, path: str, field: str, name: str, content: bytes) -> str:
        head = f'--limit\r\nContent-Disposition: form-data; name="{field}"; filename="{name}"\r\n\r\n'
        headers = {"Content-Type": "multipart/form-data; boundary=limit"}
        return self.send("POST", path, head.encode() + content + b"\r\n--limit--\r\n", 303, headers)[1]
