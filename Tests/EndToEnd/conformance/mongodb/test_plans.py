"""Compares the plans of queries, and the keys and documents that they examine, on MongoDB and on the sandbox."""

import collections

import pymongo
import pytest
from support.mongodb import RealCluster, connect
from support.sandbox import Sandbox

from .plans import DOCUMENTS, explain, generate, index_names, summary

# Docs/reference/Compatibility.md lists the kinds of plan that differ.
MIN_AGREEMENT = {"without $or": 0.99, "with $or": 0.93}
FIRST_THREE = {"sort": {"n": 1}, "limit": 3}
KINDS = {
    "selective-index": ([{"a": 1}, {"b": 1}], {"filter": {"a": 1, "b": 7}}),
    "merged-in": ([{"b": 1, "n": 1}], {"filter": {"b": {"$in": [1, 2]}}} | FIRST_THREE),
    "merged-or": (
        [{"b": 1, "n": 1}],
        {"filter": {"$or": [{"b": 1}, {"b": 2}]}} | FIRST_THREE,
    ),
    "merged-indexes": (
        [{"b": 1, "n": 1}, {"c": 1, "n": -1}],
        {"filter": {"$or": [{"b": 1}, {"c": 2}]}} | FIRST_THREE,
    ),
    "contained-or": (
        [{"b": 1}, {"n": 1}],
        {"filter": {"a": 1, "$or": [{"b": 7}, {"n": 5}]}},
    ),
    "multikey-sort": ([{"t": 1, "n": 1}], {"filter": {"t": 2}} | FIRST_THREE),
}


@pytest.fixture(scope="module")
def real():
    with RealCluster(shards=0) as replica_set, connect(replica_set.port) as client:
        client.plans.numbers.insert_many(DOCUMENTS)
        yield client.plans.numbers


@pytest.fixture
def simulated(program):
    with Sandbox(program, "--shards", 0, "--replicas", 1) as sandbox:
        collection = sandbox.client().plans.numbers
        collection.insert_many(DOCUMENTS)
        yield collection


def replace_indexes(indexes, *sides):
    for side in sides:
        side.drop_indexes()
        side.create_indexes([pymongo.IndexModel(list(key.items())) for key in indexes])


def uses(collection):
    entries = collection.aggregate([{"$indexStats": {}}])
    return collections.Counter(
        {entry["name"]: entry["accesses"]["ops"] for entry in entries}
    )


def run(collection, options):
    """The results, and the uses of indexes that the query has added."""
    before = uses(collection)
    results = list(
        collection.database.cursor_command({"find": collection.name} | options)
    )
    return results, uses(collection) - before


@pytest.mark.parametrize(("indexes", "options"), KINDS.values(), ids=KINDS)
def test_kind_of_plan(real, simulated, indexes, options):
    replace_indexes(indexes, real, simulated)
    assert summary(explain(simulated, options)) == summary(explain(real, options))
    assert run(simulated, options) == run(real, options)


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_generated_plans(real, simulated, sample, pytestconfig):
    """The seeds do not follow --seed, because an arbitrary small sample can miss the thresholds by chance."""
    agreements = collections.defaultdict(list)
    for seed in pytestconfig.getoption("seeds") or sample(range(1, 16), range(1, 201)):
        indexes, queries = generate(seed)
        replace_indexes(indexes, real, simulated)
        for options in queries:
            case, explained = (
                f"seed {seed}: {options} with {indexes}",
                explain(simulated, options),
            )
            there, here = summary(explain(real, options)), summary(explained)
            agreements[
                "with $or" if "$or" in options["filter"] else "without $or"
            ].append(there == here)
            if there != here:
                print(f"{case}\n    server:  {there}\n    sandbox: {here}")
            results, used = run(simulated, options)
            assert len(results) == there[-1] == here[-1], case
            assert used == collections.Counter(
                index_names(explained["queryPlanner"]["winningPlan"])
            ), case
    for kind, found in agreements.items():
        print(f"{sum(found)} of {len(found)} plans {kind} agree")
    for kind, found in agreements.items():
        assert sum(found) / len(found) >= MIN_AGREEMENT[kind], kind
