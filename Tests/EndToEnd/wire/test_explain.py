"""Replies of explain that the conformance scenarios do not compare."""


def test_explains_a_pipeline_without_a_collection(database):
    db = database("explained")
    db.create_collection("items")
    match = {"$match": {"a": {"$gt": 1}}}
    pipeline = [{"$documents": [{"a": 1}, {"a": 2}, {"a": 3}]}, match]
    (planned,) = db.command("aggregate", 1, pipeline=pipeline, explain=True)["shards"].values()
    assert planned["stages"][-1] == match
    (executed,) = db.command("explain", {"aggregate": 1, "pipeline": pipeline, "cursor": {}})["shards"].values()
    assert executed["stages"][-1]["nReturned"] == 2
