"""Prometheus can parse the metrics, their counts are correct, and every request is logged."""

import random
import re

from cluster import METRICS_TOKEN, ROOT, Cluster, Node, get
from hosted import LAB, expect, wait_until
from people import Person, administrator
from postgres import Postgres
from program import Program
from prometheus_client.parser import text_string_to_metric_families

INPUTS = 6
ROUTE = "/labs/{topic}/{name}"


def scrape(node: Node) -> dict:
    """The values by name, or by name and the values of their labels."""
    status, text = get(node.port, "/metrics", Host="scraper.test", Authorization=f"Bearer {METRICS_TOKEN}")
    expect(status == 200, f"/metrics gets {status}")
    values = {}
    for family in text_string_to_metric_families(text):
        expect(family.type != "unknown" and family.documentation, f"{family.name} is not declared")
        for sample in family.samples:
            key = (sample.name, *sample.labels.values()) if sample.labels else sample.name
            expect(key not in values, f"{key} appears twice")
            values[key] = sample.value
    return values


def prove(program: Program, postgres: Postgres, _: random.Random) -> str:
    with Cluster(program, postgres, prefix="/labs") as cluster:
        node = cluster.nodes[0]
        for path in ["/healthz", "/readyz", "/labs/healthz", "/labs/readyz"]:
            expect(get(node.port, path, Host="balancer.test") == (200, "ok\n"), f"{path} needs a known host name")
        learner = Person(cluster, "Learner 01").join()
        for _ in range(INPUTS):
            learner.insert()
        counts(cluster)
        cluster.secrets.add("in-the-query")
        learner.get("?line=in-the-query")
        logged = [
            event for node in cluster.nodes for event in node.events()
            if event.get("request") == learner.headers["X-Request-Id"]]
        expect([(event["route"], event["status"]) for event in logged] == [(ROUTE, 200)], f"{LAB} is logged as {logged}")

        text = administrator(cluster).page("/metrics")
        names = set(re.findall(r"# TYPE (\w+)", text))
        documented = set(re.findall(r"^\| `(shardlab_\w+)`", (ROOT / "Docs/Monitoring.md").read_text(), re.MULTILINE))
        expect(names == documented, f"the metrics and their documentation differ in {names ^ documented}")
        replaced_worker(node)
    return f"{len(names)} metrics"


def counts(cluster: Cluster):
    def total(key) -> float:
        return sum(scrape(node).get(key, 0) for node in cluster.nodes)

    wait_until(lambda: total("shardlab_inputs_total") == INPUTS, "the workers' inputs are not counted")
    for key, wanted in {
        ("shardlab_http_requests_total", "POST", ROUTE, "303"): INPUTS,
        ("shardlab_http_request_duration_seconds_bucket", "POST", ROUTE, "+Inf"): INPUTS,
        ("shardlab_http_request_duration_seconds_count", "POST", ROUTE): INPUTS,
        # Each server replays only the input that the other one has handled meanwhile.
        "shardlab_replayed_inputs_total": INPUTS - 1,
        "shardlab_open_attempts": 2, "shardlab_workers": 2, "shardlab_store_up": 2, "shardlab_worker_failures_total": 0,
    }.items():
        expect(total(key) == wanted, f"{key} is {total(key)} instead of {wanted}")
    for key in ["server_memory_bytes", "worker_memory_bytes", "store_transaction_seconds_total", "store_connections"]:
        expect(total(f"shardlab_{key}") > 0, f"{key} is 0")


def replaced_worker(node: Node):
    """A dead worker's counts are kept, and a health check is enough to trigger its replacement."""
    before = scrape(node)["shardlab_inputs_total"]
    node.kill_worker()
    wait_until(lambda: scrape(node)["shardlab_workers"] == 1, "the worker is not replaced")
    after = scrape(node)
    found = [after[f"shardlab_{name}"] for name in ["inputs_total", "worker_failures_total", "open_attempts"]]
    expect(found == [before, 1, 0], f"after a worker's end, inputs, failures and open attempts are {found}")
