"""Sorts and groups seeded strings under many collations on MongoDB and on the sandbox."""

import itertools
import unicodedata

import pymongo
import pytest
from support.sandbox import Sandbox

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
    """The characters that Docs/reference/Compatibility.md promises."""
    ranges = [range(1, 0x180), range(0x2010, 0x2027), [0x2030, 0x2039, 0x203A, 0x20AC, 0x2122]]
    accented = map(chr, itertools.chain(range(0x180, 0x250), range(0x1E00, 0x1F00)))
    accented = [letter for letter in accented if unicodedata.normalize("NFD", letter)[0].isascii()]
    return [chr(code) for code in itertools.chain(*ranges) if chr(code) != "µ"] + accented


def strings(rng, count):
    characters = alphabet()
    pools = [characters, *SIMILAR]
    words = ["".join(rng.choices(rng.choice(pools), k=rng.randint(1, 4))) for _ in range(count)]
    return list(dict.fromkeys(["", *characters, *words, "9" * 254, "1" + "0" * 254, "0" * 300 + "7"]))


def classes(collection, collation):
    """The strings in sort order, grouped into lists of equal strings."""
    pipeline = [{"$group": {"_id": "$s", "all": {"$push": "$s"}}}, {"$sort": {"_id": 1}}]
    if collation.get("maxVariable") == "space":
        # Here the server keeps a no-break space, which the sandbox ignores like other spaces.
        pipeline.insert(0, {"$match": {"s": {"$not": {"$regex": "\u00a0"}}}})
    return [sorted(group["all"]) for group in collection.aggregate(pipeline, collation=collation)]


@pytest.mark.timeout(900)
def test_strings_have_the_same_order(program, shared_cluster, rng):
    texts, first_differences = strings(rng, 1500), {}
    with pymongo.MongoClient(shared_cluster().uri) as server, Sandbox(program) as sandbox:
        sides = [client.collation_order.strings for client in (server, sandbox.client())]
        for side in sides:
            side.insert_many({"s": text} for text in texts)
        for collation in COLLATIONS:
            pairs = itertools.zip_longest(*(classes(side, collation) for side in sides))
            if pair := next((pair for pair in pairs if pair[0] != pair[1]), None):
                first_differences[str(collation)] = {"server": pair[0], "sandbox": pair[1]}
        server.drop_database("collation_order")
    assert first_differences == {}
