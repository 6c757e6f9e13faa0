"""The command `profile`, and the entries of `system.profile` and of the slow query log."""

import json

import pytest
from pymongo import UpdateOne
from support.mongodb import RealCluster, connect
from support.program import Program
from support.sandbox import Sandbox

pytestmark = pytest.mark.slow

COUNTS = ["nreturned", "ninserted", "nMatched", "nModified", "nUpserted", "ndeleted", "errCode", "errName"]
PLAN = ["planSummary", "keysExamined", "docsExamined", "hasSortStage"]
SETTINGS = [
    *({"profile": level} for level in (-1, 1, 2, 3, -2, "a", None, 1.5, 0)),
    *({"profile": -1, "slowms": value} for value in (-5, "a", 20.7, 100)),
    *({"profile": 0, "sampleRate": value} for value in (0.5, 2, "a", 1)),
    {"profile": 0, "unknown": 1},
]
CHANGE = {"$set": {"c": 1}}
OPERATIONS = {
    "scan": lambda items: list(items.find({"b": 7})),
    "index": lambda items: list(items.find({"a": {"$in": [1, 5]}, "b": {"$gt": 20}})),
    "sort": lambda items: list(items.find({"a": 1}).sort("b").limit(3)),
    "covered": lambda items: list(items.find({"a": 1}, {"a": 1, "_id": 0})),
    "by-id": lambda items: items.find_one(3),
    "bad-hint": lambda items: items.database.command("find", items.name, filter={"_id": 3}, hint="none", check=False),
    "count": lambda items: items.database.command("count", items.name, query={"a": 1}),
    "distinct": lambda items: items.distinct("b", {"a": 1}),
    "aggregate": lambda items: items.count_documents({"_id": {"$lt": 9}, "b": {"$gt": 2}}),
    "early-limit": lambda items: list(items.aggregate([{"$match": {"_id": {"$lt": 40}}}, {"$limit": 3}])),
    "insert": lambda items: items.insert_many([{"_id": -1}, {"_id": -2}, {"_id": 200}]),
    "update": lambda items: items.update_many({"a": 1}, {"$max": {"b": 20}}),
    "statements": lambda items: items.bulk_write([UpdateOne({"_id": key}, CHANGE) for key in (1, 2)]),
    "upsert": lambda items: items.update_one({"_id": -1, "a": 77}, CHANGE, upsert=True, hint="a_1"),
    "delete": lambda items: items.delete_many({"b": {"$gt": 40}}),
    "delete-by-id": lambda items: items.delete_one({"_id": 3}),
    "find-and-modify": lambda items: items.find_one_and_update({"_id": 3}, CHANGE),
    "long-filter": lambda items: list(items.find({"b": {"$in": list(range(600))}}, comment="mine")),
    "update-comment": lambda items: items.update_many({"a": 1}, CHANGE, comment="mine"),
    "delete-comment": lambda items: items.delete_many({"a": 1}, comment="mine"),
}
EQUALITY = {"from": "inner", "localField": "k", "foreignField": "k", "as": "r"}
GRAPH = {"from": "inner", "startWith": "$k", "connectFromField": "g", "connectToField": "k", "as": "r"}


def lookup(*stages):
    return [{"$lookup": {"from": "inner", "let": {"k": "$k"}, "pipeline": stages, "as": "r"}}]


JOINS = {
    "pushed-down": [{"$lookup": EQUALITY}],
    "unwound": [{"$lookup": EQUALITY}, {"$unwind": "$r"}],
    "after-set": [{"$set": {"z": 1}}, {"$lookup": EQUALITY}],
    "by-id": [{"$lookup": EQUALITY | {"foreignField": "_id"}}],
    "filtered": [{"$lookup": EQUALITY | {"pipeline": [{"$match": {"g": 1}}]}}],
    "range": lookup({"$match": {"$expr": {"$gt": ["$$k", "$k"]}}}),
    "limited": lookup({"$match": {"$expr": {"$eq": ["$k", "$$k"]}}}, {"$limit": 1}),
    "cached": lookup({"$match": {"k": 3}}, {"$set": {"z": "$$k"}}),
    "union": [{"$unionWith": "inner"}],
    "filtered-union": [{"$unionWith": {"coll": "inner", "pipeline": [{"$match": {"k": 3}}]}}],
    "graph": [{"$graphLookup": GRAPH}],
}


@pytest.fixture(scope="module")
def clusters(program_path, tmp_path_factory):
    """The router and the first shard's primary, of MongoDB and of the sandbox."""
    program = Program(program_path, tmp_path_factory.mktemp("profiler"))
    with RealCluster(shards=2) as real, Sandbox(program, "--replicas", 1, "--members") as sandbox:
        ports = [(real.port, real.shard_ports["shard-01"][0]), (sandbox.port, sandbox.ports("shard-01")[0])]
        pairs = [(connect(router), connect(member)) for router, member in ports]
        for router, _ in pairs:
            router.admin.command("enableSharding", "shop", primaryShard="shard-01")
            router.admin.command("shardCollection", "shop.items", key={"_id": 1})
            router.admin.command("moveRange", "shop.items", min={"_id": 50}, toShard="shard-02", waitForDelete=True)
            router.shop.items.create_index("a")
        yield pairs
        for router, member in pairs:
            router.close()
            member.close()


def pick(document, fields):
    return {field: document[field] for field in fields if field in document}


def summary(entry, fields):
    arguments = ["filter", "sort", "limit", "query", "q", "u", "comment", "$db"]
    return pick(entry, fields) | pick(entry["command"], arguments)


def log_since(client, start):
    reply = client.admin.command("getLog", "global")
    lines = [json.loads(line) for line in reply["log"][start - reply["totalLinesWritten"] :]]
    slow = [line for line in lines if line["msg"] == "Slow query" and line["attr"].get("ns") == "shop.items"]
    return [line | line["attr"] for line in slow if line["attr"]["command"].get("$db") != "admin"]


def record(router, member, operation):
    """The profile, the member's log and the router's log of one operation."""
    router.shop.items.delete_many({})
    router.shop.items.insert_many({"_id": key, "a": key % 10, "b": key} for key in range(100))
    member.shop.system.profile.drop()
    starts = [client.admin.command("getLog", "global")["totalLinesWritten"] for client in (member, router)]
    member.shop.command("profile", 1, slowms=0)
    router.shop.command("profile", 0, slowms=0)
    operation(router.shop.items)
    for client in (member, router):
        client.shop.command("profile", 0, slowms=100)
    # Servers send each other internal commands on admin.
    profile = member.shop.system.profile.find({"ns": "shop.items", "command.$db": {"$ne": "admin"}})
    return list(profile), *map(log_since, (member, router), starts)


@pytest.mark.parametrize("name", OPERATIONS)
def test_entries(clusters, name):
    header = ["s", "c", "id", "svc", "type"]
    # A real router leaves out nShards for some commands.
    routing = [] if name in ("count", "distinct", "find-and-modify", "bad-hint") else ["nShards", *COUNTS]
    fields = [["op", *PLAN, *COUNTS], [*header, *PLAN, *COUNTS], [*header, "planSummary", *routing]]
    real, simulated = (record(router, member, OPERATIONS[name]) for router, member in clusters)
    for expected, actual, compared in zip(real, simulated, fields, strict=True):
        assert expected
        assert [summary(entry, compared) for entry in actual] == [summary(entry, compared) for entry in expected]
        assert set(actual[0]) - {"queryHash", "nShards"} <= set(expected[0])


def profiled(member, operation):
    member.shop.system.profile.drop()
    member.shop.command("profile", 2)
    operation()
    member.shop.command("profile", 0)
    return list(member.shop.system.profile.find({"ns": "shop.outer"}))


def fill(collection):
    collection.drop()
    collection.insert_many({"_id": key, "k": key % 100, "g": key % 3} for key in range(300))


@pytest.mark.parametrize("index", ["k", "other"])
def test_joins(clusters, index):
    def work(router, member, stages):
        (entry,) = profiled(member, lambda: router.shop.outer.aggregate([{"$limit": 10}, *stages], batchSize=1000))
        uses = {row["name"]: row["accesses"]["ops"] for row in router.shop.inner.aggregate([{"$indexStats": {}}])}
        return pick(entry, PLAN), uses

    for router, _ in clusters:
        fill(router.shop.outer)
        fill(router.shop.inner)
        router.shop.inner.create_index(index)
    real, simulated = ({name: work(*pair, stages) for name, stages in JOINS.items()} for pair in clusters)
    assert simulated == real


@pytest.mark.parametrize("sort", [None, {"k": 1}])
def test_get_more(clusters, sort):
    def batches(router, member):
        fill(router.shop.outer)
        return profiled(member, lambda: list(member.shop.outer.find({"g": 1}, sort=sort, batch_size=40, comment="c")))

    fields = ["op", "planSummary", "hasSortStage", "nreturned"]
    for real, simulated in zip(*(batches(*pair)[1:] for pair in clusters), strict=True):
        assert summary(simulated, fields) == summary(real, fields)
        assert simulated["originatingCommand"]["filter"] == real["originatingCommand"]["filter"]
        assert simulated["docsExamined"] == pytest.approx(real["docsExamined"], abs=3)


def test_truncated_command_keeps_its_comment(clusters):
    def command(member):
        (entry,) = profiled(member, lambda: member.shop.outer.find_one({"k": "x" * 60_000}, comment="mine"))
        return "$truncated" in entry["command"], entry["command"]["comment"]

    assert [command(member) for _, member in clusters] == [(True, "mine")] * 2


@pytest.mark.parametrize("node", [0, 1], ids=["router", "member"])
def test_settings(clusters, node):
    def replies(client):
        fields = ["was", "slowms", "sampleRate", "code"]
        return [pick(client.shop.command(command, check=False), fields) for command in SETTINGS]

    real, simulated = (replies(pair[node]) for pair in clusters)
    assert simulated == real


def test_profile_collection(clusters):
    def outcomes(router, member):
        for command in (
            {"profile": 2},
            {"listIndexes": "system.profile"},
            {"insert": "system.profile", "documents": [{}]},
            {"drop": "system.profile"},
            {"profile": 0},
            {"drop": "system.profile"},
        ):
            yield member.shop.command(command, check=False).get("code")
            member.shop.items.find_one()
            yield sorted(router.shop.list_collection_names()), router.shop.system.profile.find_one() is None

    real, simulated = (list(outcomes(*pair)) for pair in clusters)
    assert simulated == real
