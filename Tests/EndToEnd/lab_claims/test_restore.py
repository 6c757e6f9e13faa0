"""operations/restore: its command lines bring back the same orders with the real tools as in the sandbox."""

import json
import re
import shlex
import subprocess

import bson
import pytest
from support.mongodb import RealCluster, connect
from support.paths import ROOT
from support.tools import require

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

LAB = ROOT / "labs/operations/restore.md"
NIGHTLY, NOON = re.findall(r"^mongodump .* --oplog .*", LAB.read_text(), re.M)
*MORNING, AFTERNOON = re.findall(r"^```shell solution\n(.*?)^```", LAB.read_text(), re.M | re.S)
DROP = {"accident": {"o.drop": "orders"}, "dump": "nightly"}
BAD_UPDATE = {"accident": {"o.diff.u.total": 0}, "dump": "noon"}
HOSTS = ["db-1", "spare"]
CUSTOMERS = ["Ada", "Ben", "Cleo", "Dev", "Eva", "Finn", "Gus"]


class Shop:
    """The lab's two replica sets, as real servers."""

    def __init__(self, program, clients):
        self.program, self.clients = program, dict(zip(HOSTS, clients, strict=True))
        self.orders, self.stock = clients[0].shop.orders, clients[0].shop.stock
        self.oplog = clients[0].local["oplog.rs"]

    def sell(self, first, last):
        for n in range(first, last + 1):
            self.orders.insert_one(
                {
                    "_id": n,
                    "invoice": 1000 + n,
                    "customer": CUSTOMERS[n % 7],
                    "total": 10 + n * 37 % 90,
                    "status": "paid",
                }
            )

    def ship(self, *ids):
        self.orders.update_many({"_id": {"$in": ids}}, {"$set": {"status": "shipped"}})

    def take(self, product, count):
        self.stock.update_one({"_id": product}, {"$inc": {"left": -count}})

    def quantities(self):
        return {product["_id"]: product["left"] for product in self.stock.find()}

    def play_morning(self):
        self.orders.create_index("invoice", unique=True)
        self.stock.insert_many({"_id": product, "left": 100} for product in ("tea", "mug", "kettle", "tray"))
        self.sell(1, 19)
        self.orders.insert_one({"_id": 0, "invoice": 1020})
        self.orders.delete_one({"_id": 0})
        self.sell(20, 20)
        self.run(NIGHTLY)
        self.sell(21, 30)
        self.ship(3, 8, 12, 17)
        self.sell(31, 36)
        self.take("tea", 10)
        self.orders.drop()
        self.sell(37, 42)
        self.take("tea", 30)
        self.stock.delete_one({"_id": "kettle"})

    def play_afternoon(self):
        self.clients["spare"].drop_database("shop")
        self.sell(43, 43)
        self.run(NOON)
        self.sell(44, 46)
        self.take("mug", 5)
        self.orders.update_one({"_id": 40}, {"$set": {"total": 25}})
        self.orders.update_many({}, {"$set": {"total": 0}})
        self.ship(21, 30, 44)
        self.orders.update_one({"_id": 12}, {"$set": {"total": 15}})
        self.sell(47, 50)
        self.take("mug", 20)
        self.stock.delete_one({"_id": "tray"})

    def run(self, lines, accident=None, dump=None):
        """Returns the orders on each host afterwards. ShardLab's shell stands in for mongosh."""
        lines = re.sub(
            "|".join(HOSTS),
            lambda host: "{}:{}".format(*self.clients[host[0]].address),
            lines,
        )
        if accident:
            limit = self.oplog.find_one(accident)["ts"]
            lines = re.sub(r"\$\{\w+\}:\d+", f"{limit.time}:{limit.inc}", lines)
        if dump:
            end = bson.decode_all((self.program.folder / dump / "oplog.bson").read_bytes())[-1]["ts"]
            lines = re.sub(r'"t": \d+, "i": \d+', f'"t": {end.time}, "i": {end.inc}', lines)
        for line in lines.splitlines():
            name, *arguments = shlex.split(line, comments=True)
            if name == "bsondump":
                continue
            if name in ("mongodump", "mongorestore"):
                subprocess.run(
                    [require(name), *arguments],
                    cwd=self.program.folder,
                    timeout=120,
                    check=True,
                )
            elif name == "mongosh":
                uri = f"mongodb://{arguments[0]}"
            else:
                self.program.output("shell", "--uri", uri, "--script", "-", input=line)
        return [
            list(client.shop.orders.find().sort("_id"))
            for client in self.clients.values()
        ]


@pytest.fixture
def shop(program):
    with (
        RealCluster(shards=0) as live,
        RealCluster(shards=0) as spare,
        connect(live.port) as first,
        connect(spare.port) as second,
    ):
        yield Shop(program, [first, second])


def simulated_orders(program):
    """The orders on each host after the solution of each step."""
    read = f'{HOSTS}.map(host => connect(host + ":27017/shop").orders.find().sort({{ _id: 1 }}).toArray())'
    step = f':solution run\nprint("orders", JSON.stringify({read}))\n:check\n'
    output = program.output(
        "run", LAB, "--script", "-", input=":next\n".join([step] * 4), timeout=300
    )
    return [
        json.loads(orders) for orders in re.findall(r"^orders (\[.*)", output, re.M)
    ]


def test_the_same_orders_come_back(shop, program):
    shop.play_morning()
    real = [shop.run(solution, **DROP) for solution in MORNING]
    assert shop.orders.index_information()["invoice_1"]["unique"]
    shop.play_afternoon()
    real.append(shop.run(AFTERNOON, **BAD_UPDATE))

    assert shop.quantities() == {"tea": 60, "mug": 75}
    assert [(len(live), len(spare)) for live, spare in real] == [
        (6, 20),
        (6, 36),
        (42, 36),
        (50, 46),
    ]
    assert shop.orders.count_documents({"total": 0}) == 0
    assert real == simulated_orders(program)


def wrong_answer(step, title):
    answers = LAB.with_suffix(".test.md").read_text().partition(f"## {step}\n")[2]
    return re.search(rf'^```shell wrong "{title}".*?\n(.*?)^```', answers, re.M | re.S)[1]


def test_the_rejected_repairs_damage_real_data(shop):
    shop.play_morning()
    for solution in MORNING[:2]:
        shop.run(solution, **DROP)
    live, _ = shop.run(wrong_answer("Bring the orders back", "replayed on the live set"), **DROP)
    assert len(live) == 42
    assert shop.quantities() == {"tea": 90, "mug": 100, "kettle": 100, "tray": 100}

    shop.play_afternoon()
    live, _ = shop.run(wrong_answer("Undo a bad update", "totals copied from the oplog's documents"))
    # The right totals are 15 and 25.
    assert [order["total"] for order in live if order["_id"] in (12, 40)] == [94, 50]
