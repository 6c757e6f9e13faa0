"""A mongod without --replSet, and the settings that it accepts, in the sandbox and with MongoDB."""

import re

import pytest
from support.mongodb import FAST_ELECTIONS
from support.ports import free_ports

from .machines import LOOPBACK

pytestmark = pytest.mark.slow

INSERT = {"insert": "orders", "documents": [{}]}
REFUSED = [
    ("shop", INSERT | {"writeConcern": {"w": 2}}, 2),
    ("shop", INSERT | {"writeConcern": {"w": "regions"}}, 2),
    ("shop", {"aggregate": "orders", "pipeline": [{"$changeStream": {}}], "cursor": {}}, 40573),
    ("shop", {"find": "orders", "readConcern": {"level": "linearizable"}}, 123),
    ("shop", {"find": "orders", "readConcern": {"level": "snapshot"}}, 123),
    ("shop", {"createIndexes": "orders", "indexes": [{"key": {"a": 1}, "name": "a"}], "commitQuorum": 1}, 2),
    ("admin", {"replSetGetStatus": 1}, 76),
    ("admin", {"replSetInitiate": {}}, 76),
    ("admin", {"replSetResizeOplog": 1, "size": 1000}, 26),
    ("admin", {"getDefaultRWConcern": 1}, 51300),
    ("admin", {"listShards": 1}, 59),
]
NEAREST = {"$readPreference": {"mode": "nearest"}}


def test_a_standalone_stores_data_and_refuses_replication(machine):
    [port] = free_ports(1)
    machine.mongod(port, "")
    assert machine.succeed(port, "shop", **INSERT, writeConcern={"w": "majority"}) == {"n": 1, "ok": 1}
    status = machine.succeed(port, "admin", serverStatus=1)
    assert status["opcounters"]["insert"] == 1
    assert "repl" not in status
    codes = [machine.command(port, database, **command).get("code") for database, command, _ in REFUSED]
    assert codes == [code for _, _, code in REFUSED]
    assert machine.succeed(port, "shop", count="orders", **{"$readPreference": {"mode": "secondary"}})["n"] == 1
    assert "shop" in [entry["name"] for entry in machine.succeed(port, "admin", listDatabases=1)["databases"]]
    assert "setName" not in machine.succeed(port, "admin", hello=1)
    local = machine.succeed(port, "local", listCollections=1)["cursor"]["firstBatch"]
    assert "oplog.rs" not in [entry["name"] for entry in local]
    dump = machine.type(f"mongodump --host 127.0.0.1 --port {port} --oplog")
    assert dump.failed
    assert "error getting oplog start" in dump.text
    assert "(1 document)" in machine.output(f"mongodump --host 127.0.0.1 --port {port}")


def test_a_set_keeps_the_data_of_its_initiator_only(machine):
    ports = first, second = free_ports(2)
    for port, database in [(first, "shop"), (second, "other")]:
        machine.mongod(port, "")
        machine.succeed(port, database, insert="orders", documents=[{"_id": 1}], writeConcern={"j": True})
        machine.succeed(port, "admin", createUser=database, pwd="secret", roles=["root"], writeConcern={"j": True})
        machine.kill(port, "-9")
        machine.mongod(port, "--replSet r")
    assert machine.command(first, "shop", count="orders")["code"] == 13436

    primary = machine.initiate("r", ports, settings=FAST_ELECTIONS)
    machine.succeed(primary, "shop", insert="orders", documents=[{"_id": 2}], writeConcern={"w": 2})
    machine.until(lambda: machine.status(second)["myState"] in (1, 2), "the initial sync")
    assert machine.succeed(second, "shop", count="orders", **NEAREST)["n"] == 2
    assert machine.succeed(second, "other", count="orders", **NEAREST)["n"] == 0
    assert [user["user"] for user in machine.succeed(primary, "admin", usersInfo=1)["users"]] == ["shop"]


def test_a_member_can_get_another_of_its_names(machine):
    [port] = free_ports(1)
    machine.mongod(port, "--replSet r")
    assert machine.succeed(port, "admin", replSetInitiate={})["me"] == f"127.0.0.1:{port}"
    machine.until(lambda: machine.primary([port]), "a primary")
    machine.succeed(port, "shop", **INSERT)
    config = {"_id": "r", "version": 2, "members": [{"_id": 0, "host": f"localhost:{port}"}]}
    machine.until(lambda: machine.command(port, "admin", replSetReconfig=config)["ok"], "the new configuration")
    assert machine.succeed(port, "admin", hello=1)["hosts"] == [f"localhost:{port}"]
    machine.succeed(port, "shop", **INSERT)
    assert machine.succeed(port, "shop", count="orders")["n"] == 2


def test_unusual_spellings_of_settings(machine):
    [port] = free_ports(1)
    settings = f'net:\n  "port":\t{port}\t# of the test\n\t\nreplication:\n  replSetName:\n    r\n'
    machine.output(f"echo '{settings}' > m.conf")
    machine.mongod(port, "-f m.conf -maxConns 100")
    assert machine.status(port)["code"] == 94

    mistakes = {
        "net:\n  bindIp: [localhost, db]": "Scalar option 'net.bindIp' must be a single value",
        "net:\n  bindIp:\n    - localhost": "Scalar option 'net.bindIp' must be a single value",
        "net:\n\tport: 1": "line 2.*(illegal map value|indent with spaces)",
    }
    for text, message in mistakes.items():
        reply = machine.type(f"echo '{text}' > bad.conf; mongod -f bad.conf --dbpath missing {LOOPBACK}")
        assert reply.failed
        assert re.search(message, reply.text)
