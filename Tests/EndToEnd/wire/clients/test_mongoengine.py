"""MongoEngine, an object-document mapper on pymongo."""

import pytest
from support.tools import missing

pytestmark = pytest.mark.slow


@pytest.fixture
def models(cluster, db):
    """Imported here, so that this file can be collected without MongoEngine."""
    try:
        from . import models
    except ImportError:
        missing("The Python package mongoengine")
    models.me.connect(db.name, host=cluster.uri, uuidRepresentation="standard")
    db.client.admin.command("shardCollection", f"{db.name}.order", key={"region": 1})
    yield models
    models.me.disconnect()


@pytest.fixture
def customer(models):
    return models.Customer(name="Shop One").save()


@pytest.fixture
def place_order(models, customer):
    def place_order(region, *counts):
        lines = [models.Line(product="pen", count=count) for count in counts]
        return models.Order(region=region, customer=customer, lines=lines).save()

    return place_order


def test_queries_and_updates(models, customer, place_order):
    Order, Q = models.Order, models.me.Q
    first = place_order("eu", 1, 2)
    place_order("us", 5)
    first.lines[0].count = 3
    first.save()
    Order.objects(lines__count=5).update(inc__lines__S__count=1)
    assert [order.number for order in Order.objects.order_by("-number")] == [2, 1]
    assert [[line.count for line in order.lines] for order in Order.objects.order_by("number")] == [[3, 2], [6]]
    assert Order.objects(Q(region__iexact="EU") | Q(number__gt=9)).get().customer.name == "Shop One"
    assert sorted(Order.objects.distinct("region")) == ["eu", "us"]
    customer.delete()
    assert Order.objects.count() == 0


def test_a_unique_index_ignores_case(models, customer):
    with pytest.raises(models.me.NotUniqueError):
        models.Customer(name="SHOP ONE").save()


def test_lookup_by_the_id_of_a_dbref(models, place_order):
    place_order("eu")
    lookup = {"from": "customer", "localField": "customer.$id", "foreignField": "_id", "as": "found"}
    (order,) = models.Order.objects.aggregate([{"$lookup": lookup}])
    assert order["found"][0]["name"] == "Shop One"


def test_a_file_of_several_chunks(models, place_order):
    order, content = place_order("eu"), bytes(range(256)) * 4000
    order.receipt.put(content)
    order.save()
    assert models.Order.objects.get().receipt.read() == content
