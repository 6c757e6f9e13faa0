"""The documents of a shop, for MongoEngine."""

import mongoengine as me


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
