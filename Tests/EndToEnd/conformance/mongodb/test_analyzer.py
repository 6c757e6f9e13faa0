"""`analyzeShardKey` and `$listSampledQueries`, on a replica set."""

import pytest
from pymongo import DeleteOne, UpdateOne
from support.mongodb import RealCluster, connect
from support.program import Program
from support.sandbox import Sandbox
from support.waiting import eventually

pytestmark = pytest.mark.slow

# With ten ranges, the server needs only 100 documents.
PARAMETERS = {
    "analyzeShardKeyNumRanges": 10,
    "queryAnalysisSamplerConfigurationRefreshSecs": 1,
    "queryAnalysisWriterIntervalSecs": 1,
}
IGNORE_CASE = {"locale": "en", "strength": 2}
DOCUMENTS = [
    {
        "_id": n,
        "g": n % 4,
        "same": 1,
        "array": [n],
        "o": {"r": "x", "i": n},
        "text": f"t{n}",
    }
    | dict.fromkeys(["k", "hash", "sparse", "partial", "none"], n)
    for n in range(120)
]
MATCH = {"$match": {"k": 3}}
BY_VARIABLE = {"$expr": {"$eq": ["$k", "$$v"]}}


def find(query, **options):
    return lambda items: list(items.find(query, **options))


def join(stage, **options):
    return lambda items: items.database.keys.aggregate(
        [
            {"$limit": 1},
            {stage: {"from": items.name, "as": "r", **options}},
            {"$unwind": "$r"},
        ]
    )


OPERATIONS = {
    "two-filters": lambda items: items.aggregate([{"$match": {"g": 1}}, MATCH]),
    "late-filter": lambda items: items.aggregate(
        [{"$sort": {"g": 1}}, {"$addFields": {"x": 1}}, MATCH]
    ),
    "after-limit": lambda items: items.aggregate([{"$limit": 5}, MATCH]),
    "view": lambda items: items.database.create_collection(
        "v", viewOn=items.name, pipeline=[MATCH]
    ).find_one(),
    "expression": find(BY_VARIABLE, let={"v": 3}),
    "parent": find({"o": {"r": "x", "i": 5}}),
    "collation": find({"k": 3, "text": "T3"}, collation=IGNORE_CASE),
    "exists": find({"k": {"$exists": True}}),
    "ranges": find({"k": {"$ne": 3}, "o.r": "x", "text": {"$gt": "b", "$lt": "a"}}),
    "lookup": join("$lookup", localField="k", foreignField="k"),
    "lookup-pipeline": join(
        "$lookup", let={"v": "$k"}, pipeline=[{"$match": BY_VARIABLE}]
    ),
    "graph": join(
        "$graphLookup", startWith="$k", connectFromField="x", connectToField="k"
    ),
    "union": lambda items: items.database.keys.aggregate(
        [{"$unionWith": {"coll": items.name, "pipeline": [MATCH]}}, MATCH]
    ),
    "replace-by-id": lambda items: items.replace_one(
        {"_id": 0}, DOCUMENTS[0] | {"z": 1}
    ),
    "replace": lambda items: items.replace_one({"k": 3}, DOCUMENTS[3] | {"k": 4000}),
    "same-value": lambda items: items.update_one(
        {"k": 3}, {"$set": {"k": 3, "o.x": 1}}
    ),
    "no-match": lambda items: items.update_one({"k": -1}, {"$set": {"k": 3}}),
    "update-pipeline": lambda items: items.update_many(
        {"k": 3}, [{"$set": {"k": 4000}}]
    ),
    "find-and-modify": lambda items: items.find_one_and_update(
        {"_id": 3}, {"$inc": {"o.i": 1}}
    ),
    "bulk-update": lambda items: items.database.client.bulk_write(
        [UpdateOne({"k": 3}, {"$inc": {"k": 1}}, namespace=items.full_name)]
    ),
    "bulk-delete": lambda items: items.database.client.bulk_write(
        [DeleteOne({"k": 3}, namespace=items.full_name)]
    ),
}


def samples(client, name):
    return list(
        client.admin.aggregate([{"$listSampledQueries": {"namespace": f"shop.{name}"}}])
    )


def prepare(client):
    """Runs each operation on its own collection, while that is sampled."""
    keys, names = client.shop.keys, [*OPERATIONS, "keys"]
    for name in names:
        client.shop[name].insert_many(DOCUMENTS)
        client.admin.command(
            "configureQueryAnalyzer", f"shop.{name}", mode="full", samplesPerSecond=50
        )
    for key in ["same", "array", [("k", 1), ("g", "hashed")], [("hash", "hashed")]]:
        keys.create_index(key)
    keys.create_index("sparse", sparse=True)
    keys.create_index("partial", partialFilterExpression={"g": 1})
    keys.create_index("text", collation=IGNORE_CASE)
    eventually(
        lambda: keys.find_one() and len(samples(client, "keys")) > 5,
        "sampling to start",
    )
    for name, operation in OPERATIONS.items():
        operation(client.shop[name])
    # The server would also sample the queries of analyzeShardKey itself.
    for name in names:
        client.admin.command("configureQueryAnalyzer", f"shop.{name}", mode="off")
    eventually(lambda: all(samples(client, name) for name in names), "the samples")
    eventually(
        lambda: (
            not client.admin.command("serverStatus")
            .get("queryAnalyzers", {})
            .get("activeCollections")
        ),
        "sampling to stop",
    )


@pytest.fixture(scope="module")
def clients(program_path, tmp_path_factory):
    program = Program(program_path, tmp_path_factory.mktemp("analyzer"))
    with (
        RealCluster(shards=0, parameters=PARAMETERS) as server,
        Sandbox(program, "--shards", 0) as sandbox,
        connect(server.port) as real,
        connect(sandbox.port) as ours,
    ):
        prepare(real)
        prepare(ours)
        yield real, ours


@pytest.mark.parametrize("name", OPERATIONS)
def test_distributions(clients, name):
    def answer(client, key):
        reply = client.admin.command(
            "analyzeShardKey", f"shop.{name}", key=key, keyCharacteristics=False
        )
        reports = [reply["readDistribution"], reply["writeDistribution"]]
        return [
            {field: value for field, value in report.items() if "ByRange" not in field}
            for report in reports
        ]

    real, ours = clients
    for key in [{"k": 1}, {"text": 1}, {"o.r": 1, "o.i": 1}]:
        assert answer(ours, key) == answer(real, key), key


@pytest.mark.parametrize(
    "key",
    [{"k": 1, "g": "hashed"}, {"k": "hashed"}]
    + [
        {field: 1}
        for field in ["k", "hash", "same", "array", "sparse", "partial", "text", "none"]
    ],
    ids=str,
)
def test_characteristics(clients, key):
    def answer(client):
        reply = client.admin.command(
            "analyzeShardKey",
            "shop.keys",
            key=key,
            readWriteDistribution=False,
            check=False,
        )
        return (
            reply["keyCharacteristics"]["monotonicity"]
            if reply["ok"]
            else (reply["code"], reply["errmsg"])
        )

    real, ours = map(answer, clients)
    assert ours == real


def test_a_key_without_an_index_has_only_distributions(clients):
    real, ours = (
        set(client.admin.command("analyzeShardKey", "shop.keys", key={"none": 1}))
        for client in clients
    )
    assert ours == real


@pytest.mark.parametrize("name", ["expression", "collation"])
def test_listed_samples(clients, name):
    [real], [ours] = (samples(client, name) for client in clients)
    for sample in real, ours:
        sample |= {
            field: type(sample[field])
            for field in ["_id", "collectionUuid", "expireAt"]
        }
    assert ours == real
