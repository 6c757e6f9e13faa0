"""The tables of an exercise that writes."""

import pytest
from exercise_blocks.sheet import exercise, lab_text
from support.visitor import Visitor

from .samples import serve, write_lab
from .test_editor import run, shown, start

ANSWER = "db.orders.updateMany({ 'to.city': 'Rome' }, { $inc: { total: 1 } })\ndb.log.insertOne({ at: new Date() })"


@pytest.mark.slow
@pytest.mark.parametrize("width", [1366, 390])
def test_changes_stand_beside_the_expected_ones(program, browser, assert_accessible, width):
    write_lab(program.folder, lab_text(exercise(ANSWER)))
    with serve(program) as server:
        Visitor(server.port).post("/name", {"name": "Ada"})
        person = start(browser.person(server.address, width=width, height=768, cards=True))
        titles = shown(person, ".result-table > p > b")
        assert titles.all_inner_texts() == ["To be inserted into log", "To be changed in orders"]
        assert "too few" in run(person, ANSWER.replace("Many", "One"))
        assert titles.all_inner_texts() == ["Changed in orders", "Expected", "Inserted into log", "Expected"]
        assert "30 → 31" in shown(person, "[data-mark=missing]").inner_text()
        assert_accessible(person, "A wrong change", widths=[width])
