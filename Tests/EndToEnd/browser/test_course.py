"""The course for newcomers, the summaries of labs, and opening the browser."""

import os
import html
import re

import pytest
from support.exam import Exam
from support.browser import LEARNER
from support.server import Server
from support.visitor import Visitor
from support.waiting import eventually

from .samples import LAB, SHARED, serve

CAUTION = "Erases <i>" + "all_items_" * 12
SUMMARY = f"""rules: ["Count the **items** first."]
commands:
  - {{ command: 'db.items.find({{ name: "<b>" }})', means: Finds an item. }}
  - {{ command: db.items.drop(), means: Drops them., caution: '{CAUTION}' }}
"""

SHEET = "/courses/shops/sheet"


@pytest.fixture
def shop(tmp_path):
    """The file of a lab with a summary, which is in the course `shops`."""
    for topic in ("courses", "sample"):
        (tmp_path / "labs" / topic).mkdir(parents=True)
    (tmp_path / "labs/courses/shops.md").write_text(
        "---\ntitle: Shops\nlabs: [sample/shop]\nmodes: [lab]\n---\n"
    )
    file = tmp_path / "labs/sample/shop.md"
    file.write_text(LAB.replace("modes:", SUMMARY + "modes:"))
    return file


def joined(server: Server) -> Visitor:
    visitor = Visitor(server.port)
    visitor.post("/name", {"name": LEARNER})
    return visitor


def play(program, lines: str) -> str:
    return program.run(
        "run",
        "sample/shop",
        "--learner",
        LEARNER,
        "--data-dir",
        "data",
        "--script",
        "-",
        input=lines,
    ).stdout


def test_catalogue_starts_with_the_course(shared_site):
    """Nothing is locked, and a class that takes another course keeps its order."""
    learner, instructor = (
        joined(shared_site),
        Visitor(shared_site.port).sign_in(shared_site.instructor_link),
    )
    page = learner.get("/")
    assert (
        re.search(r'href="/labs/([^"]+)', page)[1]
        == "scale-out/overview?course=sharding"
    )
    assert "card locked" not in page and "Builds on “Choose a shard key”" in page
    for labs, course in (
        (["mongodb/sharded-cluster", "mongodb/shard-keys"], "mongodb-at-scale"),
        (["elastic/consensus", "mongodb/safe-writes"], "sharding"),
    ):
        instructor.post("/classes/1/labs", {"do": "save", "lab": labs})
        cards = re.findall(r'<h3><a href="/labs/([^"]+)', learner.get("/"))
        assert cards[:2] == [f"{lab}?course={course}" for lab in labs]


@pytest.mark.slow
def test_summary(browser, program, shop, assert_accessible):
    """A learner sees the rules when the lab is finished, and can print those of the course."""
    with serve(program) as server:
        person = browser.person(server.address, LEARNER)
        person.open("/labs/sample/shop/finish")
        assert "Count the items" not in person.text
        assert "1. Count the items first." in play(
            program, "db.items.insertOne({})\n:check\n"
        )
        person.open("/labs/sample/shop/finish")
        assert (
            "Count the items first." in person.text and '{ name: "<b>" }' in person.text
        )
        assert f"Caution: {CAUTION}" in person.text
        person.open("/courses/shops")
        person.page.get_by_role("link", name="Cheat sheet").click()
        person.page.wait_for_url(f"**{SHEET}")
        person.page.set_viewport_size({"width": 360, "height": 700})
        assert f"Caution: {CAUTION}" in person.text
        assert person.page.evaluate("() => document.documentElement.scrollWidth") <= 360
        assert_accessible(person, "The cheat sheet")
        person.page.evaluate(
            "() => { window.print = () => { document.title = 'printed' } }"
        )
        person.button("Print").click()
        assert person.page.title() == "printed"
        person.page.emulate_media(media="print")
        assert "Finds an item." in person.text and not re.search(
            "Back to the course|Free sandbox", person.text
        )


def test_summary_is_in_handouts_but_not_in_the_edition(program, shop, tmp_path):
    program.output("export", "shops", "-o", "site")
    assert (
        "Count the <strong>items</strong> first."
        in (tmp_path / "site/print.html").read_text()
    )
    play(program, "1\n")
    shop.write_text(LAB)
    assert "otherEdition" not in program.json("progress", "--data-dir", "data")[0]


def test_caution_is_text_at_a_terminal_and_in_handouts_and_changes_no_edition(
    program, shop, tmp_path
):
    program.output("export", "shops", "-o", "site")
    assert html.escape(CAUTION) in (tmp_path / "site/print.html").read_text()
    demo = program.output("run", shop, "--mode", "demo", "--plain", "--data-dir", "demo")
    assert re.search(r"Drops them\.\s+Caution: Erases\s+<i>", demo)
    play(program, "1\n")
    shop.write_text(shop.read_text().replace(f", caution: '{CAUTION}'", ""))
    assert "otherEdition" not in program.json("progress", "--data-dir", "data")[0]


def test_summary_is_linted(program, shop):
    shop.write_text(
        shop.read_text()
        .replace("**items**", "[items](nothing.md)")
        .replace(", means: Finds an item.", "")
    )
    result = program.run("lint", "labs")
    assert all(
        text in result.stdout + result.stderr
        for text in ("nothing", "Say what it does")
    )


def test_sheet_withholds_graded_work(program, shop):
    with serve(program, *SHARED) as server:
        learner, instructor = (
            joined(server),
            Visitor(server.port).sign_in(server.instructor_link),
        )
        assert "Finds an item." in learner.get(SHEET)
        form = {
            "do": "save",
            "graded": "on",
            "mode": "lab",
            "due": "2098-01-02T00:00",
            "solutions": "withheld",
        }
        instructor.post("/classes/1/labs/sample/shop", form | {"confirmed": 1})
        page = learner.get(SHEET)
        assert "when you finish this lab" in page and "Finds an item." not in page
        exam = Exam(instructor, "sample/shop")
        exam.start(learner)
        exam.change(due="2020-01-02T00:00")
        assert "Finds an item." not in learner.get(SHEET)
        assert "Finds an item." in instructor.get(SHEET)


def test_no_advice_after_giving_up(program, shop):
    before, after = play(program, ":check\n:give-up yes\n").split(":give-up yes")
    assert (
        "exactly one item" in before
        and "exactly one item" not in after
        and "given up" in after
    )


def test_open(program, tmp_path):
    """`serve --open` starts a browser only on a desktop, and always prints the URL."""
    opener, opened = tmp_path / "xdg-open", tmp_path / "opened"
    opener.write_text(f'#!/bin/sh\necho "$1" >> "{opened}"\n')
    opener.chmod(0o755)
    opened.touch()
    for display in ("", ":0"):
        env = {
            "PATH": f"{tmp_path}:{os.environ['PATH']}",
            "DISPLAY": display,
            "WAYLAND_DISPLAY": "",
        }
        with Server(program, "serve", "--open", "--workers", 1, env=env) as server:
            if display:
                eventually(opened.read_text, "the browser to start")
            assert server.stop() == 0
    assert opened.read_text() == f"{server.address}/\n"


def test_sharding_is_still_a_label_for_other_labs(program, shop):
    options = ("--course", "sharding", "--learner", LEARNER, "--data-dir", "data")
    program.output(
        "run", "sample/shop", *options, "--script", "-", input=":solution run\n:check\n"
    )
    program.output("submit", "sample/shop", *options, "-o", "a.submission")
