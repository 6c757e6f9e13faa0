"""`shardlab keys` refuses the same keys as a real cluster, and counts the same values."""

import json

import pytest
from bson import json_util
from pymongo.errors import OperationFailure
from support.mongodb import connect

DOCUMENTS = [
    {"_id": n, "n": n, "mixed": [1, 1.0, "1", 2][n % 4], "tags": [n] if n == 7 else n, "in": {"a": n % 9}}
    | [{}, {"rare": None}, {"rare": n}][n % 3]
    for n in range(300)
]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "unique"),
    [
        ({"mixed": 1}, []),
        ({"rare": 1}, []),
        ({"in.a": 1, "mixed": "hashed"}, []),
        ({"tags": 1}, []),
        ({"n": "hashed"}, ["n", "mixed"]),
        ({"mixed": 1}, ["n", "mixed"]),
        ({"n": 1, "mixed": 1}, ["n"]),
    ],
    ids=str,
)
def test_agrees_with_the_server(program, shared_cluster, key, unique):
    options = ["--unique", ",".join(unique)] if unique else []
    (ours,) = program.json("keys", "-", "--key", json.dumps(key), *options, input=json_util.dumps(DOCUMENTS))["keys"]
    with connect(shared_cluster().port) as client:
        items = client.keys.items
        try:
            items.insert_many(DOCUMENTS)
            items.create_index(list(key.items()))
            if unique:
                items.create_index(unique, unique=True)
            if ours["refused"]:
                with pytest.raises(OperationFailure, match="unique index" if unique else "index"):
                    client.admin.command("shardCollection", items.full_name, key=key)
                return
            reply = client.admin.command("analyzeShardKey", items.full_name, key=key, readWriteDistribution=False)
            real = reply["keyCharacteristics"]
            assert ours["distinctValues"] == real["numDistinctValues"]
            assert ours["largestValue"] == real["mostCommonValues"][0]["frequency"] / len(DOCUMENTS)
            client.admin.command("shardCollection", items.full_name, key=key)
        finally:
            client.drop_database("keys")
