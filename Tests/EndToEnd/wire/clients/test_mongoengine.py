"""MongoEngine, an object-document mapper on pymongo."""

import mongoengine as me
from case import ClientCase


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


class MongoEngineTests(ClientCase):
    def setUp(self):
        super().setUp()
        me.connect(self.db.name, host=self.uri, uuidRepresentation="standard")
        self.addCleanup(me.disconnect)
        self.client.admin.command("shardCollection", f"{self.db.name}.order", key={"region": 1})
        self.customer = Customer(name="Shop One").save()

    def order(self, region, *counts):
        return Order(region=region, customer=self.customer, lines=[Line(product="pen", count=count) for count in counts]).save()

    def test_queries_and_updates(self):
        first = self.order("eu", 1, 2)
        self.order("us", 5)
        first.lines[0].count = 3
        first.save()
        Order.objects(lines__count=5).update(inc__lines__S__count=1)
        self.assertEqual([order.number for order in Order.objects.order_by("-number")], [2, 1])
        self.assertEqual([[line.count for line in order.lines] for order in Order.objects.order_by("number")], [[3, 2], [6]])
        self.assertEqual(Order.objects(me.Q(region__iexact="EU") | me.Q(number__gt=9)).get().customer.name, "Shop One")
        self.assertCountEqual(Order.objects.distinct("region"), ["eu", "us"])
        self.customer.delete()
        self.assertEqual(Order.objects.count(), 0)

    def test_a_unique_index_ignores_case(self):
        with self.assertRaises(me.NotUniqueError):
            Customer(name="SHOP ONE").save()

    def test_a_path_into_a_reference(self):
        self.order("eu")
        lookup = {"from": "customer", "localField": "customer.$id", "foreignField": "_id", "as": "found"}
        (order,) = Order.objects.aggregate([{"$lookup": lookup}])
        self.assertEqual(order["found"][0]["name"], "Shop One")

    def test_a_file_of_several_chunks(self):
        order, content = self.order("eu"), bytes(range(256)) * 4000
        order.receipt.put(content)
        order.save()
        self.assertEqual(Order.objects.get().receipt.read(), content)
