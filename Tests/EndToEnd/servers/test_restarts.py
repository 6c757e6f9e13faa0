"""Servers can be stopped without failing a request."""

import concurrent.futures
import signal
import socket

import pytest
from support.learners import working
from support.processes import is_running
from support.waiting import TIMEOUT, eventually

from .deployment import Deployment, get
from .people import Person, one_in_each_place


@pytest.mark.slow
def test_rolling_restart_fails_no_request(program, postgres, sample):
    # With --all, the defaults are used for the drain time, the health checks and the cookie that chooses a server.
    options = sample(["--drain", "2"], [])
    settings = sample({}, {"SHARDLAB_INTERVAL": "", "SHARDLAB_ALTERNATE": ""})
    with Deployment(program, postgres, *options, **settings) as deployment:
        with working(one_in_each_place(deployment), pause=0.01) as wait_for_inputs:
            for node in deployment.nodes:
                wait_for_inputs(2)
                restart(node)
                deployment.wait_for_proxy()


def restart(node):
    workers = node.workers()
    assert node.stop(signal.SIGTERM) == 0
    eventually(lambda: not any(map(is_running, workers)), "the workers to end with their server")
    node.start().wait_until_ready()


@pytest.mark.slow
def test_draining_server_finishes_its_requests(program, postgres):
    """Bypasses the proxy. The drain time is long, and Ctrl-C ends it."""
    deployment = Deployment(program, postgres, "--drain", "600")
    node, other = deployment.nodes
    # The address is abstract, because a socket path is limited to 107 bytes.
    address = f"shardlab-{node.port}"
    node.env["NOTIFY_SOCKET"] = f"@{address}"
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind(f"\0{address}")
        systemd.settimeout(TIMEOUT)
        with deployment, concurrent.futures.ThreadPoolExecutor(1) as pool:
            assert systemd.recv(100) == b"READY=1"
            learner = Person(deployment, "Learner 01")
            learner.port = node.port
            assert "Connection" not in learner.join().insert().headers

            node.process.terminate()
            assert systemd.recv(100) == b"STOPPING=1"
            assert get(node.port, "/readyz") == (503, "not ready: draining\n")
            assert get(node.port, "/healthz")[0] == 200
            assert learner.insert().headers["Connection"] == "close"

            watcher = learner.second_window(node.port)
            running = pool.submit(learner.type, "for (let i = 0; i < 100000; i++) {}")
            eventually(lambda: running.done() or watcher.has_running_input(), "the input to start", interval=0.005)
            assert node.stop(signal.SIGINT) == 0
            running.result()
            learner.port = other.port
            learner.assert_items_are_stored_once()
