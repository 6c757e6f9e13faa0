"""Invalid options are refused with MongoDB's error codes."""

import pytest

pytestmark = pytest.mark.slow

TEXT, SPHERE, PLANE, WILDCARD = {"a": "text"}, {"a": "2dsphere"}, {"a": "2d"}, {"$**": 1}
ENGINES = [
    ({"wiredTiger": 1}, 2),
    ({"other": {}}, 72),
    ({"wiredTiger": {"other": 1}}, 72),
    ({"wiredTiger": {"configString": 1}}, 14),
    ({"wiredTiger": {"configString": "block_compressor=zlib"}}, None),
]


def test_options_of_indexes(database):
    db = database("options")
    db.create_collection("items")
    for key, options, code in [
        (TEXT, {"textIndexVersion": 4}, 67),
        (TEXT, {"weights": 1}, 14),
        (TEXT, {"weights": {"a": "high"}}, 67),
        (TEXT, {"weights": {"a": 0}}, 67),
        (TEXT, {"weights": {"a": 100_000}}, 67),
        (TEXT, {"default_language": "latin"}, 67),
        (TEXT, {"language_override": 1}, 14),
        (TEXT, {"collation": {"locale": "en"}}, 67),
        (SPHERE, {"2dsphereIndexVersion": 9}, 67),
        (PLANE, {"bits": 33}, 72),
        (PLANE, {"bits": "many"}, 14),
        (PLANE, {"min": "low"}, 14),
        (PLANE, {"min": 5, "max": 1}, 72),
        (PLANE, {"min": 200}, 72),
        ({"b": 1} | PLANE, {}, 16801),
        ({"b": "2d"} | PLANE, {}, 16800),
        ({"b": "text"} | PLANE, {}, 67),
        (WILDCARD, {"sparse": True}, 67),
        (WILDCARD, {"expireAfterSeconds": 1}, 67),
        (WILDCARD, {"wildcardProjection": 1}, 14),
        (WILDCARD, {"wildcardProjection": {}}, 9),
        (WILDCARD, {"wildcardProjection": {"a": 1, "b": 0}}, 31254),
        (WILDCARD, {"wildcardProjection": {"a": 0, "b": 1}}, 31253),
        (WILDCARD, {"wildcardProjection": {"_id": 1, "a": 0}}, None),
        ({"a.$**": 1}, {"wildcardProjection": {"a": 1}}, 9),
        ({"a": 1}, {"wildcardProjection": {"a": 1}}, 2),
        ({"a": 1}, {"weights": {"a": 1}}, 67),
        ({"a": 1}, {"storageEngine": 1}, 67),
        *[({"a": 1}, {"storageEngine": engine}, code) for engine, code in ENGINES],
    ]:
        reply = db.command("createIndexes", "items", indexes=[{"key": key, "name": "new"} | options], check=False)
        assert reply.get("code") == code, (key, options, reply)
        assert ("new" in db.items.index_information()) == (code is None)
        db.items.drop_indexes()


def test_options_of_collections(database):
    db = database("options")
    for options, code in [
        ({"storageEngine": 1}, 14),
        *[({"storageEngine": engine}, code) for engine, code in ENGINES],
        *[({"indexOptionDefaults": {"storageEngine": engine}}, code) for engine, code in ENGINES],
        ({"indexOptionDefaults": {"other": 1}}, 40415),
        ({"idIndex": 1}, 14),
        ({"idIndex": {"key": {"a": 1}, "name": "_id_"}}, 2),
        ({"idIndex": {"key": {"_id": 1}, "name": "_id_"}}, None),
        ({"autoIndexId": False}, 50001),
        ({"temp": True}, 72),
    ]:
        assert db.command("create", "items", check=False, **options).get("code") == code, options
        db.items.drop()


def test_options_of_lists(database):
    db = database("options")
    db.create_collection("items")
    for value, code in [(True, None), (1, 14)]:
        assert db.command("listCollections", nameOnly=value, check=False).get("code") == code
        assert db.command("listCollections", authorizedCollections=value, check=False).get("code") == code
    for value, code in [(True, None), ("yes", 14)]:
        assert db.client.admin.command("listDatabases", authorizedDatabases=value, check=False).get("code") == code
        assert db.command("listIndexes", "items", includeBuildUUIDs=value, check=False).get("code") == code
