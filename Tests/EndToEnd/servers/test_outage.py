"""While the database is down or hangs, servers report it, and they recover automatically."""

import concurrent.futures
import random
import signal

from cluster import Cluster, Node, crash, get, signal_postgres
from hosted import LAB, expect, message, wait_until
from metrics import scrape
from people import Person, administrator
from postgres import PASSWORD, Postgres
from program import LIMIT_SECONDS, Program

# More than the number of query threads in a server.
BLOCKED_REQUESTS = 100
LOGGED = ["The database is not responding.", "The database is responding again."]


def prove(program: Program, postgres: Postgres, _: random.Random) -> str:
    with Cluster(program, postgres) as cluster:
        learner, instructor = Person(cluster, "Learner 01").join(), administrator(cluster)
        learner.insert()
        learner.insert()
        crash(postgres)
        try:
            while_down(cluster, learner, instructor)
        finally:
            postgres.start()
        recover(cluster, learner)

        with concurrent.futures.ThreadPoolExecutor(BLOCKED_REQUESTS) as pool:
            signal_postgres(postgres, signal.SIGSTOP)
            try:
                blocked = [pool.submit(get, cluster.nodes[0].port, "/health") for _ in range(BLOCKED_REQUESTS)]
                expect_not_ready(cluster)
            finally:
                signal_postgres(postgres, signal.SIGCONT)
        expect({request.result()[0] for request in blocked} <= {200, 503}, "a request that had to wait has failed")
        recover(cluster, learner)
    return "a database that is down, and one that hangs"


def expect_not_ready(cluster: Cluster):
    for node in cluster.nodes:
        wait_until(
            lambda: get(node.port, "/readyz") == (503, "not ready: the database is not responding\n"),
            f"{node.name} is ready without its database")
        expect(get(node.port, "/healthz") == (200, "ok\n"), f"{node.name} is not healthy")
        expect(scrape(node)["shardlab_store_up"] == 0, "the metrics say that the database is up")


def while_down(cluster: Cluster, learner: Person, instructor: Person):
    expect_not_ready(cluster)
    wait_until(lambda: "backend 'ready' has no server" in cluster.proxy_log.read_text(), "HAProxy notices nothing")
    form = {"do": "line", "n": learner.version, "line": 'db.kept.insertOne({ item: "refused" })'}
    for person, method, path, fields in [
        (learner, "GET", LAB, None), (learner, "POST", LAB, form), (instructor, "GET", "/classes/1", None),
        (Person(cluster, "Visitor"), "POST", "/name", {"name": "Visitor"}), (learner, "GET", "/health", None),
    ]:
        status, _, page = person.ask(method, path, fields)
        expect(status == 503 and "cannot reach its database" in page, f"{path} gets {status}: {message(page)}")
        expect(person.headers.get("Retry-After", "").isdigit(), f"{path} does not say when to try again")
        for secret in [PASSWORD, "postgres:", str(cluster.postgres.port)]:
            expect(secret not in page, f"{path} shows {secret}")

    late = Node(cluster, "late", cluster.nodes[0].options)
    cluster.others.append(late)
    status, text = late.start().process.wait(LIMIT_SECONDS), late.log.read_text()
    expect(status == 2 and "Cannot reach" in text and PASSWORD not in text, f"a new server ends with {status}: {text}")

    # Its replacement cannot start until the database is back.
    cluster.nodes[0].kill_worker()
    get(cluster.nodes[0].port, "/labs/sample/shop/thumbnail.svg")


def recover(cluster: Cluster, learner: Person):
    for node in cluster.nodes:
        node.wait_until_ready()
        messages = [event["message"] for event in node.events() if event["message"] in LOGGED]
        expect(messages[-2:] == LOGGED, f"logged: {messages}")
    cluster.wait_for_proxy()
    learner.insert()
    learner.insert()
    learner.check()
