"""Compares PromQL and the verdicts of platform/alerts with promtool.

Debian has Prometheus 2, and ShardLab follows version 3. Docs/reference/PromQL.md lists the differences: these tests
evaluate between scrapes, and leave out ambiguous comparisons and the ranges in which a counter starts near 0.
"""

import json
import math
import re

import pytest
import yaml

from support.paths import ROOT
from support.server import Server
from support.visitor import Visitor

from .prometheus import EPOCH, LAB, dump, label_text, play, promtool_test, read_series

COUNTERS = ["http_requests_total", "process_cpu_seconds_total", "http_request_duration_seconds_count"]
BUCKETS = "http_request_duration_seconds_bucket"
# What promtool calls time().
SECONDS = f"(time() - {EPOCH + 5})"
METRICS = ["up", *COUNTERS, "http_request_duration_seconds_sum", BUCKETS]


class Expressions:
    """Draws expressions, and notes the ranges of their rates."""

    def __init__(self, rng):
        self.rng = rng
        self.rates = []

    def selector(self, metric):
        matchers = [
            'job="web"', 'job!="web"', 'instance=~"web-[12]|api.*"', 'instance!~".*-1"', 'code=~"5..|"',
            'handler!="/cart"', 'code!="200"', 'missing=""']
        return f"{metric}{{{','.join(self.rng.sample(matchers, self.rng.randint(0, 2)))}}}"

    def over_range(self, metric, functions):
        function = self.rng.choice(functions)
        seconds = self.rng.choice([20, 30, 60, 120, 300])
        offset = self.rng.choice([0, 0, 30, 120])
        if function in ("rate", "increase"):
            self.rates.append((metric, seconds, offset))
        return f"{function}({self.selector(metric)}[{seconds}s]{f' offset {offset}s' if offset else ''})"

    def labels(self, *keywords):
        names = self.rng.sample(["job", "instance", "code", "handler"], self.rng.randint(0, 3))
        return f"{self.rng.choice(keywords)} ({', '.join(names)})"

    def vector(self, depth):
        choice = self.rng.choice
        comparisons = [f"{symbol}{mode}" for symbol in ("==", "!=", "<", "<=", ">", ">=") for mode in ("", " bool")]
        arithmetic = ["+", "-", "*", "/"]
        number = choice(["0", "1", "0.37", "-2.1", "1e2", "2 ^ -1 ^ 2", "(7 % 4)", f"(-{SECONDS} / 100)"])
        kind = choice(["selector", "range", "range", "quantile"] if depth == 0 else [
            "aggregation", "aggregation", "aggregation", "scalar", "scalar", "vectors", "vectors", "set", "other"])
        if kind == "selector":
            return self.selector(choice(["up", *COUNTERS])) + choice(["", "", " offset 1m"])
        if kind == "range":
            functions = [
                "rate", "rate", "irate", "increase", "delta", "changes", "avg_over_time", "min_over_time", "max_over_time"]
            return self.over_range(choice(COUNTERS), functions)
        if kind == "quantile":
            buckets = self.over_range(BUCKETS, ["rate", "irate"])
            grouping = choice(["sum by (le)", "sum by (le, job)", "sum without (instance)", ""])
            return f"histogram_quantile({choice([0.51, 0.903, 0.9907, 2])}, {grouping}({buckets}))"
        inner = self.vector(depth - 1)
        if kind == "aggregation":
            return f"{choice(['sum', 'avg', 'min', 'max', 'count'])} {self.labels('by', 'without')} ({inner})"
        if kind == "scalar":
            return f" {choice(comparisons + 3 * arithmetic)} ".join(self.rng.sample([f"({inner})", number], 2))
        if kind == "other":
            return choice([
                f"absent({inner})", f"-({inner})", f"({inner}) ^ 2", f"({inner}) or vector({number})",
                f"clamp_min({inner}, {number})", f"clamp_max({inner}, {number})"])
        symbol = choice(["and", "or", "unless"] if kind == "set" else comparisons + 3 * arithmetic)
        return f"({inner}) {symbol} {choice(['', self.labels('on', 'ignoring')])} ({self.vector(depth - 1)})"


def starts_near_zero(series, time, metric, seconds, offset):
    """Whether a counter starts within the range, and would reach 0 between 0.5 and 1.1 scrapes before its start."""
    start = time - offset - seconds
    for labels, samples in series:
        times = [t for t in range(start + 5, start + seconds, 10) if t in samples]
        if labels["__name__"] != metric or len(times) < 2 or times[0] - start < 10:
            continue
        values = [float(samples[t]) for t in times]
        growth = sum(b - a if b >= a else b for a, b in zip(values, values[1:], strict=False))
        if growth > 0 and 0.5 < values[0] / growth * (len(times) - 1) < 1.1:
            return True
    return False


def promtool_results(output):
    """promtool prints the result of each query that does not return the expected nothing."""
    results = {}
    for index, body in re.findall(r'expr: ".*?# (\d+)", time: \w+,(.*(?:\n +(?:exp|got):.*)*)', output):
        samples = re.findall(r"\{(.*?)\} (\S+?)(?:, |$)", body.partition("got:")[2])
        results[int(index)] = "error" if body.startswith(" err") else {
            frozenset(re.findall(r'(\w+)="(.*?)"', labels)): float(value) for labels, value in samples}
    return results


def test_expressions_agree_over_restarts_gaps_and_stale_series(program, rng, sample):
    script = [
        'traffic.service("web", { servers: 3, workers: 2, startup: "5s", endpoints: { "/": "80ms", "/cart": "0.4s" } })',
        'traffic.service("api", { servers: 1, time: "300ms", queue: 1, startup: "5s" })',
        'traffic.balancer("lb", { to: "web" }); traffic.fail("web-2", 0.2)',
        'traffic.start("home", { to: "lb", rate: 5 }); traffic.start("cart", { to: "lb", rate: 2, endpoints: { "/cart": 1 } })',
        'traffic.start("calls", { to: "api", rate: 2 })']
    for server in rng.sample(["web-1", "web-2", "web-3", "api-1"], 4):
        script.append(f'wait("150s"); traffic.kill("{server}", "{rng.choice([1, 20, 70, 140])}s")')
    script.append('wait("150s"); traffic.scale("web", 2); wait("7m")')
    cases = []
    for _ in range(sample(400, 4000)):
        expressions = Expressions(rng)
        cases.append((expressions.vector(rng.randint(0, 3)), EPOCH + 5 + 10 * rng.randint(3, 115), expressions.rates))
    queries = [f"emit(attempt(() => prometheus.query({json.dumps(text)}, {{ time: {t} }})))" for text, t, _ in cases]
    replies = play(program, script + dump(METRICS, 1) + queries)
    series = read_series(replies[:len(METRICS)])
    tests = [
        {"expr": f"{text.replace(SECONDS, 'time()')} # {index}", "eval_time": f"{time - EPOCH - 5}s"}
        for index, (text, time, _) in enumerate(cases)]
    # promtool loads samples only until the last whole minute before the latest query.
    tests.append({"expr": "absent(vector(1))", "eval_time": "20m"})
    output = promtool_test(program.folder, series, EPOCH + 5, EPOCH + 1170, tests)
    expected = promtool_results(output.stderr + output.stdout)
    with_values = 0
    for index, ((text, time, rates), reply) in enumerate(zip(cases, replies[len(METRICS):], strict=True)):
        if any(starts_near_zero(series, time, *rate) for rate in rates):
            continue
        if re.match('Several series on the left of "[=!<>]', reply.get("error", "")):
            continue
        theirs = expected.get(index, {})
        if "error" in reply or theirs == "error":
            assert ("error" in reply) == (theirs == "error"), (text, time, reply)
            continue
        ours = {frozenset(row["metric"].items()): float(row["value"][1]) for row in reply["result"]}
        assert ours == pytest.approx(theirs, rel=1e-9, nan_ok=True), (text, time)
        with_values += any(math.isfinite(value) for value in ours.values())
    assert with_values > len(cases) / 3


def rules_of_the_lab():
    """The distinct rules of its solutions and wrong answers."""
    text = "".join((ROOT / f"labs/platform/{name}").read_text() for name in ("alerts.md", "alerts.test.md"))
    files = re.findall(r"^```shell (?:solution|wrong).*\n(groups:\n[^`]*)```", text, re.MULTILINE)
    rules = [rule for file in files for rule in yaml.safe_load(file)["groups"][0]["rules"]]
    distinct = sorted({(" ".join(rule["expr"].split()), rule.get("for", "0s")) for rule in rules})
    return [{"alert": f"Rule{index}", "expr": expr, "for": wait} for index, (expr, wait) in enumerate(distinct)]


@pytest.mark.slow
def test_promtool_confirms_every_minute_of_the_labs_rules(program):
    rules = rules_of_the_lab()
    assert len(rules) >= 15
    file = json.dumps({"groups": [{"name": "lab", "rules": rules}]})
    servers = ["billing-1", *(f"shop-{number}" for number in range(1, 7))]
    selectors = [f'{metric}{{instance="{server}"}}' for metric in METRICS for server in servers]
    alerts, *dumps = play(program, [
        f'files.write("all.yml", {json.dumps(file)})',
        'emit(prometheus.testRules("all.yml").alerts.map(a => '
        "[a.alert, ...[a.activeAt, a.firingAt, a.endedAt].map(date => date && date.getTime() / 1000)]))",
        *dump(selectors, 9)], "platform/alerts", "--labs", ROOT / "labs", "--step", 4)
    zero = EPOCH + 4 * 3600 - 55
    end = EPOCH + 12 * 3600
    queries = []
    for time in range(zero + 120, end, 60):
        states = [
            (name, "firing" if firing and firing <= time else "pending")
            for name, active, firing, ended in alerts if active <= time < (ended or end)]
        queries.append({
            "expr": "count by (alertname, alertstate) (ALERTS)", "eval_time": f"{time - zero}s",
            "exp_samples": [
                {"labels": label_text({"alertname": name, "alertstate": state}), "value": states.count((name, state))}
                for name, state in set(states)]})
    result = promtool_test(program.folder, read_series(dumps), zero, end, queries, file)
    assert result.returncode == 0, (result.stdout + result.stderr)[:4000]


@pytest.mark.slow
def test_queries_are_refused_beyond_the_limit_on_series(program):
    def add_services(names):
        return [f'traffic.service("{name}", {{ servers: 64, time: "1ms" }})' for name in names]

    count = """wait("20s"); emit(attempt(() => prometheus.query('count({job!=""})').result[0].value[1]))"""
    below, beyond = play(program, [*add_services("abcdefgh"), count, *add_services("i"), count])
    assert 9_000 < int(below) <= 10_000
    assert re.search("limit of 10,?000 series", beyond["error"])


def test_a_label_stays_text_in_the_chart(program):
    setup = """
```shell setup
traffic.service("web", { endpoints: { "/": "1ms", "/<b>": "1ms" } })
wait("3m")
prometheus.graph("sum by (handler) (http_requests_total)")
```
"""
    file = program.folder / "labs/shop/first.md"
    file.parent.mkdir(parents=True)
    file.write_text(LAB.replace("sandbox:", "scene: prometheus\nsandbox:") + setup)
    with Server(program, "serve", "--data-dir", program.folder / "data", "--workers", 1) as server:
        visitor = Visitor(server.port)
        visitor.post("/name", {"name": "Learner"})
        page = visitor.get("/labs/shop/first")
    chart = re.search(r'data-scene="prometheus".*?</figure>', page, re.DOTALL)[0]
    assert "/&lt;b&gt;" in chart
    assert "/<b>" not in page


@pytest.mark.slow
def test_a_script_may_still_use_the_name_prometheus(program):
    assert play(program, ["prometheus = { port: 9090 }", "emit(prometheus.port)"]) == [9090]
