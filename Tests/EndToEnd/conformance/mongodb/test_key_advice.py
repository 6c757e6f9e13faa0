"""`shardlab keys` on what the real tools export, and its commands on a real cluster."""

import csv
import datetime
import gzip
import json
import random
import subprocess

import pytest
from bson import json_util
from support.mongodb import connect
from support.orders import orders
from support.tools import require, require_libmongoc
from support.waiting import TIMEOUT

pytestmark = pytest.mark.slow


@pytest.fixture
def uri(shared_cluster):
    return f"mongodb://127.0.0.1:{shared_cluster().port}/advice"


@pytest.fixture
def collection(shared_cluster):
    with connect(shared_cluster().port) as client:
        yield client.advice.orders
        client.drop_database("advice")


def compass_cells(value, path=""):
    """As export-csv.ts and csv-utils.ts in Compass's package compass-import-export write them."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from compass_cells(inner, f"{path}.{name}" if path else name)
    elif isinstance(value, list):
        for index, inner in enumerate(value):
            yield from compass_cells(inner, f"{path}[{index}]")
    elif isinstance(value, datetime.datetime):
        yield path, value.strftime("%Y-%m-%dT%H:%M:%S.000Z")
    else:
        yield path, f"'{value}" if isinstance(value, str) and value[0] in "=+-@" else str(value)


def write_as_compass(documents, folder):
    (folder / "compass.json").write_text("[" + ",\n".join(json_util.dumps(one, indent=2) for one in documents) + "]")
    rows = [dict(compass_cells(document)) for document in documents]
    with open(folder / "compass.csv", "w") as file:
        writer = csv.DictWriter(file, list({name: 1 for row in rows for name in row}), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)


def test_every_form_gives_the_same_verdicts(program, uri, collection, tmp_path):
    documents = orders()
    collection.insert_many(documents)
    for tool, *options in [
        ("mongoexport", "--out=lines.json"),
        ("mongoexport", "--out=array.json", "--jsonArray", "--pretty", "--jsonFormat=canonical"),
        ("mongoexport", "--out=table.csv", "--type=csv", "--fields=" + ",".join(documents[0])),
        ("mongodump", "--out=."),
        ("mongodump", "--out=.", "--gzip"),
    ]:
        subprocess.run([require(tool), uri, "-c", "orders", *options], cwd=tmp_path, check=True, timeout=TIMEOUT)
    write_as_compass(documents, tmp_path)
    (tmp_path / "compass.csv.gz").write_bytes(gzip.compress((tmp_path / "compass.csv").read_bytes()))

    def verdicts(file):
        keys = [f"--key={key}" for key in ("_id", "tags", "items.sku", "tenant,created", "to.city", "to.phone")]
        queries = ['--query=db.orders.find({ "items.sku": "$$doc.items.sku" })', '--query={ "to.phone": "+44 x7" }']
        return [program.json("keys", file, "--size=500GB", *queries, *given) | {"notes": []} for given in (keys, [])]

    expected = verdicts("lines.json")
    assert expected[0]["keys"][0]["hottestChunk"] == 1
    assert [bool(key["refused"]) for key in expected[0]["keys"]] == [False, True, True, False, False, False]
    dumps = ["advice/orders.bson", "advice/orders.bson.gz"]
    for file in ["array.json", "table.csv", "compass.json", "compass.csv", "compass.csv.gz", *dumps]:
        assert verdicts(file) == expected, file


def random_find(chance):
    conditions = {
        "tenant": chance.randint(1, 300),
        "status": {"$in": chance.sample(["open", "paid", "sent"], 2)},
        "number": {"$gte": chance.randint(2000, 2900)},
        "to.city": {"$regex": f"^City{chance.randint(1, 9)}"},
        "tags": chance.choice("abc"),
        "items": {"$elemMatch": {"sku": f"s{chance.randint(1, 500)}", "qty": {"$gt": 2}}},
    }
    sort = chance.choice([{}, {"created": -1}, {"status": 1, "number": -1}])
    chosen = dict(chance.sample(list(conditions.items()), chance.randint(1, 3)))
    return {"filter": chosen, "sort": sort, "limit": 20 if sort else 0}


@pytest.mark.parametrize("number", range(1, 11))
def test_the_commands_run_and_the_indexes_help(program, uri, collection, number):
    require_libmongoc()
    documents, chance = orders(number), random.Random(number)
    collection.insert_many(documents)
    finds = [random_find(chance) for _ in range(5)]
    queries = ["--query=db.orders.find({}).sort({}).limit({})".format(*map(json.dumps, f.values())) for f in finds]
    advice = program.json("keys", "-", *queries, input=json_util.dumps(documents))
    key = advice["keys"][0]
    output = program.output("shell", "--uri", uri, "--script", "-", input="\n".join(key["commands"]))
    assert "numDistinctValues" in output
    assert collection.database.client.config.collections.find_one(collection.full_name)["key"] == key["key"]

    def examined(find, hint):
        reply = collection.database.command("explain", {"find": "orders", **find, "hint": hint})
        return reply["executionStats"]["totalDocsExamined"]

    assert advice["indexes"]
    for index in advice["indexes"]:
        # The shard key's index replaces one that is its prefix.
        fields = list(index["key"])
        hint = key["key"] if list(key["key"])[: len(fields)] == fields else index["key"]
        for trial in index["queries"]:
            find = finds[trial["query"] - 1]
            assert examined(find, hint) < examined(find, {"$natural": 1}) == trial["examinedWithout"]
