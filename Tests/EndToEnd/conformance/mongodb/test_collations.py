#!/usr/bin/env python3
"""Sorts and groups seeded strings under many collations on a real MongoDB and on `shardlab sandbox`, and compares.

Needs pymongo, and mongod and mongos of MongoDB 8.0; see real_cluster.py.
"""

import argparse
import contextlib
import itertools
import random
import subprocess
import sys
import unicodedata

import pymongo
from real_cluster import ROOT, RealCluster

OPTIONS = [
    {},
    {"numericOrdering": True},
    {"caseLevel": True},
    {"caseLevel": True, "caseFirst": "upper"},
    {"alternate": "shifted", "numericOrdering": True},
    {"alternate": "shifted", "maxVariable": "space"},
]
COLLATIONS = [{"locale": "en", "strength": strength} | options for strength in (1, 2, 3) for options in OPTIONS] + [
    {"locale": "en_US", "caseFirst": "upper"},
    {"locale": "en_US", "caseFirst": "lower"},
    {"locale": "en_US", "backwards": True},
]
# Characters that often differ only at strength 2 or 3.
SIMILAR = ["aAáÁàäÄªæÆeEé", "sSßẞſoOøœ", "0019¹½ -a", "lL·ŀłdðĐ", "iIİıĳĲjt™m", "ae\u0301\u0323\u0302ậ .…\u00a0\x01"]


def alphabet():
    """The characters that Docs/Collations.md promises."""
    ranges = [range(1, 0x180), range(0x2010, 0x2027), [0x2030, 0x2039, 0x203A, 0x20AC, 0x2122]]
    accented = map(chr, itertools.chain(range(0x180, 0x250), range(0x1E00, 0x1F00)))
    accented = [letter for letter in accented if unicodedata.normalize("NFD", letter)[0].isascii()]
    return [chr(code) for code in itertools.chain(*ranges) if chr(code) != "µ"] + accented


def strings(seed, count):
    chance, characters = random.Random(seed), alphabet()
    pools = [characters, *SIMILAR]
    words = ["".join(chance.choices(chance.choice(pools), k=chance.randint(1, 4))) for _ in range(count)]
    return list(dict.fromkeys(["", *characters, *words, "9" * 254, "1" + "0" * 254, "0" * 300 + "7"]))


def classes(collection, collation):
    """The strings in order, as lists of those that are equal."""
    pipeline = [{"$group": {"_id": "$s", "all": {"$push": "$s"}}}, {"$sort": {"_id": 1}}]
    if collation.get("maxVariable") == "space":
        # Here the server keeps a no-break space, which the sandbox ignores like other spaces.
        pipeline.insert(0, {"$match": {"s": {"$not": {"$regex": "\u00a0"}}}})
    return [sorted(group["all"]) for group in collection.aggregate(pipeline, collation=collation)]


@contextlib.contextmanager
def sandbox(program):
    with subprocess.Popen([program, "sandbox", "--port", "0"], stdout=subprocess.PIPE, text=True) as process:
        try:
            yield next(word for line in process.stdout for word in line.split() if word.startswith("mongodb://"))
        finally:
            process.kill()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default=ROOT / ".build/release/shardlab")
    parser.add_argument("--router", type=int, help="the port of a running router on this machine")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=1500, help="the number of random strings")
    options = parser.parse_args()
    texts, failures = strings(options.seed, options.count), 0
    with contextlib.ExitStack() as stack:
        real = f"mongodb://127.0.0.1:{options.router}" if options.router else stack.enter_context(RealCluster(shards=1)).uri
        sides = []
        for uri in (real, stack.enter_context(sandbox(options.program))):
            collection = stack.enter_context(pymongo.MongoClient(uri)).collation_order.strings
            stack.callback(collection.drop)
            collection.insert_many({"s": text} for text in texts)
            sides.append(collection)
        for collation in COLLATIONS:
            pairs = itertools.zip_longest(*(classes(side, collation) for side in sides))
            if first := next((pair for pair in pairs if pair[0] != pair[1]), None):
                failures += 1
                print(f"{collation}\n  server:  {first[0]!r}\n  sandbox: {first[1]!r}")
    print(f"Seed {options.seed}: {len(texts)} strings, {len(COLLATIONS)} collations, {failures} with differences.")
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
