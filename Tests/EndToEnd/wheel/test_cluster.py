"""The plugin's class `Cluster`, from the sources."""

import contextlib
import os
import signal
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta, timezone

import pymongo
import pytest
from shardlab import Cluster, CommandError, SandboxError
from support.processes import is_running
from support.waiting import eventually


@pytest.fixture
def start(program_path):
    with contextlib.ExitStack() as stack:
        yield lambda **options: stack.enter_context(Cluster(program=program_path, **options))


@pytest.fixture
def cluster(start):
    return start()


def test_failover_of_a_replica_set(start):
    cluster = start(shards=0)
    with pymongo.MongoClient(cluster.uri) as client:
        client.db.a.insert_one({"_id": 1})
        before = client.primary
        cluster.faults.kill("rs0")
        cluster.wait("30s")
        client.db.a.insert_one({"_id": 2})
        assert client.primary != before
        assert client.db.a.count_documents({}) == 2
    assert [event["set"] for event in cluster.events() if event["event"] == "election won"] == ["rs0"]
    assert cluster.rollbacks() == cluster.migrations() == cluster.transactions() == []


def test_works_while_every_node_is_down(start):
    cluster = start(shards=0, replicas=1)
    cluster.faults.kill("rs0")
    cluster.wait("1m")
    cluster.faults.restart("rs0-a")
    cluster.wait("1m")
    with pymongo.MongoClient(cluster.uri) as client:
        assert client.db.a.insert_one({}).acknowledged


@pytest.mark.parametrize("method, arguments, expected", [
    ("kill", ["shard-01-b"], {"fault": "kill"}),
    ("pause", ["mongos"], {"fault": "pause"}),
    ("slow_disk", ["shard-01-b", 50], {"fault": "slowDisk", "factor": 50}),
    ("full_disk", ["shard-01-b"], {"fault": "fullDisk"}),
    ("clock_skew", ["shard-01-b", timedelta(seconds=-5)], {"fault": "clockSkew", "offsetMillis": -5000}),
    ("packet_loss", ["shard-01-a", "shard-01-b", 0.5], {"fault": "packetLoss", "rate": 0.5}),
    ("partition", ["shard-01-a", ("shard-01-b", "shard-01-c")], {"fault": "partition"}),
    ("one_way_partition", ["shard-01-a", "shard-01-b"], {"fault": "oneWayPartition"}),
    ("isolate", ["shard-01-a"], {"fault": "isolate"}),
    ("lose_config_majority", [], {"fault": "loseConfigMajority"}),
])
def test_a_fault_lasts_for_its_duration(cluster, method, arguments, expected):
    getattr(cluster.faults, method)(*arguments, duration=timedelta(minutes=10))
    (fault,) = cluster.faults.active()
    assert fault.items() >= expected.items()
    assert fault["until"] - fault["since"] == timedelta(minutes=10)
    cluster.wait("11m")
    assert cluster.faults.active() == []


def test_heal_ends_only_faults_of_the_network(cluster):
    cluster.faults.kill("shard-02-b")
    cluster.faults.isolate("shard-01-b")
    cluster.faults.heal()
    assert [fault["fault"] for fault in cluster.faults.active()] == ["kill"]
    cluster.faults.clear()
    assert cluster.faults.active() == []


@pytest.mark.parametrize("date", [
    "2030-05-06", datetime(2030, 5, 6), datetime(2030, 5, 6, 2, tzinfo=timezone(timedelta(hours=2)))], ids=str)
def test_clock_and_snapshots(start, date):
    cluster = start(date=date)

    def hours():
        return (cluster.now() - datetime(2030, 5, 6, tzinfo=UTC)) // timedelta(hours=1)

    cluster.wait(timedelta(hours=2))
    cluster.save("early")
    cluster.wait("3h")
    assert hours() == 5
    cluster.restore("early")
    assert hours() == 2
    cluster.discard("early")
    with pytest.raises(CommandError, match='no snapshot named "early"'):
        cluster.restore("early")


def test_members_have_ports(start):
    ports = start(shards=1, members=True).ports
    (port,) = [port for name, port in ports.items() if name.startswith("shard-01-b")]
    with pymongo.MongoClient("127.0.0.1", port, directConnection=True) as client:
        assert client.admin.command("hello")["secondary"]


def test_mistakes_leave_the_cluster_running(cluster):
    with pytest.raises(CommandError, match="Available: .*shard-01") as caught:
        cluster.faults.kill("shard-09")
    assert caught.value.code == 2
    with pytest.raises(TypeError, match='"15s"'):
        cluster.wait(15)
    with pytest.raises(TypeError, match="type set"):
        cluster.faults.partition({"shard-01-a"}, "shard-01-b")
    assert cluster.faults.active() == []


def test_each_thread_gets_its_own_reply(cluster):
    def restore(number):
        with pytest.raises(CommandError, match=f'"{number}"'):
            cluster.restore(str(number))

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(restore, range(100)))


def test_close_stops_the_sandbox(cluster):
    cluster.close()
    assert not is_running(cluster.pid)
    with pytest.raises(SandboxError, match="closed"):
        cluster.now()


@pytest.mark.parametrize("method", ["now", "close"])
def test_a_crash_is_reported_once(cluster, method):
    os.kill(cluster.pid, signal.SIGKILL)
    eventually(lambda: os.waitid(os.P_PID, cluster.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT), "the sandbox to exit")
    with pytest.raises(SandboxError, match="exited with status -9"):
        getattr(cluster, method)()
    cluster.close()


def test_a_missing_program_is_named(tmp_path):
    with pytest.raises(SandboxError, match=f"Cannot run {tmp_path}/shardlab: No such file"):
        Cluster(program=tmp_path / "shardlab")
