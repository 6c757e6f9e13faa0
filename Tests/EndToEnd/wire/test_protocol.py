"""Valid and invalid messages on raw sockets."""

import struct

import bson
from support.waiting import eventually

from . import raw

PING = raw.message({"ping": 1})


def document(elements):
    return struct.pack("<i", 5 + len(elements)) + elements + b"\0"


def nested(levels):
    result = document(b"")
    for _ in range(levels - 1):
        result = document(b"\x03a\0" + result)
    return result


def test_legacy_handshake(sandbox, connect):
    hello = {"ismaster": 1, "helloOk": True, "compression": ["snappy", "zlib"], "unknown": 1}
    reply = connect(sandbox).exchange(raw.query(hello))
    assert reply.op_code == raw.OP_REPLY
    expected = {"ismaster": True, "msg": "isdbgrid", "helloOk": True, "compression": ["zlib"]}
    assert {name: reply.document.get(name) for name in expected} == expected
    assert connect(sandbox).run({"hello": 1})["connectionId"] != reply.document["connectionId"]
    assert connect(sandbox).exchange(raw.query({"find": "a"})).document["code"] == 352


def test_zlib_and_checksums(sandbox, connect):
    connection = connect(sandbox)
    insert = raw.message({"insert": "a"}, "db", raw.CHECKSUM, documents=[{"_id": 1}, {"_id": 2}])
    reply = connection.exchange(raw.compressed(insert))
    assert (reply.op_code, reply.document["n"]) == (raw.OP_COMPRESSED, 2)


def test_an_exhaust_cursor_streams_its_batches(sandbox, connect):
    connection = connect(sandbox)
    connection.run({"insert": "a"}, "db", documents=[{"_id": index} for index in range(5)])
    cursor = connection.run({"find": "a", "batchSize": 0}, "db")["cursor"]["id"]
    more = {"getMore": bson.Int64(cursor), "collection": "a", "batchSize": 2}
    replies = [connection.exchange(raw.message(more, "db", raw.EXHAUST, request_id=9))]
    while replies[-1].flags == raw.MORE_TO_COME:
        replies.append(connection.receive())
    assert [len(reply.document["cursor"]["nextBatch"]) for reply in replies] == [2, 2, 1]
    assert [reply.response_to for reply in replies] == [9, replies[0].id, replies[1].id]
    assert connection.run({"ping": 1})["ok"] == 1


def test_unacknowledged_writes_get_no_reply_and_outlive_their_connection(sandbox, connect):
    def insert(name):
        return raw.message({"insert": name, "writeConcern": {"w": 0}}, "db", raw.MORE_TO_COME, documents=[{}])

    connection = connect(sandbox)
    reply = connection.exchange(insert("$invalid") + raw.message({"ping": 1}, request_id=7))
    assert reply.response_to == 7
    slow = raw.message({"shardlab": "wait", "arguments": ["1h"]}, flags=raw.MORE_TO_COME)
    connection.send(slow + insert("a") * 200)
    connection.close()
    observer = connect(sandbox)
    eventually(lambda: observer.run({"count": "a"}, "db")["n"] == 200, "all inserts")


def test_a_message_may_arrive_byte_by_byte(sandbox, connect):
    connection = connect(sandbox)
    for byte in PING:
        connection.send(bytes([byte]))
    assert connection.receive().document["ok"] == 1


def test_limits_apply_to_each_document_of_a_batch(sandbox, connect):
    connection = connect(sandbox)
    large = [{"text": "x" * 9_000_000}] * 3
    assert connection.run({"insert": "a"}, "db", documents=large)["n"] == 3
    assert connection.run({"insert": "a"}, "db", documents=[nested(99)])["n"] == 1


def test_invalid_contents_get_an_error_and_keep_the_connection(sandbox, connect):
    connection = connect(sandbox)
    for code, documents in [
        (115, [document(b"\x0ea\0" + struct.pack("<i", 2) + b"x\0")]),
        (15, [nested(5_000)]),
        (22, [document(b"\x02a\0" + struct.pack("<i", 1_000) + b"x\0")]),
        (10334, [{"text": "x" * 17_000_000}]),
        (16, [document(b"")] * 100_001),
    ]:
        assert connection.run({"insert": "a"}, "db", documents=documents)["code"] == code
    assert connection.run({"count": "a"}, "db")["n"] == 0


def test_invalid_frames_close_the_connection(sandbox, connect):
    checked = raw.message({"ping": 1}, flags=raw.CHECKSUM)
    for name, data in {
        "too long": struct.pack("<i", 48_000_001),
        "negative length": struct.pack("<i", -1),
        "HTTP": b"GET / HTTP/1.1\r\n\r\n",
        "OP_INSERT": raw.frame(2002, bytes(20)),
        "unknown flag": raw.message({"ping": 1}, flags=4),
        "checksum": checked[:-1] + bytes([checked[-1] ^ 1]),
        "inflates to more than it claims": raw.compressed(PING + bytes(1_000_000), claimed=100),
        "claims too much": raw.compressed(PING, claimed=2**31 - 1),
    }.items():
        connection = connect(sandbox)
        connection.send(data)
        assert connection.is_closed(), name
    assert connect(sandbox).run({"ping": 1})["ok"] == 1


def test_damaged_messages_do_not_stop_the_server(sandbox, connect, rng):
    valid = raw.message({"insert": "a"}, "db", documents=[{"_id": 1, "a": [1.5, {"b": "text"}]}])
    for _ in range(300):
        data = bytearray(rng.choice([valid, raw.compressed(valid), raw.query({"isMaster": 1})]))
        for _ in range(rng.randint(1, 3)):
            data[rng.randrange(len(data))] = rng.randrange(256)
        connection = connect(sandbox)
        connection.send(data[: rng.choice([len(data), rng.randrange(len(data))])])
        connection.close()
    observer = connect(sandbox)
    eventually(
        lambda: observer.run({"serverStatus": 1})["connections"]["current"] == 1, "the other connections to close"
    )


def test_a_monitor_waits_and_then_gets_a_stream(sandbox, connect):
    connection = connect(sandbox)
    version = connection.run({"hello": 1})["topologyVersion"]
    hello = {"hello": 1, "topologyVersion": version, "maxAwaitTimeMS": 20}
    first = connection.exchange(raw.message(hello, flags=raw.EXHAUST, request_id=9))
    second = connection.receive()
    assert (first.flags, first.response_to) == (raw.MORE_TO_COME, 9)
    assert (second.flags, second.response_to) == (raw.MORE_TO_COME, first.id)
    waiting = connect(sandbox)
    waiting.send(raw.message(hello | {"maxAwaitTimeMS": 600_000}))
    assert waiting.is_silent()
