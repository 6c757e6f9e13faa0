"""A rehearsal from a 5 % sample places a gigabyte of skewed data as the real balancer does."""

import json
import random
from collections import Counter

import bson
import pytest
from bson import json_util
from support.mongodb import RealCluster, connect
from support.waiting import eventually

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]

SHARDS = 4
CHUNK_MB = 4
KEYS = [{"tenant": 1}, {"tenant": 1, "number": 1}, {"number": "hashed"}]
TEXTS = ["x" * length for length in (6_000, 10_000, 14_000)]


@pytest.fixture(scope="module")
def cluster():
    with RealCluster(shards=SHARDS) as real, connect(real.config_port) as config:
        config.admin.command("setParameter", balancerMigrationsThrottlingMs=0)
        yield real


def tickets():
    """The largest of 1,000 tenants has 28 % of the documents, and twelve have over 1 %."""
    generator = random.Random(1)
    tenants = generator.choices(range(1000), weights=[(n + 1) ** -1.3 for n in range(1000)], k=100_000)
    names = generator.sample(range(1000), 1000)
    return [{"_id": n, "tenant": names[t], "number": n, "text": generator.choice(TEXTS)} for n, t in enumerate(tenants)]


def large_tenants(documents, jumbo_chunks):
    """The tenants with over 1 % of the documents that are in these chunks."""
    large = [t for t, count in Counter(d["tenant"] for d in documents).items() if 100 * count > len(documents)]
    bounds = [(chunk["min"].get("tenant"), chunk["max"].get("tenant")) for chunk in jumbo_chunks]
    return sorted(tenant for tenant in large if any(low <= tenant < high for low, high in bounds))


def balance(cluster, documents, key):
    """Returns each shard's bytes in ascending order, and the large tenants in jumbo chunks."""
    with connect(cluster.port) as client:
        admin, collection = client.admin, client.saas.tickets
        client.config.settings.update_one({"_id": "chunksize"}, {"$set": {"value": CHUNK_MB}}, upsert=True)
        client.drop_database("saas")
        collection.create_index(list(key.items()))
        for start in range(0, len(documents), 1000):
            collection.insert_many(documents[start : start + 1000])
        admin.command("shardCollection", collection.full_name, key=key)
        uuid = client.config.collections.find_one({"_id": collection.full_name})["uuid"]

        def is_balanced():
            return admin.command("balancerCollectionStatus", collection.full_name)["balancerCompliant"]

        eventually(is_balanced, "the balancer to stop", 1500, interval=3)
        (distribution,) = admin.aggregate([{"$shardedDataDistribution": {}}, {"$match": {"ns": collection.full_name}}])
        sizes = sorted(shard["ownedSizeBytes"] for shard in distribution["shards"])
        return sizes, large_tenants(documents, list(client.config.chunks.find({"uuid": uuid, "jumbo": True})))


def rehearse(program, documents, key):
    """A rehearsal has chunks of 128 MB, so the collection is enlarged by the same factor as they are."""
    factor = 128 // CHUNK_MB
    size = factor * sum(len(bson.encode(document)) for document in documents)
    sample = random.Random(2).sample(documents, len(documents) // 20)
    options = ["--key", json.dumps(key), "--size", f"{size}B", "--shards", str(SHARDS), "--rehearse"]
    balancer = program.json("keys", "-", *options, input=json.dumps(sample))["rehearsal"]["balancer"]
    jumbo_chunks = json_util.loads(json.dumps(balancer["jumboChunks"]))
    return sorted(shard["bytes"] / factor for shard in balancer["shards"]), large_tenants(documents, jumbo_chunks)


@pytest.mark.parametrize("key", KEYS, ids=str)
def test_places_the_data_like_the_real_balancer(program, cluster, key):
    documents = tickets()
    sizes, jumbo_tenants = rehearse(program, documents, key)
    real_sizes, real_jumbo_tenants = balance(cluster, documents, key)
    assert sizes == pytest.approx(real_sizes, rel=0.15)
    assert jumbo_tenants == real_jumbo_tenants
