"""Starting and stopping the sandbox, and logging in."""

import re
import select
import signal
import subprocess

import bson
import pytest
from pymongo.errors import OperationFailure
from support.waiting import TIMEOUT

LOGIN = ("--user", "ann", "--password", "secret")


def refusal(program, *arguments):
    result = program.run("sandbox", *arguments)
    assert (result.returncode, result.stdout) == (2, "")
    return result.stderr


@pytest.mark.parametrize("stop", [signal.SIGINT, signal.SIGTERM], ids=lambda number: number.name)
def test_prints_the_connection_string_and_exits_on_a_signal(program, stop):
    with program.start("sandbox", "--port", 0, stdout=subprocess.PIPE) as process:
        try:
            assert select.select([process.stdout], [], [], TIMEOUT)[0]
            assert re.fullmatch(r"mongodb://127\.0\.0\.1:\d+/\n", process.stdout.readline())
            process.send_signal(stop)
            assert process.wait(TIMEOUT) == 0
        finally:
            process.kill()


def test_refusals(program, sandbox):
    # The port is taken, so nothing could listen on other interfaces even without the check.
    taken = ["--port", sandbox.port]
    assert "another --port" in refusal(program, *taken)
    assert "requires --user and a password" in refusal(program, *taken, "--host", "0.0.0.0")
    assert "requires a password" in refusal(program, *taken, "--host", "0.0.0.0", "--user", "ann")
    assert "1, 3, 5 or 7" in refusal(program, *taken, "--replicas", "2")
    assert "2026 to 2037" in refusal(program, *taken, "--date", "1999-01-01")


def test_scram(start, connect):
    sandbox = start(*LOGIN)
    for options in ({}, {"authMechanism": "SCRAM-SHA-1"}, {"authMechanism": "SCRAM-SHA-256"}):
        sandbox.client(username="ann", password="secret", **options).db.a.insert_one({})
    wrong = sandbox.client(username="ann", password="wrong")
    with pytest.raises(OperationFailure, match="Authentication failed"):
        wrong.db.a.find_one()
    anonymous = connect(sandbox)
    assert anonymous.run({"find": "a"}, "db")["code"] == 13
    mechanisms = anonymous.run({"hello": 1, "saslSupportedMechs": "admin.ann"})["saslSupportedMechs"]
    assert sorted(mechanisms) == ["SCRAM-SHA-1", "SCRAM-SHA-256"]


def test_the_admin_command_needs_privileges_and_restore_keeps_logins(start, connect):
    sandbox = start(*LOGIN)
    root = sandbox.client(username="ann", password="secret")
    root.admin.command("createUser", "bob", pwd="other", roles=["readWriteAnyDatabase"])
    assert connect(sandbox).run({"shardlab": "save"})["code"] == 13
    root.admin.command("shardlab", "save")
    bob = sandbox.client(username="bob", password="other")
    with pytest.raises(OperationFailure, match="root"):
        bob.admin.command("shardlab", "restore")
    root.admin.command("shardlab", "restore")
    bob.db.a.insert_one({})


def test_nonces_are_not_derived_from_the_seed(start, connect):
    sasl = {"saslStart": 1, "mechanism": "SCRAM-SHA-256", "payload": bson.Binary(b"n,,n=ann,r=abc")}
    payloads = []
    for _ in range(2):
        sandbox = start(*LOGIN, "--date", "2026-01-01")
        payloads.append(connect(sandbox).run(sasl)["payload"].split(b",")[0])
    assert payloads[0] != payloads[1]
    assert connect(sandbox).run(sasl | {"payload": bson.Binary(b"n,,n=ann,r=" + b"a" * 20_000)})["ok"] == 0
