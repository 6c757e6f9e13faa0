"""Reads settings from a lab, and starts servers on loopback."""

import contextlib
import re
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from support.paths import ROOT
from support.waiting import eventually


def from_lab(lab: str, pattern: str) -> re.Match[str]:
    found = re.search(pattern, (ROOT / f"labs/{lab}.md").read_text())
    assert found, f"{lab} no longer contains {pattern}"
    return found


@contextlib.contextmanager
def running(port: int, *command: str | Path) -> Iterator[subprocess.Popen]:
    """Starts a server, and waits until it listens on the port."""

    def is_listening() -> bool:
        assert process.poll() is None, f"{command[0]} exited"
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    with subprocess.Popen(command, stdin=subprocess.DEVNULL) as process:
        try:
            eventually(is_listening, f"{command[0]} to start")
            yield process
        finally:
            process.kill()


@contextlib.contextmanager
def web_server(reply: Callable[[], str]) -> Iterator[str]:
    """Answers every GET request with `reply()`, and yields its address."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = reply().encode()
            # The client may have timed out.
            with contextlib.suppress(ConnectionError):
                self.send_response_only(200)
                self.send_header("Content-Type", "text/plain; version=0.0.4")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05}).start()
        try:
            yield f"127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
