"""HAProxy accepts a lab's haproxy.cfg, whatever the learner has chosen or typed."""

import json
import re
import subprocess

import pytest

from support.paths import ROOT
from support.server import Server
from support.tools import require
from support.visitor import Visitor
from support.waiting import TIMEOUT

from .downloads import every_try, files_after

pytestmark = pytest.mark.slow

BALANCING = "patterns/load-balancing"
DATABASES = "platform/database-scaling"
ALGORITHMS = ["roundRobin", "weighted", "random", "leastConnections", "twoChoices", "ipHash", "consistentHash"]


def configure(balancer, *changes):
    return [f'traffic.configure("{balancer}", {{ {change} }})' for change in changes]


def assert_accepted(config, folder):
    """Warnings count as errors."""
    (folder / "haproxy.cfg").write_text(config)
    result = subprocess.run(
        [require("haproxy"), "-c", "-dW", "-f", folder / "haproxy.cfg"], capture_output=True, text=True,
        timeout=TIMEOUT, check=False)
    assert result.returncode == 0, result.stderr + config


@pytest.mark.parametrize(("lab", "step", "answers"), [
    (BALANCING, 1, every_try(BALANCING, 1) + configure("lb", *(f'algorithm: "{name}"' for name in ALGORITHMS))),
    (BALANCING, 2, configure(
        "edge", 'to: "front", backup: "back", allBackups: true', 'algorithm: "weighted", weights: { back: 1000 }',
        'layer: 7, routes: [{ path: "/a", to: "back" }, { header: { beta: "" }, to: ["front", "back"] }]')),
    (BALANCING, 3, every_try(BALANCING, 3) + configure(
        "web-lb", "check: null", "check: null, eject: true", "check: {}, eject: true", "layer: 4, check: {}")),
    (BALANCING, 4, every_try(BALANCING, 4) + configure("cart-lb", 'layer: 4, algorithm: "consistentHash", slack: 0.25')),
    (DATABASES, 1, every_try(DATABASES, 1)),
], ids=["algorithms", "routes", "checks", "sessions", "databases"])
def test_every_choice_is_accepted(program, tmp_path, lab, step, answers):
    for config in files_after(program, lab, step, "haproxy.cfg", answers):
        assert_accepted(config, tmp_path)


def test_typed_text_adds_no_lines_or_words(program, tmp_path):
    def route(text):
        routes = [{"path": f"/{text}", "header": {text: text}, "to": "back"}, {"to": "front"}]
        return f"layer: 7, routes: {json.dumps(routes)}"

    answers = configure("edge", route("plain"), route("a' }\n    disabled # \"$HOME\\"))
    plain, odd = files_after(program, BALANCING, 2, "haproxy.cfg", answers)
    lines = [line for line in odd.splitlines() if not line.startswith("# Correct this value")]
    assert [len(line.split()) for line in lines] == [len(line.split()) for line in plain.splitlines()]
    assert_accepted(odd, tmp_path)


def test_a_host_keeps_its_port(program, tmp_path):
    routes = [{"header": {"Host": "shop.test:8080"}, "to": "back"}, {"to": "front"}]
    answers = configure("edge", f"layer: 7, routes: {json.dumps(routes)}")
    [config] = files_after(program, BALANCING, 2, "haproxy.cfg", answers)
    assert "-m str -- shop.test:8080 }" in config
    assert_accepted(config, tmp_path)


def test_the_browsers_download_is_accepted_unchanged(program, tmp_path):
    path = f"/labs/{BALANCING}"
    with Server(program, "serve", "--labs", ROOT / "labs") as server:
        learner = Visitor(server.port)
        learner.post("/name", {"name": "Learner"})
        for line in (":solution run", ":check", ":next"):
            version = re.search(r'data-version="(\d+)"', learner.get(path))[1]
            learner.post(path, {"do": "line", "line": line, "n": version}, status=None)
        config = learner.get(f"{path}/file?step=1&name=haproxy.cfg")
    assert "balance leastconn" in config
    assert_accepted(config, tmp_path)


def test_a_removed_database_is_reported(program):
    result = program.run(
        "run", DATABASES, "--labs", ROOT / "labs", "--seed", 1, "--script", "-",
        input='databases.remove("reports")\n:file haproxy.cfg\n')
    assert "no longer exists" in result.stdout + result.stderr
