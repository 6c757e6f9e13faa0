"""mongodb/modelling: what each shape of documents costs on a sharded cluster."""

import re
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pymongo
import pytest
from pymongo.errors import OperationFailure, PyMongoError

from support.mongodb import RealCluster, connect
from support.paths import ROOT

pytestmark = pytest.mark.slow

LAB = (ROOT / "labs/mongodb/modelling.md").read_text()
TRANSACTION = re.search(r"^function inTransaction.*?^}$", LAB, re.M | re.S)[0]
SOLUTIONS = {test: code for code, test in re.findall(r"^```shell solution\n(.*?)^(test\w+)\(", LAB, re.M | re.S)}
JOIN = [
    {"$match": {"_id": 1}},
    {"$lookup": {"from": "lines", "localField": "_id", "foreignField": "order", "as": "lines"}},
]
ROUNDS = 40


@pytest.fixture(scope="module")
def cluster():
    with RealCluster(shards=3) as cluster:
        yield cluster


@pytest.fixture
def shop(cluster):
    with pymongo.MongoClient(cluster.uri) as client:
        client.admin.command("balancerStop")
        client.drop_database("shop")
        client.admin.command("enableSharding", "shop", primaryShard="shard-01")
        yield client.shop


def move(collection, key, shard):
    collection.database.client.admin.command("moveChunk", collection.full_name, find=key, to=shard)


def spread(collection, field, second, third):
    """The keys from `second` go to shard-02, and those from `third` to shard-03."""
    admin = collection.database.client.admin
    admin.command("shardCollection", collection.full_name, key={field: 1})
    for value, shard in ((second, "shard-02"), (third, "shard-03")):
        admin.command("split", collection.full_name, middle={field: value})
        move(collection, {field: value}, shard)


def shards_asked(cluster, request):
    """By the shards' profilers, which also have the queries of a join."""
    # The first run refreshes the routing tables.
    request()
    members = {name: connect(ports[0]) for name, ports in cluster.shard_ports.items()}
    for member in members.values():
        member.shop.system.profile.drop()
        member.shop.command("profile", 2)
    request()
    asked = set()
    for name, member in members.items():
        with member:
            member.shop.command("profile", 0)
            if member.shop.system.profile.find_one({"docsExamined": {"$exists": True}}):
                asked.add(name)
    return asked


@pytest.mark.parametrize(("key", "count"), [("_id", 3), ("order", 1)])
def test_a_join_asks_every_shard_that_may_have_a_match(cluster, shop, key, count):
    spread(shop.orders, "_id", 10, 20)
    spread(shop.lines, key, 10, 20)
    shop.orders.insert_one({"_id": 1, "items": ["tea"]})
    shop.lines.insert_one({"_id": 1, "order": 1})
    assert len(shards_asked(cluster, lambda: list(shop.orders.aggregate(JOIN)))) == count
    assert shards_asked(cluster, lambda: shop.orders.find_one({"_id": 1})) == {"shard-01"}


def test_a_document_cannot_grow_beyond_16_mb(shop):
    shop.products.insert_one({"_id": 1, "reviews": ["x" * 1_000_000] * 16})
    with pytest.raises(OperationFailure, match="larger than|too large|invalid"):
        shop.products.update_one({"_id": 1}, {"$push": {"reviews": "x" * 1_000_000}})


def test_only_an_array_filter_changes_every_copy(cluster, shop):
    spread(shop.products, "_id", 10, 20)
    shop.products.insert_one({"_id": 1, "reviews": [{"user": 1, "name": "Ada"}] * 2})
    shop.products.update_many({"reviews.user": 1}, {"$set": {"reviews.$.name": "Eve"}})
    assert shop.products.distinct("reviews.name") == ["Ada", "Eve"]
    asked = shards_asked(cluster, lambda: rename_copies(shop, "Zoe"))
    assert shop.products.distinct("reviews.name") == ["Zoe"]
    assert len(asked) == 3


def rename_copies(shop, name, session=None):
    update = {"$set": {"reviews.$[r].name": name}}
    shop.products.update_many({"reviews.user": 1}, update, array_filters=[{"r.user": 1}], session=session)


def rename(shop, name, session):
    shop.users.update_one({"_id": 1}, {"$set": {"name": name}}, session=session)
    rename_copies(shop, name, session)


@pytest.fixture
def reviewed(shop):
    """The user is on shard-01, and two products are on the other shards."""
    spread(shop.products, "_id", 10, 20)
    shop.users.insert_one({"_id": 1, "name": "Ada"})
    shop.products.insert_many([{"_id": 10, "reviews": [{"user": 1, "name": "Ada"}]}, {"_id": 20, "reviews": []}])
    return shop


def test_overlapping_renames_without_a_transaction_leave_a_stale_name(reviewed):
    reviewed.users.update_one({"_id": 1}, {"$set": {"name": "Eve"}})
    rename(reviewed, "Zoe", None)
    rename_copies(reviewed, "Eve")
    assert reviewed.users.distinct("name") == ["Zoe"]
    assert reviewed.products.distinct("reviews.name") == ["Eve"]


def test_a_transaction_that_only_reads_the_user_leaves_a_stale_name(reviewed):
    with reviewed.client.start_session() as first, reviewed.client.start_session() as second:
        with first.start_transaction():
            name = reviewed.users.find_one({"_id": 1}, session=first)["name"]
            second.with_transaction(lambda session: rename(reviewed, "Eve", session))
            reviewed.products.update_one({"_id": 20}, {"$push": {"reviews": {"user": 1, "name": name}}}, session=first)
    assert reviewed.products.distinct("reviews.name") == ["Ada", "Eve"]


def test_transactions_that_write_the_user_conflict(reviewed):
    with reviewed.client.start_session() as first, reviewed.client.start_session() as second:
        first.start_transaction()
        reviewed.users.find_one_and_update({"_id": 1}, {"$inc": {"reviews": 1}}, session=first)
        second.start_transaction()
        with pytest.raises(OperationFailure) as conflict:
            rename(reviewed, "Eve", second)
    assert conflict.value.has_error_label("TransientTransactionError")


def test_only_one_collection_keeps_a_customer_together(cluster, shop):
    for collection in (shop.customers, shop.tickets, shop.accounts):
        spread(collection, "customer", "B", "C")
    for collection in (shop.customers, shop.tickets, shop.accounts, shop.accounts):
        collection.insert_one({"customer": "Ada"})
    for collection in (shop.tickets, shop.accounts):
        move(collection, {"customer": "Ada"}, "shard-02")

    def page(*collections):
        return shards_asked(cluster, lambda: [list(each.find({"customer": "Ada"})) for each in collections])

    assert page(shop.customers, shop.tickets) == {"shard-01", "shard-02"}
    assert page(shop.accounts) == {"shard-02"}


def test_only_a_longer_key_can_split_a_customer(cluster, shop):
    admin = shop.client.admin
    admin.command("shardCollection", "shop.accounts", key={"customer": 1})
    shop.accounts.insert_many({"_id": n, "customer": "Ada"} for n in range(4))
    middle = {"customer": "Ada", "_id": 2}
    with pytest.raises(OperationFailure, match="shard key"):
        admin.command("split", "shop.accounts", middle=middle)
    shop.accounts.create_index(["customer", "_id"])
    admin.command("refineCollectionShardKey", "shop.accounts", key={"customer": 1, "_id": 1})
    admin.command("split", "shop.accounts", middle=middle)
    move(shop.accounts, middle, "shard-02")
    assert len(shards_asked(cluster, lambda: list(shop.accounts.find({"customer": "Ada"})))) == 2


def test_a_regular_expression_also_asks_the_shard_of_the_last_chunk(cluster, shop):
    spread(shop.accounts, "_id", "B", "C")
    shop.accounts.insert_one({"_id": "Ada/1"})
    for condition, count in (({"$regex": "^Ada/"}, 2), ({"$gte": "Ada/", "$lt": "Ada0"}, 1)):
        assert len(shards_asked(cluster, partial(shop.accounts.distinct, "_id", {"_id": condition}))) == count


# For each solution: its first data, the requests of two clients in round n, and what must hold afterwards.
OVERLAPS = {
    "orders": (
        "testOrders",
        'placeOrder("A", "Ada")',
        ('addLine("A", "a" + n)', 'addLine("A", "b" + n)'),
        f'orderPage("A").items.length == {2 * ROUNDS}',
    ),
    "reviews": (
        "testReviews",
        'addProduct("A", "Acme")',
        ('addReview("A", 2 * n + 1, "a")', 'addReview("A", 2 * n + 2, "b")'),
        f'same([productPage("A").count, productPage("A").newest.length, allReviews("A").length], '
        f"[{2 * ROUNDS}, 3, {2 * ROUNDS}])",
    ),
    "rename and review": (
        "testNames",
        'addUser(1, "Ada")',
        ('rename(1, "a" + n)', 'addReview("C", 1)'),
        f'same(reviewers("C"), Array({ROUNDS}).fill("a{ROUNDS - 1}"))',
    ),
    "two renames": (
        "testNames",
        'addUser(1, "Ada"); addReview("B", 1); addReview("C", 1)',
        ('rename(1, "a" + n)', 'rename(1, "b" + n)'),
        'same([...reviewers("B"), ...reviewers("C")], Array(2).fill(db.users.findOne().name))',
    ),
    "accounts": (
        "testAccounts",
        'addCustomer("A", "Oslo")',
        ('addTicket("A", "a")', 'addTicket("A", "b")'),
        f'accountPage("A").tickets.length == {2 * ROUNDS}',
    ),
    "wishes": (
        "testWishes",
        f'for (let n = 0; n < {ROUNDS}; n++) {{ addProduct("a" + n, 9); addProduct("b" + n, 9) }}',
        ('addWish("A", "a" + n); setStock("b" + n, 8)', 'addWish("A", "b" + n); setStock("a" + n, 8)'),
        f'same(Object.values(wishList("A")), Array({2 * ROUNDS}).fill(8))',
    ),
}


@pytest.mark.parametrize(("test", "first", "requests", "outcome"), OVERLAPS.values(), ids=OVERLAPS)
def test_each_solution_survives_overlapping_requests(cluster, shop, program, test, first, requests, outcome):
    def run(code):
        script = f'use shop\n{TRANSACTION}\n{SOLUTIONS[test]}\n{code}\n'
        return program.output("shell", "--uri", cluster.uri, input=script)

    # The clients wait for each other before every round.
    def play(client):
        wait = "db.rounds.insertOne({ n }); while (db.rounds.countDocuments({ n }) < 2) {}"
        return run(f"for (let n = 0; n < {ROUNDS}; n++) {{ {wait}; {client} }}")

    spread(shop.products, "_id", "B", "C")
    run(first)
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(play, requests))
    assert "holds: true" in run(f'print("holds:", {outcome})')


def test_an_embedded_page_needs_no_other_shard(cluster, shop):
    """This leaves a shard down, so it comes last."""
    spread(shop.orders, "_id", 10, 20)
    spread(shop.lines, "_id", 10, 20)
    shop.orders.insert_one({"_id": 1, "items": ["tea"]})
    assert len(list(shop.orders.aggregate(JOIN))) == 1
    cluster.stop_shard("shard-02")
    cluster.stop_shard("shard-03")
    assert shop.orders.find_one({"_id": 1})["items"] == ["tea"]
    with pytest.raises(PyMongoError):
        list(shop.orders.aggregate(JOIN, maxTimeMS=2000))
