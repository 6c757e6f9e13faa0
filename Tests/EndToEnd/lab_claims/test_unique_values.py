"""mongodb/unique-values: each shard enforces uniqueness only among its own documents."""

import pymongo
import pytest
from pymongo.errors import DuplicateKeyError, OperationFailure

from support.mongodb import RealCluster, connect

pytestmark = pytest.mark.slow

EMAIL = "eve@x.test"


@pytest.fixture(scope="module")
def cluster():
    with RealCluster(shards=2) as cluster:
        yield cluster


@pytest.fixture
def client(cluster):
    with pymongo.MongoClient(cluster.uri) as client:
        yield client


@pytest.fixture
def app(client):
    """The users of acme are on shard-01, and those of zeta on shard-02."""
    client.drop_database("app")
    client.admin.command("enableSharding", "app", primaryShard="shard-01")
    client.admin.command("shardCollection", "app.users", key={"company": 1})
    client.admin.command("split", "app.users", middle={"company": "zeta"})
    move_zeta(client, "shard-02")
    return client.app


def move_zeta(client, shard):
    client.admin.command("moveChunk", "app.users", find={"company": "zeta"}, to=shard, _waitForDelete=True)


def test_unique_index_must_begin_with_the_shard_key(app):
    for fields in (["email"], ["email", "company"]):
        with pytest.raises(OperationFailure, match="shard key"):
            app.users.create_index(fields, unique=True)
    app.users.create_index(["company", "email"], unique=True)
    app.users.insert_many({"company": company, "email": EMAIL} for company in ("acme", "zeta"))
    with pytest.raises(DuplicateKeyError):
        app.users.insert_one({"company": "acme", "email": EMAIL})
    assert app.users.insert_one({"company": "acme", "email": EMAIL.capitalize()}).acknowledged


def test_duplicate_id_blocks_a_migration_until_it_is_replaced(cluster, client, app):
    app.users.insert_many({"_id": 1, "company": company} for company in ("acme", "zeta"))
    assert app.users.count_documents({"_id": 1}) == 2
    with pytest.raises(DuplicateKeyError):
        app.users.insert_one({"_id": 1, "company": "bolt"})
    with pytest.raises(OperationFailure, match="migrate failed"):
        move_zeta(client, "shard-01")
    with connect(cluster.shard_ports["shard-01"][0]) as recipient:
        log = recipient.admin.command("getLog", "global")["log"]
    assert any('"MIGRATE"' in line and "E11000" in line for line in log)
    with pytest.raises(OperationFailure, match="immutable"):
        app.users.update_one({"_id": 1, "company": "zeta"}, {"$set": {"_id": 2}})
    app.users.insert_one({"_id": 2, "company": "zeta"})
    app.users.delete_one({"_id": 1, "company": "zeta"})
    move_zeta(client, "shard-01")
    assert list(app.users.find().sort("_id")) == [{"_id": 1, "company": "acme"}, {"_id": 2, "company": "zeta"}]


def test_two_transactions_that_check_and_insert_both_commit(client, app):
    # A shard with stale routing information would abort the first transaction.
    app.users.find_one({"email": EMAIL})
    with client.start_session() as first, client.start_session() as second:
        for session in (first, second):
            session.start_transaction()
            assert app.users.find_one({"email": EMAIL}, session=session) is None
        for session, company in ((first, "acme"), (second, "zeta")):
            app.users.insert_one({"company": company, "email": EMAIL}, session=session)
            session.commit_transaction()
    assert app.users.count_documents({"email": EMAIL}) == 2


def test_only_its_owner_can_repeat_a_reservation(client, app):
    def reserve(owner):
        app.emails.update_one({"_id": EMAIL, "owner": owner}, {"$setOnInsert": {"owner": owner}}, upsert=True)

    client.admin.command("shardCollection", "app.emails", key={"_id": "hashed"})
    reserve(1)
    reserve(1)
    with pytest.raises(DuplicateKeyError):
        reserve(2)
    assert list(app.emails.find()) == [{"_id": EMAIL, "owner": 1}]
