"""Applies the editor settings of the docs to a lab with mistakes."""

import json
import re

from support.tools import require

from .docs import example
from .samples import LAB, STEP

FILE = "labs/my topic/first.md"
TEXT = f"---\n{LAB}language: German\nvariables:\n  home: {{ pick: [a, b] }}\n---\n\n{STEP}"
PLACES = [(FILE, "7", "11", "error"), (FILE, "9", "3", "warning")]


def test_problem_matcher_of_vs_code(project):
    project.write(FILE, TEXT)
    task = json.loads(example("json", "problemMatcher"))["tasks"][0]
    pattern = task["problemMatcher"]["pattern"]
    lines = project.run(task["command"], *task["args"], status=1).splitlines()
    matches = [re.search(pattern["regexp"], line) for line in lines]
    assert all(matches), lines
    found = [tuple(match[pattern[part]] for part in ("file", "line", "column", "severity")) for match in matches]
    assert found == PLACES
    assert [match[pattern["code"]] for match in matches] == ["value", "variable-unused"]


def test_quickfix_list_of_vim(project):
    vim = require("vim")
    project.write(FILE, TEXT)
    project.write("vimrc", example("vim", "makeprg"))
    row = "{_, e -> join([bufname(e.bufnr), e.lnum, e.col, e.type ==? 'w' ? 'warning' : 'error'], '|')}"

    def places(*commands):
        project.write("script", "\n".join([*commands, f"call writefile(map(getqflist(), {row}), 'list')", "qall!\n"]))
        project.run(vim, "-N", "-n", "-u", "vimrc", "-i", "NONE", "--not-a-term", "-S", "script", FILE)
        return [tuple(line.split("|")) for line in project.read("list").splitlines()]

    assert places("silent make") == PLACES
    assert places("7delete", "LabLint") == [(FILE, "8", "3", "warning")]
