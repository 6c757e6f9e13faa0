"""A response is in progress until it has been written."""

import contextlib
import http.client
import re
import signal
import socket
import time

import pytest
from support.learners import LAB, LAB_TEXT, Learner
from support.visitor import NoResponse, Visitor
from support.waiting import TIMEOUT, eventually

# Larger than the kernel's send buffer.
IMAGE = (
    b'<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9">'
    + b" " * 5_200_000
    + b"</svg>"
)
IDLE_SECONDS = 60


@pytest.fixture
def server(program, serve):
    lab = program.folder / f"labs/{LAB}.md"
    lab.write_text(LAB_TEXT.replace("```check", "![A shop](shop.svg)\n\n```check"))
    lab.with_name("shop.svg").write_bytes(IMAGE)
    with serve("--workers", 1, "--drain", 1) as server:
        yield server


@contextlib.contextmanager
def download(server, connection="keep-alive"):
    """Yields a response whose body has not been read."""
    learner = Learner("Ada").enter(server)
    path = re.search(r'src="([^"]+/images/[^"]+)"', learner.page())[1]
    cookies = "; ".join(f"{name}={value}" for name, value in learner.cookies.items())
    with contextlib.closing(
        http.client.HTTPConnection("127.0.0.1", server.port, timeout=TIMEOUT)
    ) as client:
        client.connect()
        client.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 17)
        client.request(
            "GET", path, headers={"Cookie": cookies, "Connection": connection}
        )
        yield client.getresponse()


def test_shutdown_waits_for_downloads(server):
    def has_stopped_listening():
        with contextlib.suppress(NoResponse):
            return not Visitor(server.port).get("/healthz")
        return True

    with download(server) as response:
        server.process.send_signal(signal.SIGTERM)
        eventually(has_stopped_listening, "the server to stop listening")
        assert len(response.read()) == len(IMAGE)
        assert server.process.wait(TIMEOUT) == 0
    assert "still in progress" not in server.log


@pytest.mark.slow
def test_abandoned_download_does_not_delay_the_shutdown(server):
    with download(server, connection="close") as response:
        response.close()
    assert server.stop() == 0
    assert "still in progress" not in server.log


@pytest.mark.slow
def test_slow_download_is_not_an_idle_connection(server):
    with download(server) as response:
        received = 0
        for _ in range(IDLE_SECONDS + 5):
            received += len(response.read(1000))
            time.sleep(1)
        assert received + len(response.read()) == len(IMAGE)
