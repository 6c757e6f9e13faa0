"""Tries what the manual says about a first lab, about packs and about feedback for wrong answers."""

import re

import pytest
from support.paths import ROOT

pytestmark = pytest.mark.quick


def example(page: str, containing: str) -> str:
    blocks = re.findall(r"(?ms)^````markdown[^\n]*\n(.*?)^````$", (ROOT / "Docs" / page).read_text())
    return next(block for block in blocks if containing in block)


def save(program, text: str, path: str = "labs/mine/a.md") -> None:
    file = program.folder / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def test_the_tutorial_builds_a_lab(program):
    lab, statuses = "", []
    page = (ROOT / "Docs/write/FirstLab.md").read_text()
    for _, language, text in re.findall(r"(?ms)^(`{3,})(\w*)\n(.*?)^\1$", page):
        if text.startswith("```shell\n"):
            lab = lab.replace(re.search(r"(?s)```shell\n.*?```\n", lab)[0], text)
        elif text.startswith("```quantity"):
            lab = lab.replace("```shell wrong", f"{text}\n```shell wrong", 1)
        elif language == "markdown":
            lab += text + "\n"
        save(program, lab, "labs/web/sizing.md")
        for command, output in re.findall(r"(?m)^\$ shardlab (test .*)\n((?:[^$].*\n)*)", text):
            result = program.run(*command.split())
            assert result.stdout + result.stderr == output
            statuses.append(result.returncode)
    assert statuses == [1, 0]
    assert program.output("lint") == ""
    assert program.output("test", "web/sizing", "--strict").startswith("web/sizing: ")


def test_the_whole_lab_passes_the_strict_tests(program):
    save(program, example("reference/LabFormat.md", "title: Add a Shard"))
    assert program.output("lint") == ""
    assert program.output("test", "mine/a", "--strict").startswith("mine/a: ")


@pytest.mark.parametrize("block", ["exercise answer", "exercise test="])
def test_the_exercises_pass_the_strict_tests(program, block):
    save(program, "---\ntitle: Parcels\nscenario: fixed\n---\n\n" + example("reference/LabFormat.md", block))
    assert program.output("lint") == ""
    assert program.output("test", "mine/a", "--strict").startswith("mine/a: ")


def test_the_smallest_lab_is_packed_installed_and_copied(program):
    for name in "ab":
        save(program, example("reference/LabFormat.md", "title: A Third Shard"), f"project/labs/mine/{name}.md")
    assert "--name" in program.run("pack", "mine/a", "--labs", "project").stderr
    program.output("add", "mine.labs", "--data-dir", "class")
    for command in (["lint"], ["test"], ["new", "other/copy", "--from"]):
        assert program.run(*command, "mine/a").returncode == 2
        program.output(*command, "mine/a", "--data-dir", "class")
    assert "passed" in program.output("test", "other/copy")


def test_only_the_answer_key_has_the_feedback(program):
    save(program, "---\ntitle: Ask\n---\n\n" + example("reference/LabFormat.md", "\nwrong:\n"))
    program.output("export", "mine/a", "-o", "sheet")
    program.output("export", "mine/a", "-o", "key", "--answers")
    assert "three members" not in (program.folder / "sheet/print.html").read_text()
    assert re.search(r"(?s)Not 6:.{0,80}three members", (program.folder / "key/print.html").read_text())
