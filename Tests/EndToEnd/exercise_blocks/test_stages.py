"""The stages of a pipeline and the hints for typical mistakes, at a terminal."""

import pytest

from .sample import LAB_ID, RIGHT

CHEAP = "{ $match: { price: 1 } }"
DOUBLE = '{ $set: { twice: { $multiply: ["$price", 2] } } }'


def play(program, *lines):
    """Returns the output on one line."""
    result = program.run("run", LAB_ID, "--learner", "Ada", "--script", "-", input="\n".join(lines))
    return " ".join((result.stdout + result.stderr).split())


def pipeline(*stages):
    return ":code db.items.aggregate([\n" + ",\n".join(stages) + "\n])"


@pytest.mark.parametrize("third", ["{ $having: {} }", '{ $set: { a: { $toInt: "$name" } } }'])
def test_an_error_points_to_its_stage_and_keeps_the_earlier_ones(program, third):
    output = play(program, pipeline(CHEAP, DOUBLE, third, "{ $limit: 1 }"))
    assert f"{third}, ^ MongoServerError" in output
    assert "items 2 documents 1 $match 1 document 2 $set 1, adds twice" in output
    assert "fails 4 $limit not run Stage 3 fails. This is its input" in output
    assert "twice (new)" in output


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        ([pipeline(CHEAP, '{ $unwind: "$tags" }', DOUBLE)], "Stage 2 leaves no documents. This is its input"),
        ([pipeline(CHEAP, '{ $out: "copy" }'), ":stages"], "Output of stage 2: 1 document"),
        ([pipeline('{ $set: { a: { $range: [0, 9] } } }', '{ $unwind: "$a" }'), ":stages 2"], "10 of 18 documents"),
        ([f":code db.items.insertOne({{}}); db.items.aggregate({CHEAP})"], "items 3 documents"),
        ([f":code db.item.aggregate({CHEAP})"], "The collection item has no documents"),
        ([pipeline(CHEAP), ":stages 2"], "N is from 0 to 1"),
        ([pipeline(CHEAP), f":code {RIGHT}", ":stages"], "There are no stages"),
        ([pipeline('{ $group: { _id: "name" } }')], 'Hint: "name" is just text'),
        ([pipeline("{ $group: { _id: 1, n: { $sum: 1 } } }")], "1 $group 1 group"),
        ([":code db.items.find({ name: pencil })"], 'Hint: Text needs quotes: "pencil"'),
        ([":code db.items.find({}, { price: { $gte: 5 } })"], "Hint: Put all conditions"),
        ([":code db.items.find({}, { price: 1, name: 0 })"], "Hint: List either"),
        (["SELECT * FROM items"], "Hint: This looks like SQL. In MongoDB, write db.items.find()."),
        ([':code db.items.find({ "$price": 1 })'], "$getField or $setField. Hint: A filter names a field without"),
    ],
)
def test_feedback(program, lines, words):
    assert words in play(program, *lines)
