"""Plays a lab with Prometheus, and gives its recording to promtool."""

import json
import subprocess

from support.tools import require
from support.waiting import TIMEOUT

EPOCH = 1_767_225_600
LAB = """\
---
title: Prometheus
shardlab: 0.12.0
sandbox: { shards: 0, prometheus: true }
---

## Query {.reading}

Type a query.
"""


def play(program, lines, *lab):
    """Runs lines in a lab, and returns what they pass to `emit`."""
    if not lab:
        (program.folder / "lab.md").write_text(LAB)
        lab = ["lab.md"]
    helpers = [
        'const emit = value => print("@" + JSON.stringify(value))',
        "const attempt = run => { try { return run() } "
        "catch (e) { return { error: e.message, line: e.line, column: e.column } } }"]
    result = program.run("run", *lab, "--seed", 1, "--json", "--script", "-", input="\n".join([*helpers, *lines]) + "\n")
    records = [json.loads(line) for line in result.stdout.splitlines()]
    assert records, result.stderr
    assert [record for record in records if record["type"] == "error"] == []
    printed = [line for record in records for line in record.get("text", "").splitlines()]
    return [json.loads(line[1:]) for line in printed if line.startswith("@")]


def dump(selectors, hours):
    """Lines that emit the labels, times and values of each series."""
    return [
        f"emit(prometheus.query({json.dumps(f'{selector}[{hours}h]')}).result.map(s => [s.metric, s.values]))"
        for selector in selectors]


def read_series(dumps):
    return [(labels, {round(time): value for time, value in samples}) for part in dumps for labels, samples in part]


def label_text(labels):
    pairs = ",".join(f"{name}={json.dumps(value, ensure_ascii=False)}" for name, value in labels.items() if name != "__name__")
    return f"{labels.get('__name__', '')}{{{pairs}}}"


def promtool_test(folder, series, zero, end, queries, rule_file="groups: []", interval="1m", groups=()):
    """Runs queries on the series. promtool's clock starts at the Unix time `zero`, 5 s after a scrape."""

    def sample(samples, time):
        return samples.get(time, "stale" if time - 10 in samples else "_")

    inputs = [
        {"series": label_text(labels), "values": " ".join(sample(samples, time) for time in range(zero, end + 1, 5))}
        for labels, samples in series]
    (folder / "rules.yml").write_text(rule_file)
    (folder / "test.yml").write_text(json.dumps({
        "rule_files": ["rules.yml"], "evaluation_interval": interval, "group_eval_order": list(groups),
        "tests": [{"interval": "5s", "input_series": inputs, "promql_expr_test": queries}]}))
    return promtool("test", "rules", folder / "test.yml")


def promtool(*arguments):
    return subprocess.run(
        [require("promtool"), *arguments], capture_output=True, text=True, timeout=TIMEOUT, check=False)
