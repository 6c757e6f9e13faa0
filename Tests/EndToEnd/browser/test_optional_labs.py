"""A course is finished without its optional labs."""

import pytest
from support.browser import LEARNER
from support.visitor import Visitor

from .samples import LAB, serve

COURSE = "---\ntitle: Shops\nlabs: [shop/first, shop/extra, shop/last]\noptional: [shop/extra]\n---\n"
SOLVE = 'db.items.insertOne({ _id: "tea" })\n:check'


@pytest.fixture(autouse=True)
def course(program):
    for name, text in {"courses/shops": COURSE, "shop/first": LAB, "shop/extra": LAB, "shop/last": LAB}.items():
        file = program.folder / f"labs/{name}.md"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def solve(program, *lab: str) -> str:
    options = ("--course", "shops", "--learner", LEARNER, "--data-dir", "data", "--script", "-")
    return " ".join(program.output("run", *lab, *options, input=SOLVE).split())


def test_the_terminal_counts_only_required_labs(program):
    [listed] = [course for course in program.json("list", "--courses") if course["id"] == "shops"]
    assert (listed["optional"], listed["minutes"], listed["points"]) == (["shop/extra"], 10, 8)
    assert "1 of 2 labs, 4 points. Next is shop/last" in solve(program)
    assert "The course shops is complete: 2 of 2 labs, 8 points." in solve(program)
    extra = solve(program, "shop/extra")
    assert "An optional lab in the course shops" in extra
    assert "complete: 2 of 2 labs, 12 points." in extra


@pytest.mark.slow
def test_a_lab_outside_a_course_offers_the_optional_one_and_the_next(program):
    shown = program.output("run", "shop/first", "--learner", LEARNER, "--script", "-", input=SOLVE)
    assert "Optional in the course shops: shardlab run shop/extra" in " ".join(shown.split())
    assert "Next in the course shops: shardlab run shop/last" in " ".join(shown.split())


def test_the_pages_count_only_required_labs(program):
    solve(program)
    with serve(program) as server:
        learner = Visitor(server.port)
        learner.post("/name", {"name": LEARNER})
        page = learner.get("/courses/shops")
        assert [text for text in ("1 of 2 labs", "1 optional lab", "<b>Optional</b>") if text not in page] == []
        assert 'href="/labs/shop/last?course=shops">Next lab' in learner.get("/labs/shop/first/finish?course=shops")
        solve(program)
        assert "Course complete" in learner.get("/courses/shops")
