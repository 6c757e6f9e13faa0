"""The reference lists the same metrics as the program."""

import json
import re

from support.paths import ROOT


def documented():
    """Each metric in the table, with its label and whether it is a counter."""
    page = (ROOT / "Docs/reference/Metrics.md").read_text()
    for label, others, counters in re.findall(r"(?m)^\|.*?\|(.*?)\|(.*?)\|(.*?)\|$", page):
        for cell, is_counter in ((others, False), (counters, True)):
            for name in re.findall(r"`(\w+)`", cell):
                yield name, label.strip(" `") or None, is_counter


def test_list_of_metrics(program):
    output = program.output("shell", "--script", "-", "--json", input="print(JSON.stringify(metrics.list()))\n")
    [text] = [line["text"] for line in map(json.loads, output.splitlines()) if line["type"] == "output"]
    metrics = {(metric["name"], metric["label"], metric["kind"] == "counter") for metric in json.loads(text)}
    assert set(documented()) == metrics
