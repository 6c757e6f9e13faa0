"""Follows Docs/write/Cases.md: saves each part of its lab, and runs each command that it shows with its output."""

import re

from support.paths import ROOT


def test_the_page_builds_a_lab_with_cases(program):
    lab = program.folder / "labs/web/failing.md"
    lab.parent.mkdir(parents=True)
    parts, statuses = [], []
    page = (ROOT / "Docs/write/Cases.md").read_text()
    for _, language, text in re.findall(r"(?ms)^(`{3,})(\w*)\n(.*?)^\1$", page):
        if language == "markdown":
            parts.append(text)
            lab.write_text("\n".join(parts))
        for command, output in re.findall(r"(?m)^\$ shardlab (.*)\n((?:[^$].*\n)*)", text):
            result = program.run(*command.split())
            assert re.fullmatch(".*".join(map(re.escape, output.split("..."))), result.stdout + result.stderr, re.S)
            statuses.append(result.returncode)
    assert statuses == [1, 0, 0, 0]

    [report] = program.json("test", lab, "--junit", "report.xml")
    assert report["cases"] == ["slow-server", "more-load"]
    assert {result["case"] for result in report["results"]} == set(report["cases"])
    junit = (program.folder / "report.xml").read_text()
    assert 'name="other case: Fix It: add servers: case slow-server: learner-' in junit
