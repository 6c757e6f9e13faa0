"""Reads a server's metrics with the parser of Prometheus's client library."""

from support.tools import missing

from .deployment import METRICS_TOKEN, Node, get

try:
    from prometheus_client.parser import text_string_to_metric_families
except ImportError:
    missing("prometheus-client")


def scrape(node: Node) -> dict[str | tuple[str, ...], float]:
    """The values by name, or by name and the values of their labels."""
    status, text = get(node.port, "/metrics", Host="scraper.test", Authorization=f"Bearer {METRICS_TOKEN}")
    assert status == 200, f"/metrics got {status}"
    values = {}
    for family in text_string_to_metric_families(text):
        assert family.type != "unknown" and family.documentation, f"{family.name} is not declared"
        for sample in family.samples:
            key = (sample.name, *sample.labels.values()) if sample.labels else sample.name
            assert key not in values, f"{key} appears twice"
            values[key] = sample.value
    return values
