"""The shell sends only what was typed, and only once."""

import re
from base64 import b64encode

import pytest
from support.waiting import TIMEOUT

from .proxy import Proxy

READS = {
    "aggregate", "balancerStatus", "buildInfo", "collStats", "dataSize", "dbStats", "endSessions", "explain", "find",
    "getMore", "listCollections", "listShards", "ping",
}  # fmt: skip


@pytest.mark.slow
def test_prompt_completion_and_pictures_only_read(cluster, db, shell):
    db.client.admin.command("shardCollection", f"{db.name}.orders", key={"_id": 1})
    db.orders.insert_one({"quantity": 1})
    with Proxy(cluster.port) as proxy, shell.terminal(shell.uri(proxy.port)) as terminal:
        terminal.prompt()
        terminal.type("db.ord\t")
        terminal.read_until("ers")
        terminal.type(".deleteMany({ qua\t")
        terminal.read_until("ntity")
        terminal.type(": db.orders.drop().\t\x05\x15")
        terminal.run("1")
        for line in (
            ":topology",
            ":help sh",
            "cluster.shards()",
            f'cluster.chunks("{db.name}.orders")',
            "cluster.migrations()",
            "sh.status()",
        ):
            assert "Error" not in terminal.run(line)
    names = {next(iter(command)) for command in proxy.commands}
    assert names <= READS
    assert {"listCollections", "find", "listShards"} <= names
    assert not re.search(r"\$out|\$merge", str(proxy.named("aggregate")))


@pytest.mark.slow
def test_a_script_and_a_paste_stop_at_their_first_error(db, shell):
    db.orders.insert_one({})
    lines = 'db.orders.aggregate([{ $otu: "copy" }])\ndb.orders.drop()\n'
    done = shell.run(lines, "--script", "-")
    assert done.returncode == 2
    assert "stopped at its first error" in done.stdout + done.stderr
    with shell.terminal(shell.uri()) as terminal:
        terminal.prompt()
        terminal.type(lines)
        terminal.read_until("Unrecognized")
        terminal.prompt()
        assert "left1" in terminal.run('"left" + db.orders.countDocuments()')


def test_each_input_is_sent_once(cluster, db, shell):
    increment = "db.c.updateOne({ _id: 1 }, { $inc: { n: 1 } }, { upsert: true })"
    with Proxy(cluster.port) as proxy:
        shell.answers(
            increment, f"{increment}; nothing", ":undo", ":topology", f"[{increment}]", "it", uri=shell.uri(proxy.port)
        )
    assert len(proxy.named("update")) == 3
    assert db.c.find_one()["n"] == 3


@pytest.mark.slow
def test_a_retry_after_a_lost_reply_does_not_write_twice(cluster, db, shell):
    db.c.insert_one({"_id": 1, "n": 0})
    with Proxy(cluster.port, lose="update") as proxy:
        answers = shell.answers(
            "db.c.updateOne({ _id: 1 }, { $inc: { n: 1 } }).modifiedCount", uri=shell.uri(proxy.port)
        )
    first, second = proxy.named("update")
    assert (first["lsid"], first["txnNumber"]) == (second["lsid"], second["txnNumber"])
    assert (answers, db.c.find_one()["n"]) == (["1"], 1)


@pytest.mark.slow
def test_other_writes_are_not_retried(cluster, db, shell):
    db.c.insert_one({"_id": 1, "n": 0})
    for method, options in (("updateMany", ""), ("updateOne", "?retryWrites=false")):
        with Proxy(cluster.port, lose="update") as proxy:
            answers = shell.answers(
                f"db.c.{method}({{ _id: 1 }}, {{ $inc: {{ n: 1 }} }})",
                "db.c.countDocuments()",
                uri=shell.uri(proxy.port, options),
            )
        assert "HostUnreachable" in answers[0]
        assert (answers[1], len(proxy.named("update"))) == ("1", 1)
    assert db.c.find_one()["n"] == 2


@pytest.mark.slow
def test_the_server_sees_the_shells_session_and_options(cluster, shell):
    with Proxy(cluster.port) as proxy:
        answers = shell.answers(
            "const s = db.getMongo().startSession(); s.getDatabase(name).c.insertOne({}); tojson(s.getSessionId().id)",
            "db.c.findOne()",
            uri=shell.uri(proxy.port, "?w=1&readPreference=nearest"),
        )
    (insert,), (find,) = proxy.named("insert"), proxy.named("find")
    assert b64encode(insert["lsid"]["id"]).decode() in answers[0]
    assert (insert["writeConcern"], find["$readPreference"]) == ({"w": 1}, {"mode": "nearest"})


@pytest.mark.slow
def test_control_c(cluster, db, shell):
    with Proxy(cluster.port, hold="insert") as proxy, shell.terminal(shell.uri(proxy.port)) as terminal:
        terminal.prompt()
        terminal.type("const kept = 7; db.c.insertOne({}); db.d.insertOne({})\ndb.e.insertOne({})\n")
        assert proxy.holding.wait(TIMEOUT)
        terminal.type("\x03")
        terminal.read_until("Stopped")
        terminal.prompt()
        for line in ('print("go" + kept); sleep(1e7)', 'print("go" + kept); while (true) {}'):
            terminal.type(line + "\n")
            terminal.read_until("go7")
            terminal.type("\x03")
            terminal.read_until("Stopped")
            terminal.prompt()
        assert "found1" in terminal.run('"found" + db.c.countDocuments()')
    (insert,), (kill,) = proxy.named("insert"), proxy.named("killSessions")
    assert kill["killSessions"] == [insert["lsid"]]
