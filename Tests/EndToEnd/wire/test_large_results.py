"""A batch is limited to 16 MB, and its cursor then stays open for the remaining documents."""

import pytest


@pytest.fixture(params=["unsharded", "sharded"])
def fill(request, database):
    """`fill(count, size)` returns a collection of `count` documents, each with a string of `size` characters."""
    collection = database("large").documents
    if request.param == "sharded":
        collection.database.client.admin.command("shardCollection", collection.full_name, key={"_id": "hashed"})

    def fill(count, size):
        collection.insert_many({"_id": number, "text": "x" * size} for number in range(count))
        return collection

    return fill


def ids(cursor):
    return [document["_id"] for document in cursor]


def test_cursors_return_every_document(fill):
    collection, everything = fill(20, 1_000_000), list(range(20))
    assert sorted(ids(collection.find())) == everything
    assert sorted(ids(collection.find(batch_size=20))) == everything
    assert len(set(ids(collection.find(limit=18)))) == 18
    assert ids(collection.find(sort={"_id": -1})) == everything[::-1]
    assert ids(collection.find(sort={"_id": 1}, skip=1, limit=18, batch_size=18)) == everything[1:19]
    assert sorted(ids(collection.aggregate([]))) == everything
    assert ids(collection.aggregate([{"$sort": {"_id": 1}}, {"$limit": 18}], batchSize=18)) == everything[:18]


@pytest.mark.slow
def test_a_default_first_batch_of_101_documents_is_limited_in_size(fill):
    assert sorted(ids(fill(101, 200_000).find())) == list(range(101))


@pytest.mark.slow
@pytest.mark.parametrize("options", [{}, {"batchSize": 20}], ids=["default", "batchSize"])
def test_get_more_is_limited_in_size(fill, options):
    db = fill(20, 1_000_000).database
    with db.client.start_session() as session:
        cursor = db.command("find", "documents", sort={"_id": 1}, batchSize=0, session=session)["cursor"]
        batches = []
        while cursor["id"] and len(batches) < 20:
            cursor = db.command("getMore", cursor["id"], collection="documents", session=session, **options)["cursor"]
            batches.append(ids(cursor["nextBatch"]))
    assert max(map(len, batches)) <= 16
    assert sum(batches, []) == list(range(20))


@pytest.mark.slow
def test_a_single_batch_is_truncated_and_closes_its_cursor(fill):
    db = fill(20, 1_000_000).database
    cursor = db.command("find", "documents", sort={"_id": 1}, singleBatch=True)["cursor"]
    assert (ids(cursor["firstBatch"]), cursor["id"]) == (list(range(16)), 0)


@pytest.mark.slow
def test_documents_with_one_shard_key_are_cut(database):
    collection = database("large").documents
    collection.database.client.admin.command("shardCollection", collection.full_name, key={"key": 1})
    collection.insert_many({"_id": number, "key": 1, "text": "x" * 1_000_000} for number in range(20))
    assert len(collection.database.command("find", "documents", filter={"key": 1})["cursor"]["firstBatch"]) == 16
    assert sorted(ids(collection.find({"key": 1}))) == list(range(20))


@pytest.mark.slow
def test_a_list_of_collections_is_cut(database):
    db, names = database("large"), [f"view{number:02}" for number in range(20)]
    for name in names:
        db.create_collection(name, viewOn="documents", pipeline=[{"$match": {"text": "x" * 1_000_000}}])
    options = {"filter": {"type": "view"}}
    assert len(db.command("listCollections", **options)["cursor"]["firstBatch"]) == 16
    assert sorted(view["name"] for view in db.list_collections(**options)) == names


@pytest.mark.slow
@pytest.mark.parametrize("options", [
    {"update": {"$set": {"seen": True}}, "fields": {"text": 1, "copy": "$text"}},
    {"remove": True, "fields": {"text": 1, "copy": "$text"}},
    {"update": [{"$set": {"copy": "$text"}}]},
], ids=["updated", "removed", "stored"])
def test_find_and_modify_refuses_a_document_above_16_mb(fill, options):
    db = fill(1, 9_000_000).database
    assert db.command("findAndModify", "documents", query={"_id": 0}, check=False, **options).get("code") == 10334
