"""Exercises on a class server."""

import csv
import html
import re

import pytest
from support.learners import Learner
from support.server import Server
from support.visitor import Visitor
from support.writing import PATH, Exam

from .sample import LAB_ID, LIST_OF_IDS, RIGHT, STARTER, secrets
from .sheet import exercise, write


@pytest.fixture
def server(program):
    with Server(program, "serve", "--host", "127.0.0.1", "--data-dir", "data") as server:
        yield server


@pytest.fixture
def learner(server):
    learner = Learner("Ada")
    learner.path = PATH
    return learner.enter(server)


def run(learner, code):
    """Presses Run code, and returns the page."""
    learner.press("code", number=1, code=code)
    learner.inputs += 1
    return learner.page()


def test_an_exercise_counts_in_the_grade_and_staff_see_its_code(server, learner):
    assert secrets(run(learner, STARTER)) == {"row", "advice"}
    run(learner, RIGHT)
    learner.type(":check")
    assert secrets(learner.page("/submission")) == set()

    instructor = Visitor(server.port).sign_in(server.instructor_link)
    _maximum, grades = csv.DictReader(instructor.get("/classes/1/grades.csv?form=plain").splitlines())
    assert grades[LAB_ID] == "4"
    person = re.search(r"/classes/1/people/\d+", instructor.get("/classes/1/gradebook"))[0]
    for number, code in enumerate((STARTER, RIGHT), 1):
        assert f"{code}</textarea>" in html.unescape(instructor.get(f"{person}{PATH}?input={number}"))


def test_an_exam_shows_only_the_learners_own_result(server, learner):
    Exam(server).start(learner)
    assert secrets(learner.page()) == set()
    pages = [run(learner, STARTER)]
    learner.type(f":code {STARTER}")
    learner.type(":check")
    pages.append(learner.page())
    server.stop()
    pages.append(learner.enter(server.start().wait_until_ready()).page())
    assert [("pencil" in page, secrets(page)) for page in pages] == [(True, set())] * 3

    page = run(learner, f"print({RIGHT}.toArray()); {LIST_OF_IDS}")
    assert "with a new item" not in page
    assert secrets(page) == {"row"}


def test_an_exam_shows_stages_and_says_that_the_shell_is_not_graded(server, learner):
    Exam(server).start(learner)
    learner.type(RIGHT)
    learner.type(":check")
    assert "The shell does not grade exercises" in learner.page()
    page = run(learner, "db.items.aggregate({ $match: { price: 1 } })")
    assert "Output of stage 1" in page
    assert [words for words in ("Expected", "secret-advice", "does not grade") if words in page] == []


@pytest.fixture
def writing_lab(lab, program):
    write(program, exercise("db.orders.updateOne({ _id: 3 }, { $set: { 'secret-field': 'secret-value' } })"))


def test_an_exam_shows_only_the_learners_own_change(writing_lab, server, learner):
    Exam(server).start(learner)
    assert secrets(learner.page() + run(learner, "1") + run(learner, "nothing()")) == set()
    page = run(learner, "db.orders.updateOne({ _id: 3 }, { $set: { name: '<i>' } })")
    assert "cy → &quot;&lt;i&gt;" in page
    assert "data-mark" not in page
    assert secrets(page) == set()


def test_the_lab_on_queries_is_recommended_but_no_course_requires_it(program, learner):
    for path in ("/", "/courses/sharding", "/courses/scale-out", "/courses/mongodb-at-scale"):
        assert re.search(r'([Ss]tart with|do) <a [^>]*href="/labs/mongodb/documents"', learner.get(path)), path
    assert not any("mongodb/documents" in course["labs"] for course in program.json("list", "--courses"))
    assert "Start with Your first MongoDB queries." in " ".join(
        program.run("run", "--course", "sharding", "--script", "-").stdout.split()
    )
