"""operations/restore gives full points to a routine only if it loses nothing on a real replica set under writes."""

import contextlib
import itertools
import re
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from support.hosts import HostShell
from support.mongodb import connect
from support.paths import ROOT
from support.waiting import eventually

from .machines import RealMachine
from .test_restoring import UNIQUE_INDEX, Shop

pytestmark = pytest.mark.slow

# The routines cover the first three steps, which repair the drop.
FULL_POINTS = 20
ONE_PASS = """
mongodump --host db-1 -d local -c oplog.rs -o slice -q '{"ts": {"$gte": {"$timestamp": {"t": DUMP_T, "i": 0}}}}'
cp -r nightly pitr
cp slice/local/oplog.rs.bson pitr/oplog.bson
mongorestore --host spare --oplogReplay --oplogLimit DROP_T:DROP_I --dir pitr
mongodump --host spare --db shop --collection orders --archive=orders.archive
mongorestore --host db-1 --archive=orders.archive --nsInclude shop.orders --stopOnError
"""
ROUTINES = {"one pass": (ONE_PASS, True), "--drop from habit": (ONE_PASS.replace("--stopOnError", "--drop"), False)}


def lines_of(routine, dump_second, drop):
    for name, value in {"DUMP_T": dump_second, "DROP_T": drop.time, "DROP_I": drop.inc}.items():
        routine = routine.replace(name, str(value))
    return routine.strip().splitlines()


def points_in_lab(program, routine):
    with HostShell(program, "run", ROOT / "labs/operations/restore.md") as shell:
        option = re.search(r"(\d)\) Changes to orders", shell.greeting.text)[1]
        shell.output(f":answer {option}")
        drop = shell.value('connect("db-1:27017/local").oplog.rs.findOne({ "o.drop": "orders" }).ts')
        for line in lines_of(routine, 1767232800, drop):
            shell.type(line)
            # :next has an effect only once the step has passed.
            for step in (1, 2):
                if re.search(f"-> +{step}", shell.output(":status")):
                    shell.type(":check\n:next")
        return int(re.search(r"(\d+) of 30", shell.type(":check\n:status").text)[1])


def lost_with_mongodb(folder, routine):
    """The number of acknowledged orders that are missing or out of date afterwards. The shop writes throughout."""
    with contextlib.ExitStack() as stack:
        machine = stack.enter_context(contextlib.closing(RealMachine(folder)))
        live, spare = Shop.start(machine, "shop"), Shop.start(machine, "spare")
        client = stack.enter_context(connect(live.port))
        orders, oplog = client.shop.orders, client.local["oplog.rs"]
        live.command(createIndexes="orders", indexes=[UNIQUE_INDEX])
        live.reissue(-1, "cancelled")
        live.reissue(-1, "paid")
        reissued = live.newest_timestamp()
        expected, is_done = {}, threading.Event()

        def sell():
            for number in itertools.takewhile(lambda _: not is_done.wait(0.01), itertools.count()):
                orders.insert_one({"_id": number, "invoice": number, "status": "paid"})
                expected[number] = "paid"
                if orders.update_one({"_id": number - 5}, {"$set": {"status": "shipped"}}).matched_count:
                    expected[number - 5] = "shipped"

        def wait_for_orders():
            count = len(expected)
            eventually(lambda: len(expected) > count + 10, "more orders")

        writer = stack.enter_context(ThreadPoolExecutor()).submit(sell)
        stack.callback(is_done.set)
        eventually(lambda: live.newest_timestamp().time > reissued.time, "the next second")
        dump_second = live.newest_timestamp().time
        live.run("mongodump --oplog --out nightly")
        wait_for_orders()
        orders.drop()
        wait_for_orders()
        for line in lines_of(routine, dump_second, oplog.find_one({"o.drop": "orders"})["ts"]):
            machine.type(re.sub(r"--host (\S+)", lambda host: (spare if host[1] == "spare" else live).address, line))
        is_done.set()
        writer.result()
        return len(expected.items() - {(order["_id"], order.get("status")) for order in orders.find()})


@pytest.mark.parametrize("name", ROUTINES)
def test_only_the_careful_routine_earns_full_points(program, name):
    routine, is_careful = ROUTINES[name]
    assert (points_in_lab(program, routine) == FULL_POINTS) == is_careful


@pytest.mark.parametrize("name", ROUTINES)
def test_only_the_careful_routine_loses_nothing_with_mongodb(tmp_path, name):
    routine, is_careful = ROUTINES[name]
    assert (lost_with_mongodb(tmp_path, routine) == 0) == is_careful
