"""mongoimport, mongoexport, mongodump, mongorestore and mongostat."""

import datetime
import json

import bson
from bson import json_util
from case import ClientCase

DOCUMENTS = [
    {
        "_id": n,
        "name": f"Größe {n}",
        "price": bson.Decimal128(f"{n}.50"),
        "stock": bson.Int64(n),
        "added": datetime.datetime(2026, 3, 1) + datetime.timedelta(hours=n),
        "tags": ["a", {"b": bytes([n % 256])}],
    }
    for n in range(2500)
]


def indexes(collection):
    return sorted(collection.list_indexes(), key=lambda index: index["name"])


class ToolTests(ClientCase):
    def tool(self, name, *arguments):
        return self.call(name, "--uri", self.uri, *arguments)

    def test_mongoimport_and_mongoexport_keep_every_value(self):
        lines = [json_util.dumps(document, json_options=json_util.CANONICAL_JSON_OPTIONS) for document in DOCUMENTS]
        (self.folder / "items.json").write_text("\n".join(lines))
        self.tool("mongoimport", "-d", self.db.name, "-c", "items", "--numInsertionWorkers", "3", "items.json")
        exported = self.tool("mongoexport", "-d", self.db.name, "-c", "items", "--sort", '{"_id": 1}', "--jsonFormat", "canonical")
        self.assertEqual([json.loads(line) for line in exported.splitlines()], [json.loads(line) for line in lines])

    def test_mongoimport_merges_csv(self):
        self.db.items.insert_one({"_id": 1, "name": "old", "kept": True})
        (self.folder / "items.csv").write_text('_id,name\n1,new\n2,"a, b"\n')
        self.tool("mongoimport", "-d", self.db.name, "-c", "items", "--type", "csv", "--headerline", "--mode", "merge", "items.csv")
        exported = self.tool("mongoexport", "-d", self.db.name, "-c", "items", "--type", "csv", "-f", "_id,name,kept", "--sort", '{"_id": 1}')
        self.assertEqual(exported, '_id,name,kept\n1,new,true\n2,"a, b",\n')

    def test_mongodump_and_mongorestore_keep_documents_indexes_and_options(self):
        self.db.items.insert_many(DOCUMENTS)
        self.db.items.create_index([("name", 1), ("added", -1)], partialFilterExpression={"stock": {"$gt": 5}})
        self.db.create_collection("users", validator={"name": {"$type": "string"}})
        self.db.users.create_index("name", unique=True, collation={"locale": "en", "strength": 2})
        self.db.users.insert_one({"_id": 1, "name": "First"})
        self.db.create_collection("log", capped=True, size=4096)
        self.db.create_collection("few", viewOn="items", pipeline=[{"$match": {"stock": {"$lt": 3}}}])
        copy = self.database("clients_copy")
        self.tool("mongodump", "-d", self.db.name, "--gzip", "--archive=shop.archive")
        for _ in range(2):
            self.tool("mongorestore", "--gzip", "--archive=shop.archive", "--drop", "--nsFrom", f"{self.db.name}.*", "--nsTo", f"{copy.name}.*")
        for name in ("items", "users", "log", "few"):
            with self.subTest(name):
                self.assertEqual(list(copy[name].find().sort("_id")), list(self.db[name].find().sort("_id")))
                self.assertEqual(copy[name].options(), self.db[name].options())
                if name != "few":
                    self.assertEqual(indexes(copy[name]), indexes(self.db[name]))

    def test_mongodump_of_the_whole_cluster(self):
        self.db.items.insert_many(DOCUMENTS[:10])
        self.tool("mongodump", "--out", "dump")
        dumped = bson.decode_all((self.folder / "dump" / self.db.name / "items.bson").read_bytes())
        self.assertCountEqual(dumped, DOCUMENTS[:10])
        self.assertTrue((self.folder / "dump/config/chunks.bson").stat().st_size)

    def test_mongostat_shows_operations_and_connections(self):
        self.db.items.insert_many(DOCUMENTS[:10])
        output = self.tool("mongostat", "--json", "--rowcount", "1", "-O", "opcounters.insert=inserted", "1")
        (row,) = json.loads(output).values()
        self.assertGreaterEqual(int(row["inserted"]), 10)
        self.assertGreaterEqual(int(row["conn"]), 2)
