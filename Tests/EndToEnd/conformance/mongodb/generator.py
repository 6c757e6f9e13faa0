"""Makes a scenario from a seed: a sharded collection, and a random mix of reads, explains, writes and chunk operations.

It generates only commands whose answer is the same in each run of a real server. A limit comes with a total order, and
a write of one document has a filter that matches one document at most, because the first shard to answer would win.
"""

import json
import random
import sys

from .scenario import SHARD_NAMES, Scenario

KEYS = [
    {"n": 1}, {"n": 1}, {"n": "hashed"}, {"land": 1, "n": 1}, {"land": 1, "n": "hashed"}, {"n": "hashed", "land": 1},
    {"home.zip": 1}, {"_id": 1}, {"_id": "hashed"},
]  # fmt: skip
INDEXES = [None, {"v": 1}, {"v": -1, "u": 1}]
LANDS = ["AT", "DE", "FR", "NL", "US"]
DOCUMENTS = 30
STEPS = 100


def generate(seed):
    return Scenario(f"seed {seed}", Generator(seed).text())


class Generator:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.choose, self.database, self.lines = self.random.choice, f"seed{seed}", []
        self.namespace, self.key = f"{self.database}.c", self.choose(KEYS)
        self.documents, self.number, self.last_retryable = [], 0, None
        self.has_orphans = self.needs_key = False

    def text(self):
        self.set_up()
        weights = {
            self.find: 14, self.count: 5, self.distinct: 4, self.aggregate: 8, self.explain_read: 22,
            self.explain_write: 6, self.insert: 5, self.update: 14, self.delete: 4, self.find_and_modify: 6,
            self.retry: 5, self.split: 2, self.move: 2, self.placement: 3,
        }  # fmt: skip
        for step in self.random.choices(list(weights), list(weights.values()), k=STEPS):
            step()
        if self.chance(0.25):
            self.reshard()
        self.placement()
        return "\n".join(self.lines)

    def chance(self, probability):
        return self.random.random() < probability

    def emit(self, command, database=None, mark=""):
        self.lines.append(f"{database or self.database} {mark}{json.dumps(command, separators=(',', ':'))}")

    def set_up(self):
        self.emit({"enableSharding": self.database, "primaryShard": self.choose(SHARD_NAMES)}, "admin", "! ")
        self.emit({"create": "c"}, mark="! ")
        # With a document in it, the collection starts as one chunk. The server places hashed chunks at random.
        self.emit({"insert": "c", "documents": [self.new_document()]}, mark="! ")
        indexes = [key for key in (self.key, self.choose(INDEXES)) if key and key != {"_id": 1}]
        if indexes:
            named = [
                {"key": key, "name": "_".join(f"{field}_{kind}" for field, kind in key.items())} for key in indexes
            ]
            self.emit({"createIndexes": "c", "indexes": named}, mark="! ")
        self.emit({"shardCollection": self.namespace, "key": self.key}, "admin")
        for _ in range(2):
            self.move(self.split(), waits=True)
        self.emit({"insert": "c", "documents": [self.new_document() for _ in range(DOCUMENTS)]})
        self.placement()

    # Documents and filters

    def value(self, field):
        if field == "land":
            return self.choose(LANDS)
        return self.random.randrange({"v": 6, "n": 20, "home.zip": 20}.get(field, DOCUMENTS))

    def new_document(self):
        """`_id` and `u` are unique, and no update changes them."""
        serial = len(self.documents)
        document = {"_id": serial, "u": serial, "n": self.value("n"), "land": self.value("land")}
        document |= {
            "home": {"zip": self.value("home.zip")},
            "v": self.value("v"),
            "tags": self.random.sample("abc", serial % 3),
        }
        if self.chance(0.06):
            del document[self.choose(["n", "land", "home", "v"])]
        self.documents.append(document)
        return document

    def key_of(self, document):
        return {
            field: document.get("home", {}).get("zip") if field == "home.zip" else document.get(field)
            for field in self.key
        }

    def condition(self, field):
        one, other = sorted([self.value(field), self.value(field)])
        conditions = [
            self.value(field), self.value(field), {"$eq": one}, {"$in": [one, other]}, {"$gte": one, "$lt": other},
            {self.choose(["$gt", "$gte", "$lt", "$lte"]): self.value(field)},
        ]  # fmt: skip
        rare = [{"$ne": one}, {"$nin": [one, other]}, None, {"$exists": self.chance(0.5)}, {"$gt": other, "$lt": one}]
        return {field: self.choose(rare if self.chance(0.15) else conditions)}

    def filter(self):
        first = next(iter(self.key))
        other = self.choose([field for field in ("v", "u", "land", "n", "_id") if field not in self.key])
        filters = [
            lambda: {},
            lambda: self.key_of(self.choose(self.documents)),
            lambda: self.condition(first),
            lambda: self.condition(first),
            lambda: {name: value for field in self.key for name, value in self.condition(field).items()},
            lambda: self.condition(other),
            lambda: self.condition(first) | self.condition(self.choose(["u", "tags.0"]) if self.chance(0.7) else other),
            lambda: {"$or": [self.condition(first), self.condition(self.choose([first, other]))]},
        ]
        return self.choose(filters)()

    def filter_of_one(self):
        document = self.choose(self.documents)
        unique = self.choose([{"_id": document["_id"]}, {"u": document["u"]}])
        return self.key_of(document) | unique if self.chance(0.6) or self.needs_key else unique

    def total_order(self):
        direction = self.choose([1, -1])
        return self.choose([{"_id": direction}, {"u": direction}, {self.choose(["v", "n"]): direction, "u": 1}])

    # Reads

    def find_command(self):
        command = {"find": "c", "filter": self.filter()}
        if self.chance(0.4):
            command["sort"] = self.total_order()
            command |= self.choose([{}, {"limit": self.random.randint(1, 5)}, {"skip": 2, "limit": 3}, {"skip": 1}])
        if self.chance(0.3):
            command["projection"] = self.choose(
                [{"_id": 0} | dict.fromkeys(self.key, 1), {"v": 1}, {"tags": 0, "home": 0}]
            )
        return command

    def count_command(self):
        return {"count": "c", "query": self.filter()}

    def distinct_command(self):
        return {"distinct": "c", "key": self.choose(["v", "tags", "_id", *self.key]), "query": self.filter()}

    def aggregate_command(self):
        stages = [
            [{"$group": {"_id": "$" + self.choose(["land", "v"]), "count": {"$sum": 1}, "top": {"$max": "$u"}}}],
            [{"$sort": self.total_order()}, {"$limit": 4}],
            [{"$count": "count"}],
            [{"$unwind": "$tags"}, {"$group": {"_id": "$tags", "total": {"$sum": "$v"}}}, {"$sort": {"_id": 1}}],
            [{"$project": {"sum": {"$add": ["$n", "$v"]}}}],
        ]
        return {"aggregate": "c", "pipeline": [{"$match": self.filter()}, *self.choose(stages)], "cursor": {}}

    def find(self):
        self.emit(self.find_command())

    def count(self):
        self.emit(self.count_command())

    def distinct(self):
        self.emit(self.distinct_command())

    def aggregate(self):
        self.emit(self.aggregate_command())

    def explain(self, command):
        self.emit({"explain": command, "verbosity": self.choose(["queryPlanner", "executionStats", "executionStats"])})

    def explain_read(self):
        self.explain(
            self.choose([self.find_command] * 6 + [self.count_command, self.distinct_command, self.aggregate_command])()
        )

    # Writes

    def change(self):
        changes = [
            {"$set": {"v": self.value("v")}}, {"$inc": {"v": 1}}, {"$addToSet": {"tags": self.choose("abc")}},
            {"$unset": {"note": 1}}, [{"$set": {"note": {"$add": ["$u", 1]}}}],
        ]  # fmt: skip
        return self.choose(changes)

    def change_of_one(self):
        """Includes updates of the shard key, and updates that fail."""
        field = self.choose([field for field in self.key if field != "_id"] or ["n"])
        if self.chance(0.3):
            return {"$set": {field: self.value(field)}}
        return self.choose([{"$push": {"u": 1}}, {"$set": {"_id": -1}}]) if self.chance(0.1) else self.change()

    def update_command(self):
        if self.chance(0.3):
            statement = {"q": self.filter(), "u": self.change(), "multi": True}
        elif self.chance(0.2):
            document = self.new_document()
            query = self.key_of(document) | {"_id": document["_id"], "u": document["u"]}
            # A replacement, because the server copies the fields of a filter in arbitrary order.
            statement = {"q": query, "u": document, "upsert": True}
        else:
            statement = {"q": self.filter_of_one(), "u": self.change_of_one()}
        return {"update": "c", "updates": [statement]}

    def delete_command(self):
        many = {"q": self.filter() | {"v": self.value("v")}, "limit": 0}
        return {"delete": "c", "deletes": [many if self.chance(0.3) else {"q": self.filter_of_one(), "limit": 1}]}

    def find_and_modify_command(self):
        action = {"remove": True} if self.chance(0.2) else {"update": self.change_of_one(), "new": self.chance(0.5)}
        return {"findAndModify": "c", "query": self.filter_of_one()} | action

    def write(self, command):
        """Drivers make single-document writes retryable, but `runCommand` does not."""
        statement = command.get("updates", command.get("deletes", [{}]))[0]
        if not statement.get("multi") and statement.get("limit") != 0 and self.chance(0.7):
            self.number += 1
            command = self.last_retryable = command | {"lsid": "a", "txnNumber": self.number}
        self.emit(command)

    def insert(self):
        self.write({"insert": "c", "documents": [self.new_document() for _ in range(self.random.randint(1, 3))]})

    def update(self):
        self.write(self.update_command())

    def delete(self):
        self.write(self.delete_command())

    def find_and_modify(self):
        self.write(self.find_and_modify_command())

    def retry(self):
        if self.last_retryable:
            self.emit(self.last_retryable)

    def explain_write(self):
        """Uses the shard key, because the server explains other single-document writes on an arbitrary shard."""
        self.needs_key = True
        self.explain(self.choose([self.update_command, self.delete_command, self.find_and_modify_command])())
        self.needs_key = False

    # Chunks

    def bound(self):
        hashed = {"$numberLong": str(self.random.randrange(-(2**62), 2**62))}
        return {field: hashed if kind == "hashed" else self.value(field) for field, kind in self.key.items()}

    def split(self):
        bound = self.bound()
        self.emit({"split": self.namespace, "middle": bound}, "admin")
        return bound

    def move(self, bound=None, waits=False):
        """No move follows one that leaves orphans, because it could wait 15 minutes for their deletion."""
        if self.has_orphans:
            return
        self.has_orphans = not waits and self.chance(0.5)
        command = {"moveRange": self.namespace, "min": bound or self.bound(), "toShard": self.choose(SHARD_NAMES)}
        self.emit(command | {"waitForDelete": not self.has_orphans}, "admin")

    def reshard(self):
        """Passes explicit bounds, because the server would choose them by random sampling."""
        bounds = [{"$minKey": 1}, self.random.randrange(DOCUMENTS), {"$maxKey": 1}]
        shards = self.random.sample(SHARD_NAMES, 2)
        ranges = [
            {"shard": shard, "min": {"u": low}, "max": {"u": high}}
            for shard, low, high in zip(shards, bounds, bounds[1:])
        ]
        self.key = {"u": 1}
        self.emit({"reshardCollection": self.namespace, "key": self.key, "shardDistribution": ranges}, "admin")
        for step in (self.find, self.count, self.aggregate, self.explain_read):
            step()

    def placement(self):
        self.lines.append(f"placement {self.namespace}")


if __name__ == "__main__":
    print(Generator(int(sys.argv[1])).text())
