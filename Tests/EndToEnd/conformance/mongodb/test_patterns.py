"""Matches generated regular expressions on MongoDB and on the sandbox."""

import collections
import random

import pymongo
import pytest
from support.sandbox import Sandbox

from .patterns import Patterns

STRINGS_PER_PATTERN = 10
REFUSAL = "is not supported in ShardLab"


def answer(collection, pattern, options, strings):
    """Every match in each string with its groups; or the error's code; or None if the sandbox refuses the syntax."""
    search = {"input": "$$this", "regex": {"$literal": pattern}, "options": options}
    matches = {
        "$map": {"input": {"$literal": strings}, "in": {"$regexFindAll": search}}
    }
    try:
        return collection.aggregate([{"$project": {"matches": matches}}]).next()[
            "matches"
        ]
    except pymongo.errors.OperationFailure as error:
        return None if REFUSAL in str(error) else error.code


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_generated_patterns_match_alike(program, shared_cluster, sample):
    """The seed does not follow --seed, because about one pattern in 30,000 meets a bug of the server's PCRE2."""
    generator = Patterns(random.Random(1))
    counts = collections.Counter()
    differences = []
    with (
        pymongo.MongoClient(shared_cluster().uri) as server,
        Sandbox(program) as sandbox,
    ):
        sides = [
            client.generated_patterns.single for client in (server, sandbox.client())
        ]
        for side in sides:
            side.insert_one({})
        for _ in range(sample(1_000, 20_000)):
            case = (
                generator.pattern(),
                generator.options(),
                [generator.string() for _ in range(STRINGS_PER_PATTERN)],
            )
            there, here = (answer(side, *case) for side in sides)
            counts[
                "refused"
                if here is None
                else "invalid"
                if isinstance(here, int)
                else "valid"
            ] += 1
            if here not in (None, there):
                differences.append({"case": case, "server": there, "sandbox": here})
        server.drop_database("generated_patterns")
    assert differences[:3] == []
    assert counts["valid"] > 0.7 * counts.total()
    assert counts["refused"] < 0.07 * counts.total()
