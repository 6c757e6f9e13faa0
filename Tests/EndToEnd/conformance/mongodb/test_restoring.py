"""mongodump and mongorestore: the simulated programs, and the real ones with MongoDB and with the sandbox."""

import contextlib

import pytest
from support.mongodb import free_ports
from support.sandbox import Sandbox

from .machines import RealMachine

MISTAKES = {
    "mongodump --oplog --db shop": "--oplog mode only supported on full dumps",
    "mongodump --collection orders": "cannot dump a collection without a specified database",
    "mongorestore missing": "mongorestore target 'missing' invalid: stat missing: no such file or directory",
    "mongorestore": "mongorestore target 'dump' invalid",
    "mongorestore --oplogReplay plain": "no oplog file to replay; make sure you run mongodump with --oplog",
    "mongorestore --oplogLimit 1 full": "cannot use --oplogLimit without --oplogReplay enabled",
    "mongorestore --oplogReplay --oplogLimit 1,2 full": 'seconds: strconv.Atoi: parsing "1,2": invalid syntax',
    "mongorestore --oplogReplay --oplogLimit 1:x full": 'increment: strconv.Atoi: parsing "x": invalid syntax',
    "mongorestore --oplogReplay --oplogLimit 1:2:3 full": "too many : characters",
}


class Shop:
    """The database `shop` on a primary."""

    def __init__(self, machine, port):
        self.machine, self.port = machine, port
        self.address = f"--host 127.0.0.1 --port {port}"

    @classmethod
    def start(cls, machine, name):
        [port] = free_ports(1)
        machine.mongod(port, f"--replSet {name}")
        return cls(machine, machine.initiate(name, [port]))

    def run(self, line):
        return self.machine.output(f"{line} {self.address}")

    def command(self, **command):
        return self.machine.succeed(self.port, "shop", **command)

    def orders(self):
        return self.command(find="orders", sort={"_id": 1})["cursor"]["firstBatch"]

    def contents(self):
        reply = self.machine.command(self.port, "shop", listIndexes="orders")
        return self.orders(), {index["name"]: index for index in reply.get("cursor", {}).get("firstBatch", [])}

    def newest_timestamp(self):
        reply = self.machine.succeed(self.port, "local", find="oplog.rs", sort={"$natural": -1}, limit=1)
        return reply["cursor"]["firstBatch"][0]["ts"]


def random_write(rng, number):
    some = {"group": rng.randrange(2)}
    change = rng.choice([
        {"$inc": {"total": 3}}, {"$set": {"address.floor": number}}, {"$unset": {"address": 1}},
        {"$push": {"items": {"n": number}}}, {"$pop": {"items": -1}}, {"$rename": {"total": "sum"}},
    ])
    orders = [{"_id": 2 * number + group, "group": group, "items": [1, 2]} for group in range(2)]
    weighted = [
        (6, {"insert": "orders", "documents": orders}),
        (10, {"update": "orders", "updates": [{"q": some, "u": change, "multi": rng.random() < 0.5}]}),
        (2, {"update": "orders", "updates": [{"q": {"_id": rng.randint(-1, number - 1)}, "u": some, "upsert": True}]}),
        (2, {"delete": "orders", "deletes": [{"q": some, "limit": rng.randrange(2)}]}),
        (2, {"createIndexes": "orders", "indexes": [{"key": {f"f{number}": 1}, "name": f"f{number}", "sparse": True}]}),
        (1, {"drop": "orders"}),
    ]
    weights, writes = zip(*weighted)
    return rng.choices(writes, weights)[0]


def assert_every_state_can_be_restored(live, spare, rng, count):
    live.command(insert="orders", documents=[{"_id": -1, "group": 0}])
    for number in range(8):
        live.command(**random_write(rng, number))
    live.run("mongodump --oplog --out nightly")
    dumped, states = live.contents(), {}
    for number in range(8, 8 + count):
        live.command(**random_write(rng, number))
        states[live.newest_timestamp()] = live.contents()
    live.run("mongodump --db local --collection oplog.rs --out log")
    for newest, contents in states.items():
        spare.command(drop="orders")
        spare.run("mongorestore --oplogReplay nightly")
        assert spare.contents() == dumped
        spare.run(f"mongorestore --oplogReplay --oplogLimit {newest.time}:{newest.inc + 1} log")
        assert spare.contents() == contents, newest


def test_a_dump_and_a_replay_restore_every_state(machine, rng, sample):
    assert_every_state_can_be_restored(Shop.start(machine, "live"), Shop.start(machine, "spare"), rng, sample(15, 40))


@pytest.mark.parametrize("servers", ["sandbox to sandbox", "sandbox to real"])
def test_the_real_tools_dump_and_replay_with_the_sandbox(program, servers, rng, sample):
    with contextlib.ExitStack() as stack:
        machine = stack.enter_context(contextlib.closing(RealMachine(program.folder)))
        live, spare = (
            Shop.start(machine, kind) if kind == "real"
            else Shop(machine, stack.enter_context(Sandbox(program, "--shards", 0)).port)
            for kind in servers.split(" to "))
        assert_every_state_can_be_restored(live, spare, rng, sample(10, 40))


def test_mistakes_get_the_messages_of_the_tools(machine):
    shop = Shop.start(machine, "live")
    shop.command(insert="orders", documents=[{"_id": 1}])
    shop.run("mongodump --out plain")
    shop.run("mongodump --oplog --out full")
    replies = {line: machine.type(f"{line} {shop.address}") for line in MISTAKES}
    assert not {line: reply for line, reply in replies.items() if not (reply.failed and MISTAKES[line] in reply.text)}


def test_a_restore_keeps_newer_documents_unless_it_drops_them(machine):
    shop = Shop.start(machine, "live")
    shop.command(insert="orders", documents=[{"_id": 1}, {"_id": 2}])
    shop.run("mongodump --db shop")
    shop.command(drop="orders")
    shop.command(insert="orders", documents=[{"_id": 2, "paid": True}, {"_id": 3}])
    assert "1 document(s) restored successfully. 1 document(s) failed to restore." in shop.run("mongorestore")
    assert shop.orders() == [{"_id": 1}, {"_id": 2, "paid": True}, {"_id": 3}]
    shop.run("mongorestore --drop")
    assert shop.orders() == [{"_id": 1}, {"_id": 2}]


def test_a_gap_in_the_oplog_is_no_error_and_the_limit_is_exclusive(machine):
    shop = Shop.start(machine, "live")
    shop.command(insert="orders", documents=[{"_id": 1}])
    shop.run("mongodump --db shop")
    for number in (2, 3, 4):
        shop.command(insert="orders", documents=[{"_id": number}])
    [last] = machine.succeed(shop.port, "local", find="oplog.rs", filter={"o._id": 4})["cursor"]["firstBatch"]
    shop.run("""mongodump -d local -c oplog.rs -o log --query '{"ns": "shop.orders", "o._id": {"$gt": 2}}'""")
    shop.run("mongorestore --drop")
    shop.run(f"mongorestore --oplogReplay --oplogLimit {last['ts'].time}:{last['ts'].inc} log")
    assert shop.orders() == [{"_id": 1}, {"_id": 3}]


def test_apply_ops(machine):
    shop = Shop.start(machine, "live")
    shop.command(insert="orders", documents=[{"_id": 1, "old": True}])
    reply = machine.succeed(shop.port, "admin", applyOps=[
        {"op": "i", "ns": "shop.orders", "o": {"_id": 1}},
        {"op": "d", "ns": "shop.orders", "o": {"_id": 9}},
        {"op": "u", "ns": "shop.orders", "o2": {"_id": 2}, "o": {"_id": 2, "paid": True}},
    ])
    assert (reply["applied"], reply["results"]) == (3, [True] * 3)
    assert shop.orders() == [{"_id": 1}, {"_id": 2, "paid": True}]
    assert machine.command(shop.port, "admin", applyOps=[{"op": "i", "ns": "shop.no", "o": {"_id": 1}}])["code"] == 26
