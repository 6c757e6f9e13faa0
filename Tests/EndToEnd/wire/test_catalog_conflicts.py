"""A transaction uses a collection that was created, or got an index, after its first statement."""

import pytest
from pymongo.errors import OperationFailure
from pymongo.read_concern import ReadConcern

pytestmark = pytest.mark.slow

STATEMENTS = {
    "insert": lambda items, session: items.insert_one({}, session=session),
    "update": lambda items, session: items.update_one({"absent": 1}, {"$set": {"a": 1}}, session=session),
    "delete": lambda items, session: items.delete_many({"absent": 1}, session=session),
    "find": lambda items, session: items.find_one(session=session),
}


def outcome(db, name, is_new, level="local"):
    db.users.insert_one({})
    if not is_new:
        db[name].insert_one({})
    with db.client.start_session() as session:
        session.start_transaction(ReadConcern(level))
        db.users.find_one(session=session)
        db[name].create_index("sku")
        try:
            STATEMENTS[name](db[name], session)
            session.commit_transaction()
        except OperationFailure as error:
            assert error.has_error_label("TransientTransactionError")
            assert db[name].count_documents({}) == (0 if is_new else 1)
            return error.code if session.in_transaction else f"{error.code} at commit"
    return "ok"


@pytest.mark.parametrize("is_new, level, expected", [
    (False, "local", [112, 112, 112, 246]),
    (True, "local", [246, 246, 246, 246]),
    (True, "snapshot", ["112 at commit", "ok", "ok", "ok"]),
])
def test_through_a_router(database, is_new, level, expected):
    db = database("conflicts")
    assert [outcome(db, name, is_new, level) for name in STATEMENTS] == expected


@pytest.mark.parametrize("is_new, expected", [
    (False, [112, 112, 112, "ok"]),
    (True, ["112 at commit", "ok", "ok", "ok"]),
])
def test_in_a_replica_set(start, is_new, expected):
    db = start("--shards", 0).client().conflicts
    assert [outcome(db, name, is_new) for name in STATEMENTS] == expected


def test_names_that_differ_only_in_their_encoding_share_no_locks(database):
    db = database("conflicts")
    composed, decomposed = db.create_collection("caf\u00e9"), db.create_collection("cafe\u0301")
    with db.client.start_session() as first, db.client.start_session() as second:
        with first.start_transaction(), second.start_transaction():
            composed.insert_one({"_id": 1}, session=first)
            decomposed.insert_one({"_id": 1}, session=second)
        assert composed.count_documents({}) == decomposed.count_documents({}) == 1
