"""Runs the test.js of platform/stress-test on k6, with only its address and durations changed."""

import contextlib
import itertools
import json
import os
import re
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from support.tools import require

from .downloads import every_try, files_after, solved_file

pytestmark = pytest.mark.slow

LAB = "platform/stress-test"
ANSWERED = "http_req_duration{expected_response:true}"
THRESHOLD_FAILED = 99


class Site(ThreadingHTTPServer):
    """Records each request, and answers it with the status that `work()` returns."""

    request_queue_size = 1024

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.server.requests.append((time.monotonic(), self.path))
            status = self.server.work()
            with contextlib.suppress(ConnectionError):
                self.send_response_only(status)
                self.send_header("Content-Length", "0")
                self.end_headers()

    def __init__(self, work):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.work = work
        self.requests = []


def k6(script, *arguments):
    return subprocess.run(
        [require("k6"), *arguments, "--address=", "-"], input=script, capture_output=True, text=True, check=False,
        env=os.environ | {"K6_NO_USAGE_REPORT": "true"}, timeout=100)


class Run:
    """The outcome of a script whose stages each last `seconds`."""

    def __init__(self, folder, script, seconds, work):
        with Site(work) as site:
            script, addresses = re.subn(r"http://[\w.]+:\d+", f"http://127.0.0.1:{site.server_port}", script)
            script, durations = re.subn(r"\bduration: '\d+s'", f"duration: '{seconds}s'", script)
            assert addresses == 1 and durations > 0
            threading.Thread(target=site.serve_forever).start()
            try:
                result = k6(script, "run", "--quiet", f"--summary-export={folder}/summary.json")
            finally:
                site.shutdown()
        assert result.returncode in (0, THRESHOLD_FAILED), result.stderr
        assert "hint=" not in result.stderr, "The script has thrown an exception."
        self.requests = site.requests
        self.metrics = json.loads((folder / "summary.json").read_text())["metrics"]
        self.crossed = {name for name, metric in self.metrics.items() if any(metric.get("thresholds", {}).values())}
        assert bool(self.crossed) == (result.returncode == THRESHOLD_FAILED)


def taking(seconds):
    def work():
        time.sleep(seconds)
        return 200

    return work


def stalling(after, seconds):
    """Work of 10 ms, during which everything stops once, counted from the first request."""
    arrivals = []

    def work():
        arrivals.append(time.monotonic())
        stalled_for = time.monotonic() - arrivals[0] - after
        time.sleep(seconds - stalled_for if 0 <= stalled_for < seconds else 0.01)
        return 200

    return work


def two_checkout_servers():
    """Eight workers take 40 ms for an order, and twelve more orders can wait."""
    places = threading.Semaphore(20)
    workers = threading.Semaphore(8)

    def work():
        if not places.acquire(blocking=False):
            return 503
        with workers:
            time.sleep(0.04)
        places.release()
        return 200

    return work


def test_the_closed_test_ramps_up_and_fails_a_slow_shop(program, tmp_path):
    script = solved_file(program, LAB, 1, "test.js")
    fast = Run(tmp_path, script, 6, taking(0))
    assert not fast.crossed
    first = fast.requests[0][0]
    per_3s = [sum(start <= moment - first < start + 3 for moment, _ in fast.requests) for start in (0, 7)]
    assert per_3s[0] < 0.8 * per_3s[1]
    paths = [path for _, path in fast.requests]
    assert len(set(paths)) == 3
    assert 0.4 < paths.count("/") / len(paths) < 0.75
    assert Run(tmp_path, script, 1, taking(0.3)).crossed == {ANSWERED}


def test_only_the_open_test_sees_the_stall(program, tmp_path):
    [closed_script] = files_after(program, LAB, 3, "test.js", ['stallTest({ users: 10, thinkTime: "90ms" })'])
    closed = Run(tmp_path, closed_script, 25, stalling(after=3, seconds=3)).metrics["http_req_duration"]
    assert closed["max"] > 2000
    assert closed["p(99)"] < 1000
    opened = Run(tmp_path, solved_file(program, LAB, 3, "test.js"), 25, stalling(after=3, seconds=3))
    assert opened.metrics["http_req_duration"]["p(99)"] > 2000
    assert not opened.crossed


def test_only_the_open_test_sees_the_rejections(program, tmp_path):
    loads = ["users: 10", "rate: 440"]
    closed, opened = files_after(program, LAB, 4, "test.js", [
        f'stress.run({{ to: "checkout-lb", {load}, duration: "5s", targets: {{ p99: "300ms", success: 0.99 }} }})'
        for load in loads])
    assert "http_req_failed" not in Run(tmp_path, closed, 2, two_checkout_servers()).crossed
    assert "http_req_failed" in Run(tmp_path, opened, 3, two_checkout_servers()).crossed


def test_fast_errors_lower_the_latency_but_not_the_threshold(program, tmp_path):
    [script] = files_after(program, LAB, 1, "test.js", [
        'stress.run({ to: "lb", rate: 10, duration: "5s", targets: { p50: "800ms" } })'])
    turns = itertools.cycle([lambda: 503, lambda: 503, taking(1)])
    run = Run(tmp_path, script, 3, lambda: next(turns)())
    assert run.metrics["http_req_duration"]["med"] < 800
    assert {ANSWERED, "http_req_failed"} <= run.crossed


@pytest.mark.parametrize("step", [1, 2])
def test_k6_accepts_the_script_of_every_try(program, step):
    for script in set(files_after(program, LAB, step, "test.js", every_try(LAB, step))):
        result = k6(script, "inspect", "--execution-requirements")
        assert result.returncode == 0, result.stderr


def test_the_scripts_of_typed_tests_run(program, tmp_path):
    loads = [
        'rate: 20.5, ramp: "2s", judge: "steady", targets: { p50: "5s", mean: "5s", max: "9s", throughput: 0.1 }',
        'users: 3, pacing: "100ms", retries: 2, breaker: true, sessionLength: "2s"',
        'users: 3, thinkTime: "100ms", think: "fixed", endpoints: { "/\'); exit(\\n": 1 }, headers: { "a\'": "\\n//" }']
    answers = [f'stress.run({{ to: "lb", duration: "5s", {load} }})' for load in loads]
    for script in files_after(program, LAB, 2, "test.js", answers):
        run = Run(tmp_path, script, 1, taking(0))
        assert run.requests
        assert not run.crossed


def test_a_path_keeps_its_query(program, tmp_path):
    answer = 'stress.run({ to: "lb", duration: "5s", users: 1, thinkTime: "100ms", endpoints: { "/search?q=tea&n=2": 1 } })'
    [script] = files_after(program, LAB, 2, "test.js", [answer])
    assert {path for _, path in Run(tmp_path, script, 1, taking(0)).requests} == {"/search?q=tea&n=2"}
