"""MongoEngine, an object-document mapper on pymongo."""

import pytest
from support.tools import missing

try:
    import mongoengine as me
except ImportError:
    missing("mongoengine")


class Line(me.EmbeddedDocument):
    product = me.StringField()
    count = me.IntField()


class Customer(me.Document):
    name = me.StringField()
    meta = {"indexes": [{"fields": ["name"], "unique": True, "collation": {"locale": "en", "strength": 2}}]}


class Order(me.Document):
    number = me.SequenceField()
    region = me.StringField()
    customer = me.ReferenceField(Customer, dbref=True, reverse_delete_rule=me.CASCADE)
    lines = me.EmbeddedDocumentListField(Line)
    receipt = me.FileField()
    meta = {"shard_key": ("region",), "indexes": ["region"]}


@pytest.fixture
def customer(cluster, db):
    me.connect(db.name, host=cluster.uri, uuidRepresentation="standard")
    db.client.admin.command("shardCollection", f"{db.name}.order", key={"region": 1})
    yield Customer(name="Shop One").save()
    me.disconnect()


def place_order(customer, region, *counts):
    return Order(region=region, customer=customer, lines=[Line(product="pen", count=count) for count in counts]).save()


def test_queries_and_updates(customer):
    first = place_order(customer, "eu", 1, 2)
    place_order(customer, "us", 5)
    first.lines[0].count = 3
    first.save()
    Order.objects(lines__count=5).update(inc__lines__S__count=1)
    assert [order.number for order in Order.objects.order_by("-number")] == [2, 1]
    assert [[line.count for line in order.lines] for order in Order.objects.order_by("number")] == [[3, 2], [6]]
    assert Order.objects(me.Q(region__iexact="EU") | me.Q(number__gt=9)).get().customer.name == "Shop One"
    assert sorted(Order.objects.distinct("region")) == ["eu", "us"]
    customer.delete()
    assert Order.objects.count() == 0


def test_a_unique_index_ignores_case(customer):
    with pytest.raises(me.NotUniqueError):
        Customer(name="SHOP ONE").save()


def test_a_path_into_a_reference(customer):
    place_order(customer, "eu")
    lookup = {"from": "customer", "localField": "customer.$id", "foreignField": "_id", "as": "found"}
    (order,) = Order.objects.aggregate([{"$lookup": lookup}])
    assert order["found"][0]["name"] == "Shop One"


def test_a_file_of_several_chunks(customer):
    order, content = place_order(customer, "eu"), bytes(range(256)) * 4000
    order.receipt.put(content)
    order.save()
    assert Order.objects.get().receipt.read() == content
