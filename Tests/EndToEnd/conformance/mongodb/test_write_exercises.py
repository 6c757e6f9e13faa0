"""An exercise accepts a write exactly if, on MongoDB, it leaves the same data and indexes as the answer."""

import collections
import datetime
import json

import bson
import pymongo
import pytest

EXERCISES_PER_LAB = 12
WRITES_PER_EXERCISE = 6
DRIVER_METHODS = {
    "insertOne": "insert_one", "insertMany": "insert_many", "updateOne": "update_one", "updateMany": "update_many",
    "replaceOne": "replace_one", "deleteOne": "delete_one", "deleteMany": "delete_many", "createIndex": "create_index",
    "findOneAndUpdate": "find_one_and_update", "findOneAndDelete": "find_one_and_delete",
}


class Call:
    def __init__(self, method, *arguments, on="items", **options):
        self.method, self.arguments, self.collection, self.options = method, list(arguments), on, options

    def __str__(self):
        arguments = self.arguments + ([self.options] if self.options else [])
        return f"db.{self.collection}.{self.method}({', '.join(map(json.dumps, arguments))})"

    def run(self, database):
        """Returns the acknowledgement, without any ids."""
        # The driver adds an _id to the documents that it is given.
        arguments = json.loads(json.dumps(self.arguments))
        reply = getattr(database[self.collection], DRIVER_METHODS[self.method])(*arguments, **self.options)
        counts = [getattr(reply, f"{name}_count", None) for name in ("matched", "modified", "deleted")]
        return reply if isinstance(reply, str | dict) else (type(reply), counts, len(getattr(reply, "inserted_ids", [])))


# Each family returns similar writes, as lists of calls. The first two change the data, and can be the answer.

def deletes(item, other):
    by_id, by_name = {"_id": item["_id"]}, {"name": item["name"]}
    return [
        [Call("deleteOne", by_name)],
        [Call("deleteMany", by_id)],
        [Call("findOneAndDelete", by_name)],
        [Call("deleteOne", {})],
        [Call("deleteOne", {"name": other["name"]})],
        [Call("deleteMany", {"n": item["n"]})],
        [Call("replaceOne", by_id, {})],
        [Call("deleteOne", other), Call("insertOne", other), Call("deleteOne", by_id)],
        [Call("insertOne", item, on="others"), Call("deleteOne", by_id)],
    ]


def updates(item, other):
    by_id, raised = {"_id": item["_id"]}, {"n": item["n"] + 1}
    return [
        [Call("updateOne", by_id, {"$inc": {"n": 1}})],
        [Call("replaceOne", by_id, item | raised)],
        [Call("findOneAndUpdate", {"name": item["name"]}, {"$max": raised})],
        [Call("updateOne", by_id, [{"$set": {"n": {"$add": ["$n", 1]}}}])],
        [Call("updateOne", by_id, {"$mul": {"n": 2}})],
        [Call("updateOne", by_id, {"$set": {"n": str(raised["n"])}})],
        [Call("updateOne", {"_id": other["_id"]}, {"$inc": {"n": 1}})],
        [Call("replaceOne", by_id, raised)],
        [Call("deleteOne", by_id), Call("insertOne", item | raised)],
    ]


def updates_of_many(item, other):
    large, tag = {"n": {"$gte": item["n"]}}, other["tags"][0]
    return [
        [Call("updateMany", large, {"$push": {"tags": tag}})],
        [Call("updateMany", {"n": {"$gt": item["n"] - 1}}, {"$push": {"tags": {"$each": [tag]}}})],
        [Call("updateMany", large, [{"$set": {"tags": {"$concatArrays": ["$tags", [tag]]}}}])],
        [Call("updateMany", {"n": {"$gt": item["n"]}}, {"$push": {"tags": tag}})],
        [Call("updateMany", large, {"$push": {"tags": {"$each": [tag], "$position": 0}}})],
        [Call("updateMany", large, {"$push": {"tags": [tag]}})],
        [Call("updateMany", large, {"$addToSet": {"tags": tag}})],
        [Call("updateOne", large, {"$push": {"tags": tag}})],
    ]


def timestamps(item, other):
    by_id, now = {"_id": item["_id"]}, {"$currentDate": {"at": True}}
    return [
        [Call("updateOne", by_id, now)],
        [Call("updateOne", by_id, [{"$set": {"at": "$$NOW"}}])],
        [Call("updateOne", by_id, now), Call("updateMany", by_id, now)],
        [Call("updateOne", by_id, {"$set": {"at": "$$NOW"}})],
        [Call("updateOne", by_id, {"$set": {"at": None}})],
        [Call("updateOne", {"_id": other["_id"]}, now)],
        [Call("updateOne", by_id, now | {"$unset": {"tags": 1}})],
    ]


def inserts(item, other):
    first, second = {"name": "new", "n": item["n"]}, {"name": "newer", "n": other["n"]}
    return [
        [Call("insertMany", [first, second])],
        [Call("insertOne", second), Call("insertOne", first)],
        [Call("updateOne", {"name": each["name"]}, {"$set": each}, upsert=True) for each in (first, second)],
        [Call("insertMany", [first, first, second]), Call("deleteOne", first)],
        [Call("insertMany", [first, first])],
        [Call("insertMany", [first, second, second])],
        [Call("insertMany", [first, second | {"n": item["n"]}])],
        [Call("insertMany", [first, second | {"_id": 99}])],
        [Call("insertMany", [first, second], on="others")],
    ]


def indexes(item, other):
    key = {"n": 1, "name": 1}
    return [
        [Call("createIndex", key)],
        [Call("createIndex", key, partialFilterExpression={"n": item["n"]})],
        [Call("createIndex", key, partialFilterExpression={"n": other["n"]}, name="some")],
        [Call("createIndex", key, name="all")],
        [Call("createIndex", key, unique=False)],
        [Call("createIndex", key, unique=True)],
        [Call("createIndex", {"name": 1, "n": 1})],
        [Call("createIndex", key | {"name": -1})],
        [Call("createIndex", key, on="others")],
    ]


FAMILIES = [deletes, updates, updates_of_many, timestamps, inserts, indexes]


def code(write):
    return "; ".join(map(str, write))


def contents(collection):
    """The data has no ObjectIds or dates, so these come from the write, and only their type counts."""
    generated = {bson.ObjectId: "<id>", datetime.datetime: "<now>"}
    documents = [json.dumps(each, sort_keys=True, default=lambda x: generated[type(x)]) for each in collection.find()]
    return sorted(documents), list(collection.index_information().values())


def outcome(database, items, write):
    """The last acknowledgement of a write on fresh data, and the contents after it."""
    both = database.items, database.others
    for collection in both:
        collection.delete_many({})
        collection.insert_many(items if collection.name == "items" else [{"_id": 0}])
    replies = [call.run(database) for call in write]
    found = [contents(collection) for collection in both]
    for call in write:
        if call.method == "createIndex":
            database[call.collection].drop_indexes()
    return replies[-1], found


def verdicts(program, name, items, exercises):
    lab = f"""---
title: Writes
shardlab: 0.10.0
---

## Write

```shell setup
{Call("insertMany", items)}
db.others.insertOne({{ _id: 0 }})
```
"""
    script = ""
    for number, (answer, writes) in enumerate(exercises, 1):
        lab += f'\n```exercise hardcoded="MongoDB gets no copies of the documents." "Write {number}"\n```\n'
        lab += f"\n```exercise answer\n{code(answer)}\n```\n"
        script += "".join(f":code {number} {code(write)}\n" for write in writes)
    (program.folder / name).write_text(lab)
    result = program.run("run", name, "--script", "-", "--json", input=script)
    records = [record for record in map(json.loads, result.stdout.splitlines()) if record["type"] == "exercised"]
    assert len(records) == len(script.splitlines()), result.stderr
    return (record["right"] for record in records)


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_verdicts_agree_with_the_data_on_mongodb(program, shared_cluster, rng, sample):
    differences, kinds = [], collections.Counter()
    with pymongo.MongoClient(shared_cluster().uri, w=1) as server:
        database = server.write_exercises
        for lab in range(sample(2, 15)):
            items = [{"_id": number, "name": name, "n": rng.randint(1, 3), "tags": rng.sample("xyz", rng.randint(1, 2))}
                     for number, name in enumerate("abcdef", 1)]
            exercises = []
            for number in range(EXERCISES_PER_LAB):
                writes = FAMILIES[number % len(FAMILIES)](*rng.sample(items, 2))
                answer = writes.pop(rng.randrange(2))
                exercises.append((answer, rng.sample(writes, WRITES_PER_EXERCISE)))
            accepted = verdicts(program, f"writes-{lab}.md", items, exercises)
            for answer, writes in exercises:
                expected_reply, expected = outcome(database, items, answer)
                for write in writes:
                    reply, found = outcome(database, items, write)
                    kinds[reply == expected_reply, found == expected] += 1
                    if next(accepted) != (found == expected):
                        verdict = "rejects" if found == expected else "accepts"
                        differences.append(f"{code(answer)} {verdict} {code(write)}")
        server.drop_database(database)
    print("Pairs by (same acknowledgement, same data):", dict(kinds))
    assert not differences, "\n".join(differences)
    assert len(kinds) == 4
