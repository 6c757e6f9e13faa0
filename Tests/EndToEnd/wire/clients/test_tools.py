"""mongoimport, mongoexport, mongodump, mongorestore and mongostat."""

import datetime
import json

import bson
import pytest
from bson import json_util

DOCUMENTS = [
    {
        "_id": n,
        "name": f"Größe {n}",
        "price": bson.Decimal128(f"{n}.50"),
        "stock": bson.Int64(n),
        "added": datetime.datetime(2026, 3, 1) + datetime.timedelta(hours=n),
        "tags": ["a", {"b": bytes([n % 256])}],
    }
    for n in range(2500)
]


def indexes(collection):
    return sorted(collection.list_indexes(), key=lambda index: index["name"])


@pytest.fixture
def tool(cluster, call):
    return lambda name, *arguments: call(name, "--uri", cluster.uri, *arguments)


@pytest.mark.slow
def test_mongoimport_and_mongoexport_keep_every_value(db, tmp_path, tool):
    lines = [json_util.dumps(document, json_options=json_util.CANONICAL_JSON_OPTIONS) for document in DOCUMENTS]
    (tmp_path / "items.json").write_text("\n".join(lines))
    tool("mongoimport", "-d", db.name, "-c", "items", "--numInsertionWorkers", "3", "items.json")
    exported = tool("mongoexport", "-d", db.name, "-c", "items", "--sort", '{"_id": 1}', "--jsonFormat", "canonical")
    assert [json.loads(line) for line in exported.splitlines()] == [json.loads(line) for line in lines]


@pytest.mark.slow
def test_mongoimport_merges_csv(db, tmp_path, tool):
    db.items.insert_one({"_id": 1, "name": "old", "kept": True})
    (tmp_path / "items.csv").write_text('_id,name\n1,new\n2,"a, b"\n')
    tool("mongoimport", "-d", db.name, "-c", "items", "--type", "csv", "--headerline", "--mode", "merge", "items.csv")
    exported = tool(
        "mongoexport", "-d", db.name, "-c", "items", "--type", "csv", "-f", "_id,name,kept", "--sort", '{"_id": 1}'
    )
    assert exported == '_id,name,kept\n1,new,true\n2,"a, b",\n'


def test_mongodump_and_mongorestore_keep_documents_indexes_and_options(db, tool, database):
    db.items.insert_many(DOCUMENTS)
    db.items.create_index([("name", 1), ("added", -1)], partialFilterExpression={"stock": {"$gt": 5}})
    db.create_collection("users", validator={"name": {"$type": "string"}})
    db.users.create_index("name", unique=True, collation={"locale": "en", "strength": 2})
    db.users.insert_one({"_id": 1, "name": "First"})
    db.create_collection("log", capped=True, size=4096)
    db.create_collection("few", viewOn="items", pipeline=[{"$match": {"stock": {"$lt": 3}}}])
    copy = database("copy")
    tool("mongodump", "-d", db.name, "--gzip", "--archive=shop.archive")
    for _ in range(2):
        tool(
            "mongorestore",
            "--gzip",
            "--archive=shop.archive",
            "--drop",
            "--nsFrom",
            f"{db.name}.*",
            "--nsTo",
            f"{copy.name}.*",
        )
    for name in ("items", "users", "log", "few"):
        assert list(copy[name].find().sort("_id")) == list(db[name].find().sort("_id")), name
        assert copy[name].options() == db[name].options(), name
        if name != "few":
            assert indexes(copy[name]) == indexes(db[name]), name


@pytest.mark.slow
def test_mongodump_of_the_whole_cluster(db, tmp_path, tool):
    db.items.insert_many(DOCUMENTS[:10])
    tool("mongodump", "--out", "dump")
    dumped = bson.decode_all((tmp_path / "dump" / db.name / "items.bson").read_bytes())
    assert sorted(dumped, key=lambda document: document["_id"]) == DOCUMENTS[:10]
    assert (tmp_path / "dump/config/chunks.bson").stat().st_size


@pytest.mark.slow
def test_mongostat_shows_operations_and_connections(db, tool):
    db.items.insert_many(DOCUMENTS[:10])
    output = tool("mongostat", "--json", "--rowcount", "1", "-O", "opcounters.insert=inserted", "1")
    (row,) = json.loads(output).values()
    assert int(row["inserted"]) >= 10
    assert int(row["conn"]) >= 2
