"""An update's oplog entry and its replay are those of MongoDB."""

import contextlib
import json

import pytest
from support.hosts import HostShell
from support.ports import free_ports

from .machines import RealMachine, SimulatedMachine

ORDER = {
    "total": 25, "status": "paid", "to": {"city": "Rome", "zip": 1}, "tags": ["a", "b", "c"],
    "lines": [{"sku": "x", "qty": 1}, {"sku": "y", "qty": 2}], "note": "A text that makes a diff smaller than the order."}
UPDATES = [
    {"$set": {"total": 0}},
    {"$inc": {"total": 5, "visits": 1}},
    {"$unset": {"status": 1}},
    {"$set": {"zone": 1, "total": 1, "area": 2, "to.zip": 9}, "$unset": {"note": 1}},
    {"$set": {"to.city": "Bern", "to.street": "Main"}, "$unset": {"to.zip": 1}},
    {"$set": {"to": {"city": "Bern", "zip": 1}}},
    {"$set": {"gift.wrap.colour": "red"}},
    {"$rename": {"status": "state"}},
    {"$set": {"tags.1": "z"}},
    {"$set": {"tags.5": "z"}},
    {"$unset": {"tags.0": 1}},
    {"$push": {"tags": {"$each": ["d", "e"]}}},
    {"$addToSet": {"tags": "d"}},
    {"$pull": {"tags": "b"}},
    {"$pop": {"tags": 1}},
    {"$inc": {"lines.$[].qty": 1}},
    {"$set": {"lines.1.qty": 7, "lines.0": {"sku": "w"}}},
    [{"$set": {"total": {"$add": ["$total", 1]}, "paid": True}}],
    [{"$set": {"lines": {"$slice": ["$lines", 1]}}}],
    [{"$unset": "total"}, {"$set": {"total": 25}}],
    [{"$project": {"total": 1}}],
    {"total": 1},
]
# Entries that meet a document which has changed since they were written.
STALE_DIFFS = [
    {"u": {"gone": 1}}, {"i": {"total": 2}}, {"d": {"gone": False}}, {"sgone": {"u": {"a": 1}}},
    {"stotal": {"u": {"a": 1}}}, {"sto": {"a": True, "u0": 1}}, {"stags": {"a": True, "l": 5}},
    {"stags": {"a": True, "s4": {"u": {"a": 1}}}},
]
MISTYPED_UPDATES = [
    {"diff": {"u": {"total": 5}}}, {"total": 5}, {}, {"$v": 1, "$set": {"total": 5}}, {"$v": 2}, {"$v": 3, "diff": {}},
    *({"$v": 2, "diff": diff} for diff in [
        {"stags": {"u0": 5}}, {"sgone": {"u0": 5}}, {"stags": {"l": 1}}, {"stags": {"a": False, "u0": 5}}, {},
        {"i": {"paid": True}, "u": {"total": 5}}])]


def play(machine, port):
    """The logged updates, the updated orders, the same after a replay, and the results of stale and mistyped entries."""
    def find(database, collection, **query):
        return machine.succeed(port, database, find=collection, filter=query)["cursor"]["firstBatch"]

    def apply(collection, entries):
        operations = [{"op": "u", "ns": f"shop.{collection}", "o": o, "o2": {"_id": id}} for id, o in entries]
        machine.succeed(port, "admin", applyOps=operations)
        return find("shop", collection)

    def apply_mistake(entry):
        machine.succeed(port, "shop", update="mistakes", updates=[{"q": {"_id": 1}, "u": ORDER, "upsert": True}])
        valid = {"op": "u", "ns": "shop.mistakes", "o": {"$v": 2, "diff": {"u": {"status": "sent"}}}, "o2": {"_id": 1}}
        return [entry, machine.command(port, "admin", applyOps=[valid, entry]).get("code"), find("shop", "mistakes")]

    machine.mongod(port, "--replSet shop")
    machine.initiate("shop", [port])
    for collection, count in [("orders", len(UPDATES)), ("copy", len(UPDATES)), ("stale", len(STALE_DIFFS))]:
        machine.succeed(port, "shop", insert=collection, documents=[{"_id": id, **ORDER} for id in range(count)])
    machine.succeed(port, "shop", update="orders", updates=[{"q": {"_id": id}, "u": u} for id, u in enumerate(UPDATES)])
    logged = [(entry["o2"]["_id"], entry["o"]) for entry in find("local", "oplog.rs", op="u", ns="shop.orders")]
    stale = [(id, {"$v": 2, "diff": diff}) for id, diff in enumerate([*STALE_DIFFS, {"u": {"total": 1}}])]
    results = [logged, find("shop", "orders"), apply("copy", logged + logged), apply("stale", stale)]
    results.append([apply_mistake(entry) for entry in [
        *({"op": "u", "ns": "shop.mistakes", "o": o, "o2": {"_id": 1}} for o in MISTYPED_UPDATES),
        {"ns": "shop.mistakes", "o": {}}, {"op": "i", "o": {"_id": 2}}, 5]])
    # As text, the order of fields counts too.
    return [[json.dumps(row) for row in rows] for rows in results]


@pytest.mark.slow
def test_updates_are_logged_and_replayed_as_on_the_server(program):
    [port] = free_ports(1)
    with HostShell.in_lab(program, hosts=["localhost"]) as shell:
        ours = play(SimulatedMachine(shell), port)
    with contextlib.closing(RealMachine(program.folder)) as machine:
        real = play(machine, port)
    assert len(ours[0]) == len(UPDATES)
    assert ours[2] == ours[1]
    for own, theirs in zip(ours, real, strict=True):
        assert own == theirs
