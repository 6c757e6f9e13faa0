"""Applies the editor settings of Docs/Editors.md to a lab with mistakes."""

import json
import re
import shutil

from project import Project, example, expect
from samples import LAB, STEP

FILE = "labs/my topic/first.md"
TEXT = f"---\n{LAB}language: German\nvariables:\n  home: {{ pick: [a, b] }}\n---\n\n{STEP}"
PLACES = [(FILE, "7", "11", "error"), (FILE, "9", "3", "warning")]


def check_problem_matcher(project: Project):
    task = json.loads(example("json", "problemMatcher"))["tasks"][0]
    pattern = task["problemMatcher"]["pattern"]
    lines = project.run(task["command"], *task["args"], status=1).splitlines()
    matches = [re.search(pattern["regexp"], line) for line in lines]
    expect(all(matches), f"the problem matcher does not match {lines}")
    found = [tuple(match[pattern[part]] for part in ("file", "line", "column", "severity")) for match in matches]
    expect(found == PLACES, f"the problem matcher finds {found}")
    expect([match[pattern["code"]] for match in matches] == ["value", "variable-unused"], "it finds other rules")


def check_vim(project: Project):
    project.write("vimrc", example("vim", "makeprg"))
    row = "{_, e -> join([bufname(e.bufnr), e.lnum, e.col, e.type ==? 'w' ? 'warning' : 'error'], '|')}"

    def places(*commands: str) -> list[tuple]:
        project.write("script", "\n".join([*commands, f"call writefile(map(getqflist(), {row}), 'list')", "qall!\n"]))
        project.run("vim", "-N", "-n", "-u", "vimrc", "-i", "NONE", "--not-a-term", "-S", "script", FILE)
        return [tuple(line.split("|")) for line in project.read("list").splitlines()]

    expect((found := places("silent make")) == PLACES, f":make finds {found}")
    expect((found := places("7delete", "LabLint")) == [(FILE, "8", "3", "warning")], f":LabLint finds {found}")


def check(project: Project) -> str:
    project.write(FILE, TEXT)
    check_problem_matcher(project)
    if shutil.which("vim"):
        check_vim(project)
    else:
        print("vim: skipped, since it is not installed")
    return "editor settings work"
