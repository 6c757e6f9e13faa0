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
