"""mongodb/queries and on-call/slow-queries: the indexes decide how much a sharded query reads."""

import pymongo
import pytest

from support.mongodb import RealCluster

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def orders():
    with RealCluster(shards=2) as cluster, pymongo.MongoClient(cluster.uri) as client:
        client.admin.command("shardCollection", "shop.orders", key={"customer": "hashed"})
        client.shop.orders.insert_many(
            {
                "customer": i % 599,
                "parcel": f"P{i}",
                "placed": i,
                "total": i * 31 % 500,
                "status": "shipped" if i < 4200 else "open",
            }
            for i in range(6000)
        )
        yield client.shop.orders


def examined(cursor, fields):
    """The keys or documents, whichever are more, that the query reads while there is an index on `fields`."""
    name = cursor.collection.create_index(fields)
    stats = cursor.explain()["executionStats"]
    cursor.collection.drop_index(name)
    return max(stats["totalKeysExamined"], stats["totalDocsExamined"])


def pack_next(orders, least):
    return orders.find({"status": "open", "total": {"$gte": least}}).sort("placed").limit(10)


def test_index_must_begin_with_the_field_of_the_filter(orders):
    query = orders.find({"parcel": "P7"})
    assert examined(query, ["customer", "parcel"]) == 6000
    assert examined(query, ["parcel"]) == 1


def test_equality_sort_range_reads_the_least(orders):
    query = pack_next(orders, 50)
    assert examined(query, ["status", "placed", "total"]) < 50
    assert examined(query, ["status", "total", "placed"]) == pytest.approx(1600, abs=50)
    assert examined(query, ["total", "status", "placed"]) > 1600
    assert examined(query, ["placed", "status", "total"]) > 4200


def test_narrow_range_is_better_before_the_sort(orders):
    query = pack_next(orders, 498)
    assert examined(query, ["status", "total", "placed"]) < 0.1 * examined(query, ["status", "placed", "total"])


def test_index_that_lacks_the_sort_reads_all_matches(orders):
    query = orders.find({"status": "open", "total": {"$gte": 50}}).sort("customer").limit(10)
    assert 1600 < examined(query, ["status", "placed", "total"]) < 1900
    assert examined(query, ["status", "customer", "total"]) < 50


def test_hidden_index_is_used_as_soon_as_it_is_visible_again(orders):
    name = orders.create_index("parcel")
    documents = []
    for hidden in (True, False):
        orders.database.command("collMod", "orders", index={"name": name, "hidden": hidden})
        documents.append(orders.find({"parcel": "P7"}).explain()["executionStats"]["totalDocsExamined"])
    orders.drop_index(name)
    assert documents == [6000, 1]
