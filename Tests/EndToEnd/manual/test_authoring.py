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
    """Appends each example to the file that the text last named, and runs each command. `...` matches any text."""
    page, files = (ROOT / "Docs/write/FirstLab.md").read_text(), []
    for prose, _, language, text in re.findall(r"(?ms)(.*?)^(`{3,})(\w*)\n(.*?)^\2$", page):
        files += re.findall(r"`(\S+\.md)`:", prose)
        if language == "markdown":
            with (program.folder / files[-1]).open("a") as file:
                file.write(text)
        for command, output in re.findall(r"(?m)^\$ shardlab (.*)\n((?:[^$].*\n)*)", text):
            assert re.fullmatch(".*".join(map(re.escape, output.split("..."))), program.output(*command.split()), re.S)
    assert program.output("lint") == ""
    [report] = program.json("test", "shop/orders")
    assert {result["kind"] for result in report["results"]} >= {"output", "exercise", "solution", "wrong", "claim"}
    search = ':code db.orders.find({ customer: "Ada" })'
    played = program.run("run", "shop/orders", "--step", 2, "--script", "-", input=search)
    assert "not with another large order" in played.stdout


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
