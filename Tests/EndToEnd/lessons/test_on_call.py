"""on-call: in every case, an operator's first commands agree with the dashboard."""

import json
import re
from pathlib import Path

import pytest

from support.paths import ROOT

pytestmark = pytest.mark.quick

# Each lab's main collection.
LABS = {
    "full-disk": "receipts",
    "slow-queries": "orders",
    "slow-writes": "orders",
}
COMMANDS = Path(__file__).with_name("first_commands.js").read_text()


def cases():
    for lab, collection in LABS.items():
        path = ROOT / "labs" / "on-call" / f"{lab}.md"
        for case in re.findall(r"^  - id: (\S+)$", path.read_text(), re.MULTILINE):
            yield pytest.param(path, case, collection, id=f"{lab}-{case}")


@pytest.mark.parametrize(("path", "case", "collection"), list(cases()))
def test_first_commands_agree_with_the_dashboard(program, path, case, collection):
    script = f"const collection = {collection!r}\n{COMMANDS}"
    result = program.run("run", path, "--case", case, "--seed", 1, "--script", "-", input=script)
    figures = [json.loads(line) for line in result.stdout.splitlines() if line.startswith('{"name"')]
    assert [figure["name"] for figure in figures[-1:]] == ["timed query"], result.stdout[-2000:] + result.stderr
    for figure in figures:
        assert figure["shell"] == pytest.approx(figure["dashboard"], rel=0.05, abs=figure["margin"]), figure["name"]
