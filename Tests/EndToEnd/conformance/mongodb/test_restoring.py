"""mongodump and mongorestore: the simulated programs, and the real ones with MongoDB and with the sandbox."""

import contextlib
import re

import pytest
import yaml
from support.ports import free_ports
from support.paths import ROOT
from support.sandbox import Sandbox

from .machines import RealMachine

SUMMARY = yaml.safe_load((ROOT / "labs/operations/restore.md").read_text().split("---\n")[1])["commands"]
DUMP, LAST_ENTRY, SAVE_OPLOG, RESTORE, REPLAY, RESCUE, BRING_BACK, RENAME, _ = (
    re.sub(r"--host \S+ ", "", entry["command"]) for entry in SUMMARY)
UNIQUE_INDEX = {"key": {"invoice": 1}, "name": "invoice", "unique": True, "sparse": True}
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
    "mongodump --archive=a --out b": "--out not allowed when --archive is specified",
    "mongodump --archive=missing/a": "open missing/a: no such file or directory",
    "mongodump --archive a": "error parsing command line options",
    "mongodump --excludeCollection orders": "--db is required when --excludeCollection is specified",
    "mongodump -u boss -p pw -d shop": "Authentication failed",
    "mongorestore -u boss -p pw -d copy plain/shop": "Authentication failed",
    "mongorestore --archive=missing": "stat missing: no such file or directory",
    "mongorestore --archive=zipped": "stream or file does not appear to be a mongodump archive",
    "mongorestore --archive=full/oplog.bson": "stream or file does not appear to be a mongodump archive",
    "mongorestore --archive=archive --gzip": "gzip: invalid header",
    "mongorestore --oplogReplay --gzip full": "gzip: invalid header",
    "mongorestore archive": "file archive does not have .bson extension",
    "mongorestore --dir plain full": "cannot use both --dir and a positional argument",
    "mongorestore -c orders plain/shop/orders.bson": "cannot restore a collection without a specified database",
    "mongorestore -d shop -c orders plain/shop": "file plain/shop is a directory, not a bson file",
    "mongorestore --oplogReplay -d shop full": "cannot use --oplogReplay with includes specified",
    "mongorestore --oplogReplay --nsExclude shop.items full": "cannot use --oplogReplay with excludes specified",
    "mongorestore --stopOnError -d shop plain/shop/orders.bson": "shop.orders: error restoring from",
    "mongorestore --oplogReplay log/local": "no oplog file to replay",
    "mongorestore --nsFrom shop.orders --nsTo shop.items plain": "conflicting namespace destinations",
}
TO_COPY = "--nsFrom 'shop.*' --nsTo 'copy.*'"
# What each line leaves in the database copy. HOST stands for the address.
RECIPES = {
    "mongorestore HOST -d copy dump/shop": ["items", "orders"],
    "mongorestore HOST -d copy dump": [],
    "mongorestore URI/copy --dir dump/shop --nsExclude copy.items": ["orders"],
    "mongorestore HOST --db copy --collection old dump/shop/orders.bson": ["old"],
    "mongorestore HOST -d copy dump/shop/orders.bson": ["orders"],
    f"mongorestore HOST {TO_COPY} dump/shop/orders.bson": [],
    "mongodump HOST -d shop --gzip -o zipped && mongorestore HOST --gzip -d copy zipped/shop": ["items", "orders"],
    "mongorestore HOST -d copy zipped/shop": [],
    "mongorestore HOST --gzip -d copy dump/shop": [],
    f"mongodump HOST -d shop --gzip --archive=a && mongorestore HOST --gzip --archive=a {TO_COPY}": ["items", "orders"],
    "mongorestore HOST --gzip --archive=a -d copy": [],
    f"mongodump HOST -d shop --excludeCollection items --archive | mongorestore HOST --archive {TO_COPY}": ["orders"],
    f"bash -c 'mongodump HOST -d shop -c orders --archive' > b; mongorestore HOST --archive {TO_COPY} < b": ["orders"],
    f"mv b c && cat c | mongorestore HOST --archive {TO_COPY}": ["orders"],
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

    def reissue(self, invoice, order):
        """Gives an invoice number to a new order. An older entry with that number can no longer be replayed."""
        self.command(delete="orders", deletes=[{"q": {"invoice": invoice}, "limit": 0}])
        self.command(insert="orders", documents=[{"_id": order, "group": 0, "invoice": invoice}])

    def save_oplog(self):
        """Saves the entries from the end of the dump on, as the lab teaches."""
        seconds, counter = re.search(r'"ts":{"\$timestamp":{"t":(\d+),"i":(\d+)', self.machine.output(LAST_ENTRY)).groups()
        self.run(SAVE_OPLOG.replace("SECONDS", seconds).replace("COUNTER", counter))

    def replay(self, through):
        return self.machine.type(f"{REPLAY} {self.address}".replace("SECONDS:COUNTER", f"{through.time}:{through.inc + 1}"))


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
    live.command(createIndexes="orders", indexes=[UNIQUE_INDEX])
    live.reissue(0, "cancelled")
    live.reissue(0, "paid")
    live.run(DUMP)
    dumped, states = live.contents(), {}
    for number in range(8, 8 + count):
        if rng.random() < 0.3:
            live.reissue(rng.randrange(2), f"order {number}")
        else:
            live.command(**random_write(rng, number))
        states[live.newest_timestamp()] = live.contents()
    live.save_oplog()
    for newest, contents in states.items():
        spare.command(drop="orders")
        spare.run(RESTORE)
        assert spare.contents() == dumped
        assert not spare.replay(through=newest).failed
        assert spare.contents() == contents, newest


@pytest.mark.slow
def test_a_dump_and_a_replay_restore_every_state(machine, rng, sample):
    assert_every_state_can_be_restored(Shop.start(machine, "live"), Shop.start(machine, "spare"), rng, sample(15, 40))


@pytest.mark.slow
@pytest.mark.parametrize("servers", ["sandbox to sandbox", "sandbox to real"])
def test_the_real_tools_dump_and_replay_with_the_sandbox(program, servers, rng, sample):
    with contextlib.ExitStack() as stack:
        machine = stack.enter_context(contextlib.closing(RealMachine(program.folder)))
        live, spare = (
            Shop.start(machine, kind) if kind == "real"
            else Shop(machine, stack.enter_context(Sandbox(program, "--shards", 0)).port)
            for kind in servers.split(" to "))
        assert_every_state_can_be_restored(live, spare, rng, sample(10, 40))


@pytest.mark.slow
def test_mistakes_get_the_messages_of_the_tools(machine):
    shop = Shop.start(machine, "live")
    shop.command(insert="orders", documents=[{"_id": 1}])
    shop.command(insert="items", documents=[{"_id": 1}])
    machine.succeed(shop.port, "admin", createUser="boss", pwd="pw", roles=["root"])
    for options in ("--out plain", "--oplog --out full", "--archive=archive", "--archive=zipped --gzip"):
        shop.run(f"mongodump {options}")
    shop.run("mongodump -u boss -p pw --authenticationDatabase admin -d local -c oplog.rs -o log")
    replies = {line: machine.type(f"{line} {shop.address}") for line in MISTAKES}
    assert not {line: reply for line, reply in replies.items() if not (reply.failed and MISTAKES[line] in reply.text)}


def test_the_usual_commands_restore_the_same_collections(machine):
    shop = Shop.start(machine, "live")
    for name in ("orders", "items"):
        shop.command(insert=name, documents=[{"_id": 1}])
        shop.command(createIndexes=name, indexes=[UNIQUE_INDEX])
    shop.run("mongodump --db shop")
    for line, expected in RECIPES.items():
        machine.output(line.replace("HOST", shop.address).replace("URI", f"mongodb://127.0.0.1:{shop.port}"))
        found = machine.succeed(shop.port, "copy", listCollections=1)["cursor"]["firstBatch"]
        assert sorted(collection["name"] for collection in found) == expected, line
        for name in expected:
            assert machine.succeed(shop.port, "copy", count=name)["n"] == 1, line
            assert machine.succeed(shop.port, "copy", drop=name)["nIndexesWas"] == 2, line


@pytest.mark.slow
def test_the_cheat_sheet_restores_one_collection_and_refuses_a_stale_copy(machine):
    shop = Shop.start(machine, "live")
    shop.command(createIndexes="orders", indexes=[UNIQUE_INDEX])
    shop.command(insert="orders", documents=[{"_id": 1}, {"_id": 2}])
    shop.command(insert="stock", documents=[{"_id": "kettle"}])
    shop.run("mongodump --db shop --out rescued")
    shop.run(RESCUE)
    shop.command(delete="stock", deletes=[{"q": {}, "limit": 0}])
    shop.command(drop="orders")
    newer = [{"_id": 2, "paid": True}, {"_id": 3}]
    shop.command(insert="orders", documents=newer)

    shop.run(BRING_BACK)
    orders, indexes = shop.contents()
    assert orders == [{"_id": 1}, *newer]
    assert indexes["invoice"]["unique"]

    shop.run(RENAME)
    assert [shop.command(count=name)["n"] for name in ("before", "stock")] == [2, 0]
    assert machine.type(f"{RENAME} {shop.address}").failed


@pytest.mark.slow
def test_a_unique_index_of_the_dump_stops_a_replay(machine):
    shop = Shop.start(machine, "live")
    shop.command(createIndexes="orders", indexes=[UNIQUE_INDEX])
    shop.reissue(7, "cancelled")
    shop.reissue(7, "paid")
    shop.run(DUMP)
    shop.command(dropIndexes="orders", index="invoice")
    shop.command(insert="orders", documents=[{"_id": "second", "invoice": 7}])
    newest = shop.newest_timestamp()
    shop.save_oplog()
    shop.run("mongodump --db local --collection oplog.rs --out whole")
    error = "Failed: restore error: error applying oplog: applyOps: (DuplicateKey) E11000"

    shop.run(f"{RESTORE} --drop")
    assert error in machine.type(f"mongorestore --oplogReplay whole {shop.address}").text
    # The tool does not replay the removal of an index that exists already.
    assert error in shop.replay(through=newest).text
    shop.run(f"{RESTORE} --drop --noIndexRestore")
    assert not shop.replay(through=newest).failed
    assert [order["_id"] for order in shop.orders()] == ["paid", "second"]


@pytest.mark.slow
def test_the_role_restore_replays_inserts_but_no_updates(machine):
    shop = Shop.start(machine, "live")
    shop.command(insert="orders", documents=[{"_id": 1}])
    inserted = shop.newest_timestamp()
    shop.command(update="orders", updates=[{"q": {}, "u": {"$set": {"paid": True}}}])
    shop.run("""mongodump -d local -c oplog.rs -o log --query '{"ns": "shop.orders"}'""")
    machine.succeed(shop.port, "admin", createUser="night", pwd="pw", roles=["restore"])
    machine.kill(shop.port)
    machine.output("echo c2VjcmV0 > key && chmod 400 key")
    machine.mongod(shop.port, "--replSet live --keyFile key")
    machine.until(lambda: machine.primary([shop.port]), "a primary")
    replay = "mongorestore -u night -p pw --oplogReplay log"
    shop.run(f"{replay} --oplogLimit {inserted.time}:{inserted.inc + 1}")
    assert "(Unauthorized) not authorized" in machine.type(f"{replay} {shop.address}").text


@pytest.mark.slow
def test_a_full_restore_through_a_router_must_leave_out_config(machine):
    config, shard, router = free_ports(3)
    machine.mongod(config, "--replSet cfg --configsvr")
    machine.initiate("cfg", [config], configsvr=True)
    machine.mongod(shard, "--replSet a --shardsvr")
    machine.initiate("a", [shard])
    machine.fork(f"mongos --configdb cfg/localhost:{config}", router)
    machine.succeed(router, "admin", addShard=f"a/localhost:{shard}")
    shop = Shop(machine, router)
    shop.command(insert="orders", documents=[{"_id": 1}])
    shop.run("mongodump")
    shop.command(drop="orders")
    assert "cannot do a full restore on a sharded system" in machine.type(f"mongorestore {shop.address}").text
    assert shop.orders() == []
    shop.run("mongorestore --nsExclude 'config.*'")
    assert shop.orders() == [{"_id": 1}]


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.slow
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
