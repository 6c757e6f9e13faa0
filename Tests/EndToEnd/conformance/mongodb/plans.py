"""Seeded indexes and queries, and what a server reports about their plans."""

import random

DOCUMENTS = [
    {"_id": i, "a": i % 2, "b": i % 100, "c": i % 7, "n": i, "t": [i % 5, 9]}
    for i in range(1000)
]
# Each field has the values from 0 up to this number.
VALUES = {"a": 2, "b": 100, "c": 7, "n": 1000, "t": 5}
QUERIES_PER_SEED = 20


def condition(rng, field):
    value, count = rng.randrange(VALUES[field]), VALUES[field]
    forms = [
        value,
        {"$in": rng.sample(range(count), min(count, rng.randint(2, 3)))},
        {rng.choice(["$gt", "$gte", "$lt", "$lte"]): value},
        {"$gte": value, "$lt": value + 1 + count // 10},
        {"$ne": value},
    ]
    return rng.choices(forms, weights=[10, 4, 3, 2, 1])[0]


def fields(rng, indexes, count):
    """Usually the first fields of an index, so that most queries can use one."""
    preferred = list(rng.choice(indexes)) if rng.random() < 0.7 else []
    return list(dict.fromkeys(preferred + rng.sample(list(VALUES), count)))[:count]


def conditions(rng, indexes, counts):
    return {
        field: condition(rng, field)
        for field in fields(rng, indexes, rng.choice(counts))
    }


def query(rng, indexes):
    """The options of a find command."""
    has_or = rng.random() < 0.3
    found = {
        "filter": conditions(
            rng, indexes, [0, 1] if has_or else [0, 1, 1, 1, 2, 2, 2, 3]
        )
    }
    if has_or:
        found["filter"]["$or"] = [
            conditions(rng, indexes, [1, 1, 1, 2]) for _ in range(2)
        ]
    if rng.random() < 0.6:
        names = fields(rng, indexes, 3)[rng.randrange(3) :][: rng.choice([1, 1, 2])]
        found["sort"] = {name: rng.choice([1, -1]) for name in names}
    if rng.random() < 0.5:
        found["limit"] = rng.choice([1, 3, 10, 200])
    if rng.random() < 0.1:
        found["skip"] = 2
    if rng.random() < 0.15:
        found["projection"] = {"_id": 0} | dict.fromkeys(
            fields(rng, indexes, rng.randint(1, 2)), 1
        )
    return found


def generate(seed):
    """Returns the key patterns of the indexes, and the queries."""
    rng = random.Random(seed)
    keys = dict.fromkeys(
        tuple(rng.sample(list(VALUES), rng.choice([1, 2, 2, 3])))
        for _ in range(rng.randint(1, 4))
    )
    indexes = [{name: rng.choice([1, 1, 1, -1]) for name in key} for key in keys]
    return indexes, [query(rng, indexes) for _ in range(QUERIES_PER_SEED)]


def inputs(stage):
    return stage.get(
        "inputStages", [stage["inputStage"]] if "inputStage" in stage else []
    )


def outline(stage):
    """For example `FETCH(OR(IXSCAN(b_1), IXSCAN(n_1)))`. The order of the branches is not compared."""
    inner = stage.get("indexName") or ", ".join(sorted(map(outline, inputs(stage))))
    return stage["stage"] + (f"({inner})" if inner else "")


def index_names(stage):
    return (
        {stage["indexName"]}
        if "indexName" in stage
        else set().union(*map(index_names, inputs(stage)))
    )


def explain(collection, options):
    return collection.database.command(
        "explain", {"find": collection.name} | options, verbosity="executionStats"
    )


def summary(explained):
    """The plan, and the numbers of keys examined, documents examined and documents returned."""
    counts = (
        explained["executionStats"][name]
        for name in ("totalKeysExamined", "totalDocsExamined", "nReturned")
    )
    return outline(explained["queryPlanner"]["winningPlan"]), *counts
