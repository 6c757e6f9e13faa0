"""Comparisons that need a member's address, the server's own list of names, or two commands at the same time."""

import concurrent.futures

import pytest
from pymongo.errors import OperationFailure
from support.mongodb import RealCluster, connect
from support.sandbox import Sandbox
from support.waiting import eventually

from .answers import masked

pytestmark = pytest.mark.slow

SETTINGS = [
    *({"getLastErrorDefaults": value} for value in ({"w": "majority", "wtimeout": 5000}, {"w": 1, "j": False})),
    *({"getLastErrorDefaults": value} for value in ({"w": 0}, {"x": 1}, 1, {"w": 1, "wtimeout": 0}, {})),
    *({"getLastErrorModes": {"two": value}} for value in ({"dc": 2}, {"dc": 0}, {"dc": "a"}, 1, {})),
    {"catchUpTimeoutMillis": -2},
    {"catchUpTakeoverDelayMillis": -2},
    {"replicaSetId": 1},
    {"unknown": 1},
]


@pytest.fixture(scope="module")
def real():
    with RealCluster(shards=0) as replica_set:
        yield replica_set


@pytest.fixture
def clients(real, program):
    """For MongoDB and for the sandbox."""
    with connect(real.port) as server, Sandbox(program, "--shards", 0, "--replicas", 1) as sandbox:
        yield server, sandbox.client()


def configuration(client):
    config = client.admin.command("replSetGetConfig")["config"]
    return config | {"version": config["version"] + 1}


def reconfigure(client, **changes):
    reply = client.admin.command("replSetReconfig", configuration(client) | changes, check=False)
    return reply.get("code"), masked(reply.get("errmsg"))


def test_reconfigurations(clients):
    def outcomes(client):
        [member] = configuration(client)["members"]
        changes = [
            *({"settings": settings} for settings in SETTINGS),
            {"members": [member | {"tags": {"dc": "a"}}], "settings": {"getLastErrorModes": {"two": {"dc": 2}}}},
            {"members": [member, None], "settings": {}},
            {"_id": "other"},
            {"configsvr": True},
            {"protocolVersion": 0},
        ]
        return [reconfigure(client, **change) for change in changes]

    server, sandbox = clients
    assert outcomes(sandbox) == outcomes(server)


def demote_primary(client):
    members = configuration(client)["members"]
    return reconfigure(client, members=[members[0] | {"priority": 0}, *members[1:]])[0]


def test_the_primary_must_stay_electable(program):
    with RealCluster(shards=0) as real, connect(real.port) as server:
        reconfigure(server, members=[*configuration(server)["members"], {"_id": 1, "host": real.start_spare("rs0")}])
        # Until the new member can vote, the error is another.
        eventually(lambda: demote_primary(server) == 104, "NodeNotElectable")
    with Sandbox(program, "--shards", 0) as sandbox:
        assert demote_primary(sandbox.client()) == 104


def unrecognised(server, sandbox):
    """The server's parameters that the sandbox neither has nor refuses as unsupported."""
    parameters = server.admin.command("getParameter", {"allParameters": True, "showDetails": True})
    names = [name for name, details in parameters.items() if isinstance(details, dict) and "value" in details]
    assert len(names) > 500
    commands = [{"getParameter": 1, name: 1} for name in names]
    commands += [
        {"getClusterParameter": parameter["_id"]}
        for parameter in server.admin.command("getClusterParameter", "*")["clusterParameters"]
    ]
    return [command for command in commands if sandbox.admin.command(command, check=False).get("code", 115) != 115]


def test_parameters_of_a_member(clients):
    assert unrecognised(*clients) == []


def test_parameters_of_a_router(shared_cluster, program):
    with connect(shared_cluster().port) as server, Sandbox(program) as sandbox:
        assert unrecognised(server, sandbox.client()) == []


def test_the_interval_of_the_ttl_monitor(clients):
    for client in clients:
        client.expiry.items.create_index("at", expireAfterSeconds=0)
        assert client.admin.command("setParameter", ttlMonitorSleepSecs=1)["was"] == 60
        # The default interval cannot cause two passes within these timeouts.
        for _ in range(2):
            client.expiry.items.update_one({}, {"$currentDate": {"at": True}}, upsert=True)
            eventually(lambda client=client: not client.expiry.items.find_one(), "the document to expire", 25)


@pytest.mark.parametrize("index", [0, 1], ids=["mongodb", "sandbox"])
def test_a_transaction_cannot_begin_to_read_while_a_drop_waits(clients, index):
    client = clients[index]
    items = client.locks.items
    items.insert_one({})

    def error_of_first_read():
        with client.start_session() as session:
            session.start_transaction()
            try:
                items.find_one(session=session)
            except OperationFailure as error:
                return error
        return None

    with (
        concurrent.futures.ThreadPoolExecutor() as pool,
        client.start_session() as writer,
        client.start_session() as reader,
    ):
        writer.start_transaction()
        items.insert_one({}, session=writer)
        reader.start_transaction()
        items.find_one(session=reader)
        pool.submit(items.drop)
        error = eventually(error_of_first_read, "the drop to wait")
        assert (error.code, error.details["errorLabels"]) == (24, ["TransientTransactionError"])
        assert items.find_one(session=reader)
