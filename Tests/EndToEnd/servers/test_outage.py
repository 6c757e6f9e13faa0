"""While the database is down or hangs, servers report it, and they recover automatically."""

import concurrent.futures
import signal

import pytest
from support.learners import LAB_PATH
from support.postgres import PASSWORD
from support.waiting import TIMEOUT, eventually

from .deployment import Deployment, Node, get
from .metrics import scrape
from .people import Person, administrator

# More than the number of query threads in a server.
BLOCKED_REQUESTS = 100
LOGGED = ["The database is not responding.", "The database is responding again."]


@pytest.fixture
def deployment(program, own_postgres):
    with Deployment(program, own_postgres) as deployment:
        yield deployment


@pytest.fixture
def learner(deployment):
    """Has an open attempt on each server."""
    learner = Person(deployment, "Learner 01").join()
    learner.insert()
    learner.insert()
    return learner


def test_database_is_down(deployment, learner):
    instructor = administrator(deployment)
    deployment.postgres.crash()
    try:
        assert_healthy_but_not_ready(deployment)
        assert_requests_are_refused(deployment, learner, instructor)
        assert_new_server_exits(deployment)
        # Its replacement cannot start until the database is back.
        deployment.nodes[0].kill_worker()
        get(deployment.nodes[0].port, f"{LAB_PATH}/thumbnail.svg")
    finally:
        deployment.postgres.start()
    assert_recovery(deployment, learner)


@pytest.mark.slow
def test_database_hangs(deployment, learner):
    with concurrent.futures.ThreadPoolExecutor(BLOCKED_REQUESTS) as pool:
        deployment.postgres.signal_all(signal.SIGSTOP)
        try:
            blocked = [pool.submit(get, deployment.nodes[0].port, "/health") for _ in range(BLOCKED_REQUESTS)]
            assert_healthy_but_not_ready(deployment)
        finally:
            deployment.postgres.signal_all(signal.SIGCONT)
    assert {request.result()[0] for request in blocked} <= {200, 503}
    assert_recovery(deployment, learner)


def assert_healthy_but_not_ready(deployment):
    for node in deployment.nodes:
        eventually(
            lambda node=node: get(node.port, "/readyz") == (503, "not ready: the database is not responding\n"),
            f"{node.name} to notice the outage")
        assert get(node.port, "/healthz") == (200, "ok\n")
        assert scrape(node)["shardlab_store_up"] == 0


def assert_requests_are_refused(deployment, learner, instructor):
    eventually(lambda: "backend 'ready' has no server" in deployment.proxy_log.read_text(), "HAProxy to notice")
    for response in [
        learner.request("GET", LAB_PATH, status=503),
        learner.press("line", status=503, line='db.kept.insertOne({ item: "refused" })'),
        instructor.request("GET", "/classes/1", status=503),
        Person(deployment, "Visitor").post("/name", {"name": "Visitor"}, status=503),
        learner.request("GET", "/health", status=503),
    ]:
        assert "cannot reach its database" in response.text
        assert response.headers.get("Retry-After", "").isdigit()
        for secret in [PASSWORD, "postgres:", str(deployment.postgres.port)]:
            assert secret not in response.text


def assert_new_server_exits(deployment):
    late = Node(deployment, "late", ["--store", deployment.store])
    try:
        assert late.start().process.wait(TIMEOUT) == 2
    finally:
        late.kill()
    assert "Cannot reach" in late.log
    assert PASSWORD not in late.log


def assert_recovery(deployment, learner):
    for node in deployment.nodes:
        node.wait_until_ready()
        assert [event["message"] for event in node.events() if event["message"] in LOGGED][-2:] == LOGGED
    deployment.wait_for_proxy()
    learner.insert()
    learner.insert()
    learner.assert_items_are_stored_once()
