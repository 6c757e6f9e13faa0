"""An HTTP server on loopback that records its requests and can be made to fail."""

import json
import re
import socket
import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

from support.waiting import TIMEOUT


@dataclass
class Request:
    method: str
    # Includes the query string.
    target: str
    path: str
    query: dict[str, str]
    headers: Message
    body: bytes
    # The response's status; None until it is known.
    status: int | None = None

    @property
    def fields(self) -> dict[str, str]:
        return dict(parse_qsl(self.body.decode(), keep_blank_values=True)) if self.method == "POST" else self.query

    @property
    def json(self):
        return json.loads(self.body)


class Response(Exception):
    """A handler returns or raises it. A string is sent as HTML, and anything else but bytes as JSON."""

    def __init__(self, body: object = b"", status: int = 200, headers: dict[str, str | list[str]] | None = None):
        kind = "text/html; charset=utf-8" if isinstance(body, str) else "application/json"
        self.body = body if isinstance(body, bytes) else (body if isinstance(body, str) else json.dumps(body)).encode()
        self.status, self.headers = status, {"Content-Type": kind, **(headers or {})}


@dataclass
class Fault:
    """Applies to the next `times` requests whose path matches; to all of them if `times` is negative."""
    pattern: str
    # None closes the connection without a response.
    response: Response | None = None
    times: int = -1
    # Whether the request takes effect, so that only its response is lost.
    is_handled: bool = False
    # The request waits for this first.
    release: threading.Event | None = None


@dataclass
class Listener:
    """With the host `localhost`, a browser treats it as a different site from a tool at 127.0.0.1."""
    handle: Callable[[Request], Response] = lambda request: Response({})
    host: str = "localhost"
    port: int = 0
    requests: list[Request] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    server: ThreadingHTTPServer | None = None
    reservation: socket.socket | None = None

    def __enter__(self) -> "Listener":
        self.start()
        return self

    def __exit__(self, *_):
        self.stop()

    @property
    def address(self) -> str:
        return f"http://{self.host}:{self.port}"

    def start(self):
        if self.reservation:
            self.reservation.close()
        self.server = ThreadingHTTPServer(("127.0.0.1", self.port), Handler)
        self.server.listener, self.port = self, self.server.server_port
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self):
        for fault in self.faults:
            if fault.release:
                fault.release.set()
        if self.server:
            self.server.shutdown()
            # A process that another thread is just starting may still hold a copy of the socket.
            self.server.socket.shutdown(socket.SHUT_RDWR)
            self.server.server_close()
            self.server = None
            # Connections are refused, and no other program gets the port while the tool still calls it.
            self.reservation = socket.socket()
            self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            self.reservation.bind(("127.0.0.1", self.port))

    def respond(self, request: Request) -> Response | None:
        self.requests.append(request)
        fault = next((fault for fault in self.faults if fault.times and re.search(fault.pattern, request.path)), None)
        if not fault:
            return self.handle(request)
        fault.times -= 1
        if fault.release:
            fault.release.wait(TIMEOUT)
        if fault.is_handled:
            self.handle(request)
        return fault.response


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        target, body = urlsplit(self.path), self.rfile.read(int(self.headers["Content-Length"] or 0))
        request = Request(self.command, self.path, target.path, dict(parse_qsl(target.query, True)), self.headers, body)
        response = self.server.listener.respond(request)
        request.status = response.status if response else 0
        if not response:
            return
        try:
            self.send_response(response.status)
            for name, values in {**response.headers, "Content-Length": str(len(response.body))}.items():
                for value in [values] if isinstance(values, str) else values:
                    self.send_header(name, value)
            self.end_headers()
            self.wfile.write(response.body)
        except ConnectionError:
            pass  # The caller has given up, which some tests expect.

    do_POST = do_PUT = do_DELETE = do_GET

    def log_message(self, *_):
        pass
