"""Seeded indexes and pipelines, and what they return and cost on a sharded MongoDB.

`python -m conformance.mongodb.costs` records the sample that test_costs.py compares with.
"""

import hashlib
import json
import random
from pathlib import Path

from pymongo.errors import OperationFailure
from support.mongodb import RealCluster, connect

from .scenario import SHARD_NAMES, SHARDS

SAMPLE = Path(__file__).with_name("costs.json")
SAMPLE_SEEDS = range(1, 26)
PIPELINES_PER_SEED = 20
DATABASE = "costs"
INTERNAL_ERROR = 1
SIZES = {"orders": 60, "lines": 150, "items": 30}
SHARD_KEYS = {"orders": "a", "lines": "r"}
# Each field has the values from 0 up to this number. Only `_id` and `n` are unique, and `t` is an array.
VALUES = {"_id": 30, "n": 30, "a": 12, "b": 4, "r": 30, "t": 5}
SCALARS = ["_id", "n", "a", "b", "r"]
INDEXED = ["n", "a", "b", "r", "t"]


def documents(count):
    return [{"_id": i, "n": i * 7 % count, "a": i * 5 % 12, "b": i // 3 % 4, "r": i * 11 % 29, "t": [i % 5, 9]} for i in range(count)]


def setup():
    """The commands that store the data, each with its database."""
    yield "admin", {"enableSharding": DATABASE, "primaryShard": SHARD_NAMES[0]}
    for name, key in SHARD_KEYS.items():
        namespace = f"{DATABASE}.{name}"
        yield "admin", {"shardCollection": namespace, "key": {key: 1}}
        for place in range(1, SHARDS):
            point = {key: VALUES[key] * place // SHARDS}
            yield "admin", {"split": namespace, "middle": point}
            yield "admin", {"moveChunk": namespace, "find": point, "to": SHARD_NAMES[place], "_waitForDelete": True}
    for name, count in SIZES.items():
        yield DATABASE, {"insert": name, "documents": documents(count)}


class Generator:
    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.indexes = {name: self.key_patterns(name) for name in SIZES}
        # False once the pipeline has a limit or a skip whose documents the server is free to choose.
        self.is_determined = True

    def key_patterns(self, name):
        keys = [tuple(self.rng.sample(INDEXED, self.rng.choice([1, 2, 2, 3]))) for _ in range(self.rng.randint(1, 3))]
        return [dict.fromkeys(key, 1) for key in dict.fromkeys(keys) if key != (SHARD_KEYS.get(name),)]

    def index_commands(self, command):
        for name, keys in self.indexes.items():
            for key in keys:
                index = "_".join(key)
                options = {"indexes": [{"key": key, "name": index}]} if command == "createIndexes" else {"index": index}
                yield {command: name} | options

    def fields(self, name):
        """All fields, usually those of an index or of the shard key first."""
        preferred = self.rng.choice([*self.indexes[name], *self.indexes[name], [SHARD_KEYS.get(name, "_id")], []])
        return list(dict.fromkeys([*preferred, *self.rng.sample(list(VALUES), len(VALUES))]))

    def match(self, field):
        value = self.rng.randrange(VALUES[field])
        forms = [
            {field: value},
            {field: {"$in": self.rng.sample(range(VALUES[field]), 2)}},
            {field: {self.rng.choice(["$gte", "$lt"]): value}},
            {"$expr": {self.rng.choice(["$eq", "$eq", "$gt", "$lte"]): ["$" + field, value]}},
        ]
        return [{"$match": self.rng.choices(forms, weights=[6, 1, 2, 2])[0]}]

    def reshape(self, kept):
        """A stage that leaves these fields as they are."""
        forms = [{"$project": {"_id": 0} | dict.fromkeys(kept, 1)}, {"$set": {"x": {"$add": ["$n", 1]}}}, {"$unset": "x"}]
        return [self.rng.choices(forms, weights=[3, 1, 1])[0]]

    def sort(self, field):
        direction = self.rng.choice([1, -1])
        return [{"$sort": dict.fromkeys([field] if field in ("_id", "n") else [field, "n"], direction)}]

    def page(self):
        stages = [{"$skip": 2}] * self.chance(0.2) + [{"$limit": self.rng.choice([1, 2, 5])}]
        return self.rng.sample(stages, len(stages))

    def group(self, key, value):
        accumulators = [{"$sum": 1}, {"$sum": "$" + value}, {"$max": "$" + value}, {"$topN": {"n": 2, "sortBy": {value: 1}, "output": "$" + value}}]
        if self.chance(0.25):
            return [{"$count": "x"}]
        stages = [{"$group": {"_id": self.rng.choice([None, "$" + key]), "x": self.rng.choice(accumulators)}}]
        return stages + [{"$match": {"_id": 1}}] * self.chance(0.15)

    def chance(self, probability):
        return self.rng.random() < probability

    def query(self, fields, start, join=()):
        """The stages on one collection. `start` filters its first field, and `join` comes before or after the sort."""
        scalars = [field for field in fields[1:] if field in SCALARS]
        order = self.rng.choice([scalars[0], "n"])
        has_sort = self.chance(0.45)
        kept = fields[: self.rng.choice([2, 3])] + [order, "n"] * has_sort + SCALARS * bool(join)
        parts = [start, self.match(fields[1]) * self.chance(0.2), self.sort(order) * has_sort, self.reshape(kept) * self.chance(0.4), list(join)]
        if self.chance(0.35):
            self.rng.shuffle(parts)
        stages = [stage for part in parts for stage in part]
        if self.chance(0.55 if has_sort else 0.12):
            self.is_determined &= has_sort and not any("$unwind" in stage for stage in stages)
            stages += self.page()
        if self.chance(0.3):
            stages += self.group(self.rng.choice([fields[0], scalars[0]]), scalars[0])
        return stages

    def lookup(self):
        name, local = self.rng.choice(list(SIZES)), self.rng.choice(SCALARS)
        fields = self.fields(name)
        stage = {"from": name, "as": "j"}
        if self.chance(0.55):
            stage |= {"localField": local, "foreignField": fields[0]}
            if self.chance(0.5):
                stage["pipeline"] = self.query(fields, [])
        else:
            value = self.rng.choice(["$$v", "$$v", {"$toInt": "$$v"}])
            start = [{"$match": {"$expr": {"$eq": ["$" + fields[0], value]}}}]
            stage |= {"let": {"v": "$" + local}, "pipeline": self.query(fields, start * self.chance(0.9))}
        unwind = [{"$unwind": "$j"}] + self.match_joined(fields[1]) * self.chance(0.4)
        return [{"$lookup": stage}] + unwind * self.chance(0.2)

    def match_joined(self, field):
        return [{"$match": {"j." + field: self.rng.randrange(VALUES[field])}}]

    def case(self):
        self.is_determined = True
        name = self.rng.choice(list(SIZES))
        fields = self.fields(name)
        join = self.lookup() if self.chance(0.45) else []
        stages = self.query(fields, self.match(fields[0]) * self.chance(0.85), join)
        if self.chance(0.05):
            other = self.rng.choice(list(SIZES))
            fields = self.fields(other)
            stages.append({"$unionWith": {"coll": other, "pipeline": self.query(fields, self.match(fields[0]))}})
        return {"collection": name, "pipeline": stages, "isDetermined": self.is_determined}


def generate(seed):
    """The commands before and after the cases, and the cases."""
    generator = Generator(seed)
    return {
        "before": list(generator.index_commands("createIndexes")),
        "after": list(generator.index_commands("dropIndexes")),
        "cases": [generator.case() for _ in range(PIPELINES_PER_SEED)],
    }


def canonical(value):
    """Leaves out the order of fields, and that of documents, which only a sort determines."""
    if isinstance(value, list):
        return sorted(map(canonical, value))
    if isinstance(value, dict):
        return json.dumps({name: canonical(field) for name, field in value.items()}, sort_keys=True)
    return json.dumps(value)


def digest(case, results):
    if not case["isDetermined"]:
        return None
    return hashlib.sha256(json.dumps(canonical(results)).encode()).hexdigest()[:6]


def restart_profiler(database):
    database.command("profile", 0)
    database.drop_collection("system.profile")
    database.create_collection("system.profile", capped=True, size=50 << 20)
    database.command("profile", 2)


def record(cluster, seeds):
    """For each seed and case: the digest of the result, the documents examined, and the number of shards asked."""
    router = connect(cluster.port)
    shards = [connect(ports[0])[DATABASE] for ports in cluster.shard_ports.values()]
    router.admin.command("balancerStop")
    router.drop_database(DATABASE)
    for database, command in setup():
        router[database].command(command)
    answers = {}
    for seed in seeds:
        batch = generate(seed)
        for command in batch["before"]:
            router[DATABASE].command(command)
        for shard in shards:
            restart_profiler(shard)
        answers[str(seed)] = [measure(router[DATABASE], shards, case, comment=number) for number, case in enumerate(batch["cases"])]
        for command in batch["after"]:
            router[DATABASE].command(command)
    return answers


def measure(database, shards, case, comment):
    for name in SIZES:
        database.command("planCacheClear", name)
    try:
        results = list(database[case["collection"]].aggregate(case["pipeline"], comment=comment))
    except OperationFailure as error:
        # MongoDB 8.0 fails on a few sorted joins with "Missing field '$sortKey'".
        assert error.code == INTERNAL_ERROR, case
        return None
    logs = [list(shard.system.profile.find({"command.comment": comment}, {"docsExamined": 1})) for shard in shards]
    examined = sum(entry.get("docsExamined", 0) for log in logs for entry in log)
    return [digest(case, results), examined, sum(map(bool, logs))]


if __name__ == "__main__":
    with RealCluster(shards=SHARDS) as real:
        lines = [f'"{seed}": {json.dumps(answers)}' for seed, answers in record(real, SAMPLE_SEEDS).items()]
    SAMPLE.write_text("{\n" + ",\n".join(lines) + "\n}\n")
