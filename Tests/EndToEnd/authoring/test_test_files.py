"""Every command for authors reads NAME.test.md with its lab."""

import json
import subprocess

import pytest
from support.server import Server
from support.waiting import eventually

from .author import LAB, TASK, block, lab, preview_page

FILE = "labs/shop/a.test.md"
WRONG = block('shell wrong "two at once"', "db.items.insertMany([{}, {}])")
TESTS = "## Fill it\n\n" + WRONG + block('claim "It starts empty"', "db.items.countDocuments() == 0")
FALSE_CLAIM = TESTS.replace("== 0", "== 5")


@pytest.fixture(autouse=True)
def files(author):
    author.save(lab(TASK))
    author.save(TESTS, FILE)


def subjects(program, name):
    [report] = program.json("test", name)
    return {result["subject"] for result in report["results"]}


def test_it_is_neither_a_lab_nor_part_of_the_edition(author, program):
    assert author.run("lint") == ""
    assert subjects(program, "labs") >= {"two at once", "It starts empty"}
    author.save(lab(TASK + WRONG), "other/labs/shop/a.md")
    assert program.json("list") == program.json("list", "--labs", "other")


def test_with_front_matter_it_is_a_lab(author, program):
    author.save(lab(TASK), FILE)
    assert {report["lab"] for report in program.json("test", "labs")} == {"shop/a", "shop/a.test"}


@pytest.mark.parametrize(("text", "line", "message"), [
    (TESTS.replace("Fill it", "Fill in"), 1, "Did you mean `Fill it`?"),
    (TESTS.replace("insertMany", "insertMony"), 4, "insertMany"),
    (TESTS + block("hint", "Count."), 11, "Move this block to the lab"),
    (TESTS + WRONG, 11, "on line 3 "),
    (WRONG, 1, "belongs to no step"),
], ids=["heading", "command", "block", "duplicate", "no heading"])
def test_lint_points_into_it(author, text, line, message):
    unsaved = author.run("lint", "-", "--name", FILE, input=text, status=1)
    assert unsaved.startswith(f"{FILE}:{line}:")
    assert message in unsaved
    author.save(text, FILE)
    for name in ("labs", LAB, FILE):
        assert author.run("lint", name, status=1) == unsaved


def test_fails_is_optional_with_two_checks(author):
    author.save(lab(TASK + block('check "Item 1"', "db.items.findOne({ _id: 1 }) != null")))
    assert author.run("lint") == ""
    author.run("test", LAB)


def test_reports_point_into_it(author):
    author.save(FALSE_CLAIM.replace("{}, {}", "{}").replace("\n", "\r\n"), FILE)
    text = author.run("test", FILE, "--keep-going", "--junit", "report.xml", status=1)
    assert f"{FILE}:3: Fill it: wrong answer" in text
    assert f"{FILE}:8: Fill it: claim" in text
    assert f'file="{FILE}" line="8"' in author.read("report.xml")
    [report] = json.loads(author.run("test", LAB, "--json", status=1))
    assert [(result["path"], result["line"]) for result in report["results"] if result.get("failure")] == [(FILE, 3)]


def test_it_is_packed_installed_and_copied(author, program):
    author.run("pack", "shop/a")
    (program.folder / "labs").rename(program.folder / "sources")
    author.run("add", "shop-a.labs")
    assert "two at once" in subjects(program, "shop/a")
    author.run("new", "mine/b", "--from", "shop/a")
    assert author.read("labs/mine/b.test.md") == TESTS


def test_only_the_answer_key_has_its_wrong_answers(author):
    author.run("export", "shop/a", "-o", "sheet")
    author.run("export", "shop/a", "-o", "key", "--answers")
    assert "two at once" not in author.read("sheet/print.html").lower()
    assert "two at once" in author.read("key/print.html").lower()


def test_the_preview_follows_it(author, program):
    with Server(program, "preview", "shop/a") as server:
        assert "two at once" in preview_page(server)
        author.save(TESTS.replace("two at once", "a pair of items"), FILE)
        eventually(lambda: "a pair of items" in preview_page(server), "the new title", interval=0.1)


def test_watch_notices_when_it_is_created(author, program):
    (program.folder / FILE).unlink()
    with (program.folder / "log").open("w") as log:
        process = program.start("test", LAB, "--watch", stdout=log, stderr=subprocess.STDOUT)
    try:
        eventually(lambda: "passed" in author.read("log"), "the first run")
        author.save(FALSE_CLAIM, FILE)
        eventually(lambda: f"{FILE}:8: " in author.read("log"), "the second run")
    finally:
        process.kill()
        process.wait()
