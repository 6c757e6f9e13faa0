"""After a try, the caption, the scene and the tasks of every bundled step describe the same run."""

import html
import re
from collections.abc import Iterator

import pytest
import yaml
from support.paths import ROOT
from support.visitor import Visitor

from .samples import bundled_labs

# How the scenes label the measures that a quantity can mark.
LABELS = {
    "answered": "Answered in time|Success rate",
    "asked": "Shards asked",
    "cost": "Hourly cost|Cost since",
    "cpu": "Busiest",
    "downtime": "Longest downtime",
    "failed": "Failed",
    "lag": "Replication lag",
    "latency": "(Request|Read|Batch|p90) latency",
    "load": "Load on|Busiest call",
    "lost": ".*[Ll]ost",
    "p90": "p90",
    "p95": "p95|Slowest query",
    "restarts": "Needless restarts",
    "stale": "Stale",
    "success": "Success",
    "throughput": r"\w+ per second",
}
MAX_FAILING_TRIES = 4


def text(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", markup)).split())


def blocks(step: str, kind: str) -> list[str]:
    return re.findall(rf"^```{kind}\n(.*?)^```", step, re.DOTALL | re.MULTILINE)


def values(control: dict) -> list[str]:
    if "slider" in control:
        return [control["slider"]["min"], control["slider"]["max"]]
    return [option["value"] for option in control["choice"]] if "choice" in control else ["false", "true"]


def tries(controls: list[dict]) -> Iterator[str]:
    """The solution, the defaults, and then the solution with one control at an extreme."""
    defaults = {control["name"]: control.get("default", values(control)[0]) for control in controls}
    solution = {control["name"]: control.get("solution", defaults[control["name"]]) for control in controls}
    extremes = [{**solution, control["name"]: values(control)[end]} for end in (0, -1) for control in controls]
    for settings in [solution, *[other for other in [defaults, *extremes] if other != solution][:MAX_FAILING_TRIES]]:
        yield ":try " + " ".join(f"{name}={value}" for name, value in settings.items())


def steps_with_controls(lab: str) -> dict[int, tuple[list[dict], str]]:
    """The controls and the source of each such step, by its number."""
    found = {}
    for number, step in enumerate((ROOT / f"labs/{lab}.md").read_text().split("\n## ")[1:], start=1):
        for block in (yaml.load(source, yaml.BaseLoader) for source in blocks(step, "controls")):
            if block.get("start") != "now":
                found[number] = (block["settings"], step)
    return found


def caption_problems(page: str, verdict: str, passes: bool) -> Iterator[str]:
    marks, markup = re.search(r'<p id="caption"([^>]*)>(.*?)</p>', page, re.DOTALL).groups()
    if ("failure" in marks) == passes:
        yield f'the caption "{text(markup)}" has the wrong colour for "{verdict}"'
    elif verdict.removeprefix("Not met: ") not in text(markup):
        yield f'the caption "{text(markup)}" does not say "{verdict}"'


def figure_problems(page: str, step: str) -> Iterator[str]:
    """Compares with the figures of the stage's Table, and with the latency that the map draws for its clients."""
    drawn = [(text(label), text(figure)) for label, figure in re.findall(r"<li>([^<]+): <b>(.*?)</b></li>", page)]
    drawn += re.findall(r'id="s-clients-[^>]*aria-label="[^"]*, (p\d\d) ([^",]+)"', page)
    graded = dict(re.findall(r"^(.*?): (.*?) \(goal", "\n".join(
        map(text, re.findall(r'<div class="quantity"[^>]*>(.*?)</div>', page, re.DOTALL))), re.MULTILINE))
    for quantity in blocks(step, "quantity"):
        keys = dict(re.findall(r"""^(label|marks): ["']?(.*?)["']?$""", quantity, re.MULTILINE))
        figure, pattern = graded.get(keys.get("label")), LABELS.get(keys.get("marks"))
        if pattern and figure not in (None, "not measured yet"):
            for label, own in drawn:
                if re.match(pattern, label) and own.partition(" of ")[0] != graded.get(label, figure):
                    yield f'the figure "{keys["label"]}: {figure}" is "{label}: {own}" in the scene'


@pytest.mark.slow
@pytest.mark.timeout(900)
@pytest.mark.parametrize("lab", [lab for lab in bundled_labs() if steps_with_controls(lab)])
def test_a_try_has_one_result(learner, learner_site, lab):
    """Each step with controls gets its solution and a failing try. It reads the pages that the script would show."""
    visitor, path, found = Visitor(learner_site.port), f"/labs/{lab}", []
    page = visitor.get(path)

    def send(line: str) -> str:
        nonlocal page
        visitor.post(path, {"do": "line", "line": line, "n": re.search(r'data-version="(\d+)"', page)[1]})
        page = visitor.get(path)
        link = re.search(r'id="show-check" href="([^"#]+)', page)
        return visitor.get(html.unescape(link[1])) if link and line.startswith(":try") and "data-checked" in page else page

    steps = steps_with_controls(lab)
    for number in range(1, max(steps) + 1):
        if number in steps:
            controls, source = steps[number]
            for shown_line in re.findall(r'id="line-(\d+)"', page.partition('id="controls"')[0]):
                send(f":{shown_line}")
            results = []
            for line in tries(controls):
                shown = send(line)
                row = re.search(r'<tr id="try-\d+" class="current.*?try-verdict (\w+)">(.*?)</td>', shown, re.DOTALL)
                assert row, f"Step {number}: {line} has no verdict."
                results.append(row[1] == "done")
                verdict = text(row[2]).lstrip("× ")
                problems = [*caption_problems(shown, verdict, results[-1]), *figure_problems(shown, source)]
                found += [f"Step {number}, {line}: {problem}" for problem in problems]
                if len(results) > 1 and not results[-1]:
                    break
            assert not all(results), f"No try of step {number} fails."
            send(":restart")
        if number < max(steps):
            for line in (":solution run", ":check", ":next"):
                send(line)
            assert f'data-step="{number + 1}"' in page, f"Step {number} does not lead on."
    assert not found, "\n".join(found)
