"""Questions and advice that wait until the learner has named the cause."""

import json
import re

import pytest
from playwright.sync_api import expect
from support.browser import LEARNER

from .samples import serve, write_lab

CAUSE = """```quiz points=2
ask: What has failed?
options:
  - { text: A part, rightIn: [disk, link], why: They work. }
  - { text: Nothing, why: Something has., last: true }
```
"""
LINK = "```quiz case=link\nask: Which secret link?\ntext: north\n```\n"
GUARD = "  //> if (!causeKnown) A fault is left.\n"
LAB = f"""---
title: An outage
sandbox: {{ shards: 1 }}
cases:
  - {{ id: disk, title: Disk, observe: 'db.disk.countDocuments() == 1' }}
  - {{ id: link, title: Link, observe: 'db.link.countDocuments() == 1' }}
---

```shell setup case=disk
db.disk.insertOne({{}})
```

```shell setup case=link
db.link.insertOne({{}})
```

## Find

```step
points: 5
```

{CAUSE}
```quiz case=disk
ask: Which secret disk?
text: north
```

{LINK}
## Fix

```step
allow: [documents.delete(test.disk), documents.delete(test.link)]
```

```check "No fault"
// shortcut ok: deleting is the repair
db.disk.countDocuments() + db.link.countDocuments() == 0
{GUARD}  //> if (db.disk.countDocuments() > 0) Replace the disk.
  //> else Replace the link.
```

```shell solution
for (const name of ["disk", "link"]) db[name].drop()
```
"""


def play(program, lines, *options):
    return program.run("run", "shop/first", "--case", "link", "--script", "-", *options, input=lines).stdout


@pytest.mark.slow
@pytest.mark.parametrize("scripts", [True, False])
def test_the_page_shows_the_question_after_the_right_answer(browser, program, tmp_path, scripts):
    write_lab(tmp_path, LAB)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, java_script_enabled=scripts, cards=True)
        person.open("/labs/shop/first")
        for line in (":answer 2 north", ":answer 1 2", ":check"):
            person.type(line)
        assert "secret" not in person.page.content()
        person.page.get_by_label("A part").check()
        person.page.get_by_role("button", name="Answer question 1").click()
        expect(person.page.get_by_role("group", name=re.compile("Which secret"))).to_be_visible()
        assert not person.faults


def test_the_terminal_and_the_files_of_a_learner(program, tmp_path):
    write_lab(tmp_path, LAB)
    for options in ((), ("--json",)):
        hidden = play(program, ":answer 2 north\n:check\n:give-up yes\n:text 1\n", "--step", 1, *options)
        assert "Answer question 1 first." in hidden
        assert "secret" not in hidden
    solved = play(program, ":answer 1 1\n:answer 2 north\n:check\n:next\n:check\n", "--step", 1, "--json")
    records = {record["type"]: record for record in map(json.loads, solved.splitlines())}
    assert "Which secret link?" in records["question"]["text"]
    assert records["end"]["points"] == 5
    assert "Replace the link." in solved
    assert "2 questions (5)" in program.output("show", "shop/first")

    def written(*command):
        output = tmp_path / "".join(command)
        program.output(*command, "shop/first", "-o", output)
        return "".join(file.read_text() for file in (output.rglob("*.html") if output.is_dir() else [output]))

    handout = written("export")
    assert "Answer question 1 first." in handout
    assert "Which secret" not in handout
    assert set(re.findall(r"Which secret (\w+)", written("export", "--answers"))) == {"disk", "link"}
    for line, is_shown in ((":check", False), (":answer 1 1", True)):
        program.run("run", "shop/first", "--script", "-", input=line + "\n")
        assert ("Which secret" in written("report")) == is_shown


@pytest.mark.parametrize(("guard", "warns"), [(GUARD, False), ("", True), ("// leak ok: it is a symptom\n", False)])
def test_advice_that_reveals_the_case_is_a_warning(program, tmp_path, guard, warns):
    write_lab(tmp_path, LAB.replace(GUARD, guard))
    assert ("The advice reveals the case." in program.output("test", "shop/first", "--strict")) == warns


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (LINK, "", "no version for the case `link`"),
        ("quiz case=link", "quiz case=link points=3", "The points of this question reveal the case"),
        ("quiz case=link", "quiz case=lnk", "Unknown case `lnk`"),
        ("rightIn: [disk, link]", "right: true", "This quiz reveals the case"),
        (CAUSE, "", "cannot wait"),
        ("ask: What has", "predict: true\nask: What has", "cannot wait"),
        ("text: north", "model: North.", "`case=` does not apply to a written answer"),
    ],
    ids=["missing", "points", "unknown", "no cause", "first", "prediction", "written"],
)
def test_lint(program, tmp_path, old, new, message):
    write_lab(tmp_path, LAB.replace(old, new))
    result = program.run("lint", "labs")
    assert result.returncode == 1
    assert message in result.stdout + result.stderr
