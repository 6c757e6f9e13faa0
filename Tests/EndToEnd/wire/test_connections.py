"""Many clients, and clients that misbehave."""

import contextlib
import struct
import uuid
from concurrent.futures import ThreadPoolExecutor

import bson
import pytest
from pymongo.errors import AutoReconnect, OperationFailure
from support.waiting import eventually

from . import raw


def status(client):
    return client.admin.command("serverStatus")


def fail_command(client, **data):
    client.admin.command("configureFailPoint", "failCommand", mode={"times": 1}, data=data)


@pytest.mark.slow
def test_500_connections_alongside_clients_that_stop_reading_or_die(sandbox, client, connect):
    client.db.large.insert_one({"text": "x" * 4_000_000})
    before = status(client)["network"]["bytesOut"]
    connect(sandbox).send(raw.message({"find": "large"}, "db") * 200)
    dying = connect(sandbox)
    batch = raw.message({"insert": "a"}, "db", documents=[{"dying": index} for index in range(1_000)])
    dying.send(batch[: len(batch) // 2])
    connections = [connect(sandbox) for _ in range(500)]
    dying.close()
    for index, connection in enumerate(connections):
        connection.send(raw.message({"insert": "a"}, "db", request_id=index, documents=[{"_id": index}]))
    replies = [connection.receive() for connection in connections]
    assert [(r.response_to, r.document["n"]) for r in replies] == [(index, 1) for index in range(500)]
    assert client.db.a.count_documents({}) == 500
    assert status(client)["network"]["bytesOut"] - before < 50_000_000


@pytest.mark.slow
def test_stalled_uploads_are_closed_when_the_buffers_are_full(sandbox, client, connect):
    start = struct.pack("<iiii", 48_000_000, 1, 0, raw.OP_MSG) + bytes(47_000_000)
    stalled = [connect(sandbox) for _ in range(13)]
    for connection in stalled:
        with contextlib.suppress(ConnectionError):
            connection.send(start)
    assert stalled[0].is_closed()
    assert stalled[-1].is_silent()
    client.db.a.insert_one({})


@pytest.mark.slow
def test_a_transaction_parks_only_the_conflicting_write_and_survives_its_connection(sandbox, client, connect):
    client.db.a.insert_one({"_id": 1, "n": 0})
    session = {"id": bson.Binary.from_uuid(uuid.uuid4())}
    transaction = {"lsid": session, "txnNumber": bson.Int64(1), "autocommit": False}
    increment = {"update": "a", "updates": [{"q": {"_id": 1}, "u": {"$inc": {"n": 1}}}]}
    owner, writer, dying = connect(sandbox), connect(sandbox), connect(sandbox)
    assert owner.run(increment | transaction | {"startTransaction": True}, "db")["n"] == 1
    for connection in (writer, dying):
        connection.send(raw.message(increment, "db"))
        assert connection.is_silent()
    owner.close()
    dying.close()
    assert client.db.a.find_one()["n"] == 0
    assert connect(sandbox).run({"commitTransaction": 1} | transaction)["ok"] == 1
    assert writer.receive().document["n"] == 1
    eventually(lambda: client.db.a.find_one()["n"] == 3, "both parked writes")


def test_concurrent_transactions_lose_no_update(client):
    client.db.a.insert_one({"_id": 1, "n": 0})

    def increment(session):
        value = client.db.a.find_one(session=session)["n"]
        client.db.a.update_one({}, {"$set": {"n": value + 1}}, session=session)

    def run(_):
        with client.start_session() as session:
            session.with_transaction(increment)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(run, range(40)))
    assert client.db.a.find_one()["n"] == 40


def test_fail_command_hits_only_the_named_application(sandbox, client):
    named = sandbox.client(appname="shop")
    fail_command(client, failCommands=["find"], errorCode=2, appName="shop")
    assert client.db.a.find_one() is None
    with pytest.raises(OperationFailure):
        named.db.a.find_one()


@pytest.mark.slow
def test_close_connection_closes_the_socket_and_the_driver_retries(sandbox, client):
    fail_command(client, failCommands=["insert"], closeConnection=True)
    with pytest.raises(AutoReconnect):
        sandbox.client(retryWrites=False).db.a.insert_one({})
    fail_command(client, failCommands=["insert"], closeConnection=True)
    client.db.a.insert_one({})
    assert client.db.a.count_documents({}) == 1


@pytest.mark.slow
def test_block_connection_holds_only_that_reply(sandbox, client, connect):
    fail_command(client, failCommands=["count"], blockConnection=True, blockTimeMS=3_600_000)
    blocked = connect(sandbox)
    blocked.send(raw.message({"count": "a"}, "db"))
    assert blocked.is_silent()
    client.db.a.insert_one({})
    sandbox.admin("wait", "1h")
    assert blocked.receive().document["ok"] == 1


@pytest.mark.slow
def test_fail_command_applies_to_a_handshake(sandbox, client, connect):
    fail_command(client, failCommands=["hello"], errorCode=91, appName="shop")
    hello = {"hello": 1, "client": {"application": {"name": "shop"}}}
    assert [connect(sandbox).run(hello).get("code") for _ in range(2)] == [91, None]
