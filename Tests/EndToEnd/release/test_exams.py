"""Exams of 0.13.0 with rules that no released sample has. The rules are written into a copy of its store."""

import contextlib
import csv
import shutil
import sqlite3
import time

import pytest
from support.paths import RELEASED
from support.server import Server

from .test_classes import signed_in

FOLDER = RELEASED / "0.13.0"
EXAM = "bakery/exam"
# Learners A and C started at this time and a second later. They have 20 and 8 points, and the others 0.
START = 1799166052
EARLIER = f"UPDATE assignment SET due = {START - 60} WHERE lab = '{EXAM}'"


@contextlib.contextmanager
def upgraded(program, statements):
    file = program.folder / "data/progress.sqlite"
    file.parent.mkdir()
    shutil.copy(FOLDER / "progress.sqlite", file)
    with contextlib.closing(sqlite3.connect(file)) as db, db:
        db.executescript(";".join(statements))
    with Server(program, "serve", "--host", "127.0.0.1", "--workers", 1, "--data-dir", "data") as server:
        yield server


def of_learner(letter):
    return f"FROM learner WHERE name = 'Learner {letter}'"


@pytest.mark.parametrize(("statements", "grades"), [
    ([EARLIER], ["0", "0"]),
    ([EARLIER, f"INSERT INTO extension (class, person, lab, due) SELECT 1, person, '{EXAM}', {START + 600} {of_learner('A')}"],
     ["20", "0"]),
    ([EARLIER, f"INSERT INTO allowance SELECT 1, person, 1, 0 {of_learner('C')}"], ["0", "8"]),
    ([EARLIER, f"INSERT INTO exam_time SELECT 1, person, '{EXAM}', 0, {START + 600} {of_learner('C')}"], ["0", "8"]),
    ([EARLIER, f"UPDATE assignment SET closes = {START + 600}, late_percent = 50 WHERE lab = '{EXAM}'"], ["10", "4"]),
], ids=["closed", "extension", "extra days", "added minutes", "late credit"])
def test_exceptions_keep_their_grades(program, statements, grades):
    with upgraded(program, statements) as server:
        text = signed_in(server, FOLDER, "(administrator)").get("/classes/1/grades.csv?form=plain")
    rows = {row["learner"]: row[EXAM] for row in csv.DictReader(text.removeprefix("\ufeff").splitlines())}
    assert [rows["Learner A"], rows["Learner C"]] == grades


@pytest.mark.parametrize(("extra_minutes", "after_start", "added"), [(0, 0, 0), (5, 0, 5), (5, 20, 20)])
def test_a_running_exam_keeps_its_clock_and_attempts(program, extra_minutes, after_start, added):
    minutes = (int(time.time()) - START) // 60 + 30
    ends = START + 60 * (minutes + after_start) if after_start else "NULL"
    granted = f"INSERT INTO exam_time SELECT 1, person, '{EXAM}', {extra_minutes}, {ends} {of_learner('B')}"
    rules = f"due = 4070908800, minutes = {minutes}, max_attempts = 2"
    with upgraded(program, [f"UPDATE assignment SET {rules} WHERE lab = '{EXAM}'", granted]) as server:
        learner = signed_in(server, FOLDER, "Learner B")
        before = int(time.time())
        left = int(learner.get(f"/labs/{EXAM}/time"))
        assert before <= START + 60 * (minutes + added) - left <= time.time()
        page = learner.get(f"/labs/{EXAM}")
        assert "Start this lab over" in page or "Another one" in page
        assert "data-exam" not in page, "It keeps its scoring, and unlimited Checks."
