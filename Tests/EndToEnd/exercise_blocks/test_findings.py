"""What `test` finds in exercises."""

import re

import pytest

from .sample import LAB_ID
from .sheet import block, exercise, variant, write

LARGE = "db.orders.find({ total: { $gt: 10 } })"
NAMES = "db.orders.find({}, { name: 1 })"


def check(program, blocks, *options):
    write(program, blocks.replace('"Task"', 'hardcoded="These tests are about other findings." "Task"'))
    done = program.run("test", LAB_ID, *options)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


@pytest.mark.parametrize(
    ("blocks", "names"),
    [
        (exercise(LARGE), {"total.$gte"}),
        (exercise(LARGE, "equivalent=total.$gte"), set()),
        (exercise(LARGE) + variant("db.orders.insertOne({ total: 10 })"), set()),
        (exercise("db.orders.find().sort({ total: 1 }).limit(5)", "order=total"), {"no-sort", "no-limit"}),
        (exercise("db.orders.find({ total: { $gte: 20, $lt: 99 } })"), {"no-total.$lt", "total.$lte"}),
        (exercise("db.orders.find({ $or: [{ 'to.city': 'Rome' }, { name: 'cy' }] })"), {"no-$or.name"}),
        (exercise("db.orders.aggregate([{ $match: { name: /./ } }, { $unwind: '$to' }])"), {"no-name", "no-$unwind"}),
        (exercise("db.orders.updateMany({ name: 'cy' }, { $set: { total: 0 } })"), {"one"}),
        (exercise("db.orders.deleteMany({ name: 'cy', 'to.city': 'Rome' })"), {"one", "no-to.city"}),
        (exercise("db.orders.deleteOne({ name: 'ann' })"), {"no-name"}),
        (exercise("db.orders.count({ name: 'di' })"), set()),
        (exercise("db.orders.aggregate([{ $set: { at: '$$NOW' } }])"), set()),
        (exercise("db.orders.find().limit(2)", "order=$natural"), set()),
        (exercise(NAMES, "ignore=_id,to.zip"), set()),
    ],
    ids=lambda value: " ".join(sorted(value)) if isinstance(value, set) else "",
)
def test_near_misses_are_warnings(program, blocks, names):
    status, text = check(program, blocks)
    assert status == 0, text
    assert set(re.findall(r"`equivalent=(\S+)`", text)) == names
    assert text.count("Warning:") == len(names), text


@pytest.mark.parametrize(
    ("blocks", "status", "words"),
    [
        (exercise(NAMES), 0, "Add `ignore=_id`"),
        (exercise(NAMES, "ignore=to.zipp"), 1, "Did you mean `to.zip`?"),
        (exercise(NAMES, "anyname=total"), 1, "no field `total`"),
        (exercise(LARGE, "equivalent=no-sort"), 0, "no near miss `no-sort`"),
        (exercise(LARGE, 'budget="documentsRead: 1"'), 1, "documents (budget: 1)"),
        (exercise(LARGE, 'budget="documentRead: 1"'), 2, "Did you mean `documentsRead`?"),
        (exercise(LARGE, 'budget="shards: -1"'), 2, "a whole number, 0 or more"),
        (exercise(LARGE, "keep"), 0, "`keep` has no effect"),
        (exercise(LARGE) + variant("db.Orders.updateMany({}, { $set: { total: 1 } })"), 0, "changes nothing"),
        (exercise(LARGE) + variant("db.Orders.insertOne({ total: 10 })"), 0, "changes nothing"),
        (exercise("db.orders.deleteOne({ name: 'di' })"), 0, "changes no data"),
        (exercise("db.orders.deleteOne({ 'to.city': 'Rome' })"), 1, "depends on the order"),
        (exercise("db.log.insertOne({ due: new Date(Date.now() + 60000) })"), 0, "depends on when it runs"),
    ],
    ids=lambda value: "" if "\n" in str(value) else None,
)
def test_findings(program, blocks, status, words):
    found, text = check(program, blocks, "--strict")
    assert words in text
    assert found == status


def test_answers_that_delete_different_documents_disagree(program):
    blocks = exercise("db.orders.deleteOne({ _id: 3 })") + block("exercise answer", "db.orders.deleteOne({})")
    status, text = check(program, blocks)
    assert "disagrees" in text
    assert status == 1


def test_an_ungraded_write_is_a_warning(program):
    blocks = exercise("db.orders.updateMany({}, { $inc: { total: 1 } })", "ignore=total")
    assert "code that changes nothing has the same effect" in check(program, blocks)[1]
