"""operations/maintenance gives full points to a rolling restart only if it does no harm to a real replica set.

A routine is a function that works on either set. The real one imitates systemd, and signals only recorded processes.
"""

import contextlib
import itertools
import os
import re
import shutil
import subprocess
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import pymongo
import pytest
import yaml
from support.hosts import HostShell
from support.mongodb import addresses
from support.ports import free_ports
from support.paths import ROOT
from support.tools import require
from support.waiting import TIMEOUT

from .machines import LOOPBACK, RealMachine, SimulatedMachine

pytestmark = pytest.mark.slow

LAB = ROOT / "labs/operations/maintenance.md"
HOSTS = ["db-1", "db-2", "db-3"]
FULL_POINTS = 8
# How long db-2 needs in the lab to apply what it has missed.
CATCH_UP_SECONDS = 90


class ReplicaSet:
    """db-1 is the preferred primary, and db-2 is stopped and far behind."""

    def member(self, host):
        """The primary's view of a member, with its `lag` in seconds. It is empty while there is no primary."""
        for members in filter(None, map(self.members_seen_by, HOSTS)):
            for primary in members:
                if primary.get("self") and primary["stateStr"] == "PRIMARY":
                    member = members[HOSTS.index(host)]
                    return member | {"lag": (primary["optimeDate"] - member["optimeDate"]).total_seconds()}
        return {}

    def is_up(self, host):
        """Also asks the member itself, because the primary's view can be from before a restart."""
        own = self.members_seen_by(host)
        views = [own[HOSTS.index(host)], self.member(host)] if own else [{}]
        return all(view.get("stateStr") in ("PRIMARY", "SECONDARY") for view in views)

    def wait_until_up(self, host):
        self.machine.until(lambda: self.is_up(host), f"{host} to be up")

    def wait_until_caught_up(self, host):
        self.wait_until_up(host)
        self.machine.until(lambda: self.member(host).get("lag", 60) <= 2, f"{host} to catch up")


class LabSet(ReplicaSet):
    def __init__(self, shell):
        self.shell, self.machine = shell, SimulatedMachine(shell)
        shell.output("for h in db-1 db-2 db-3; do scp mongod.conf $h:/etc/mongod.conf; done")

    def members_seen_by(self, host):
        return self.shell.value(f'send("{host}:27018/admin", {{ replSetGetStatus: 1 }})').get("members")

    def start(self, host):
        self.shell.output(f"ssh {host} systemctl start mongod")

    def restart(self, host):
        self.shell.output(f"ssh {host} systemctl restart mongod")

    def points(self):
        self.shell.type(":check")
        return int(re.search(r"on every member +(\d+)", self.shell.output(":status"))[1])


@dataclass
class Outcome:
    # A member that is starting or stopping does not vote.
    fewest_voters: int = 2
    longest_write: float = 0
    failed_writes: int = 0
    lost_writes: int = 0


class RealSet(ReplicaSet):
    def __init__(self, machine, background):
        self.machine, self.background = machine, background
        self.ports = dict(zip(HOSTS, free_ports(3), strict=True))
        self.outcome, self.starts, self.voters, self.acknowledged = Outcome(), {}, {"db-1", "db-3"}, set()
        self.is_done, self.caught_up_at = threading.Event(), None
        for port in self.ports.values():
            machine.mongod(port, "--replSet shop")
        members = [
            {"_id": index, "host": f"127.0.0.1:{port}", "priority": 2 if index == 0 else 1}
            for index, port in enumerate(self.ports.values())]
        machine.initiate("shop", list(self.ports.values()), members=members)
        machine.until(lambda: self.member("db-1").get("stateStr") == "PRIMARY", "db-1 to be primary")
        machine.succeed(self.ports["db-1"], "shop", insert="orders", documents=[{}], writeConcern={"w": 3})
        machine.kill(self.ports["db-2"])

    def members_seen_by(self, host):
        with contextlib.suppress(pymongo.errors.PyMongoError), pymongo.timeout(5):
            return self.machine.status(self.ports[host]).get("members") if host in self.voters else None

    def start(self, host):
        """Returns at once, like systemctl."""
        self.starts[host] = self.background.submit(self.run_mongod, host)

    def stop(self, host, signal=""):
        if start := self.starts.pop(host, None):
            start.result()
        self.voters.discard(host)
        self.outcome.fewest_voters = min(self.outcome.fewest_voters, len(self.voters))
        if self.ports[host] in self.machine.pids:
            self.machine.kill(self.ports[host], signal)

    def restart(self, host):
        self.stop(host)
        self.start(host)

    def run_mongod(self, host):
        """A fail point stands in for the gigabytes that db-2 has to fetch."""
        options = "--replSet shop --setParameter enableTestCommands=1"
        if host == "db-2":
            self.caught_up_at = self.caught_up_at or time.monotonic() + CATCH_UP_SECONDS
            if time.monotonic() < self.caught_up_at:
                options += """ --setParameter 'failpoint.stopReplProducer={"mode": "alwaysOn"}'"""
                self.background.submit(self.resume_fetching, host)
        self.machine.mongod(self.ports[host], options)
        self.voters.add(host)

    def resume_fetching(self, host):
        self.is_done.wait(self.caught_up_at - time.monotonic())
        with pymongo.timeout(20):
            self.machine.command(self.ports[host], "admin", configureFailPoint="stopReplProducer", mode="off")

    def write(self, orders):
        for number in itertools.takewhile(lambda _: not self.is_done.wait(0.1), itertools.count()):
            began = time.monotonic()
            try:
                orders.insert_one({"_id": number})
                self.acknowledged.add(number)
            except pymongo.errors.PyMongoError:
                self.outcome.failed_writes += 1
            self.outcome.longest_write = max(self.outcome.longest_write, time.monotonic() - began)

    def play(self, routine):
        """Runs the routine under retryable majority writes, and then waits for all members."""
        uri = f"mongodb://{addresses(self.ports.values())}/?replicaSet=shop&w=majority&retryWrites=true"
        with pymongo.MongoClient(uri) as client:
            writer = self.background.submit(self.write, client.shop.orders)
            try:
                routine(self)
                for host in HOSTS:
                    self.wait_until_caught_up(host)
            finally:
                self.is_done.set()
            writer.result()
            self.outcome.lost_writes = len(self.acknowledged - set(client.shop.orders.distinct("_id")))
        assert self.acknowledged
        return self.outcome


def careful(shop):
    shop.start("db-2")
    shop.wait_until_caught_up("db-2")
    for host in ("db-3", "db-1"):
        shop.restart(host)
        shop.wait_until_caught_up(host)


def without_a_pause(shop):
    for host in HOSTS:
        shop.restart(host)


def points_for(routine, program):
    with HostShell(program, "run", LAB, "--learner", "operator", "--step", 2) as shell:
        shop = LabSet(shell)
        routine(shop)
        shell.output(f"sleep {2 * CATCH_UP_SECONDS}")
        return shop.points()


def outcome_of(routine, folder):
    with contextlib.closing(RealMachine(folder)) as machine, ThreadPoolExecutor(8) as background:
        return RealSet(machine, background).play(routine)


def test_a_careful_routine_earns_all_points(program):
    assert points_for(careful, program) == FULL_POINTS


def test_restarts_without_a_pause_lose_points(program):
    assert points_for(without_a_pause, program) < FULL_POINTS


def test_the_cheat_sheet_resyncs_the_stale_member(program):
    commands = yaml.safe_load(LAB.read_text().split("---\n")[1])["commands"]
    [line] = [entry["command"] for entry in commands if entry["means"].startswith("Resyncs")]
    with HostShell(program, "run", LAB, "--learner", "operator", "--step", 3) as shell:
        shell.output(f"ssh db-3 '{line}'; sleep 120")
        shell.output(":check")
        assert re.search(r"Resync a stale member +7\b", shell.output(":status"))


@pytest.mark.skipif(os.geteuid() != 0, reason="Only root can start a server as another user.")
@pytest.mark.parametrize(("has_run_as_root", "status", "message"), [
    (False, 100, "Permission denied"), (True, 14, "Failed to read metadata"),
], ids=["mkdir", "mongod"])
def test_what_root_has_created_stops_the_service(has_run_as_root, status, message):
    [port] = free_ports(1)
    # Other users cannot enter pytest's folders.
    with tempfile.TemporaryDirectory() as name, contextlib.closing(RealMachine(Path(name))) as machine:
        machine.output(f"chmod 755 . && mkdir -p data/{port}")
        if has_run_as_root:
            shutil.chown(machine.folder / f"data/{port}", "nobody")
            machine.mongod(port, "")
            machine.kill(port)
        service = subprocess.run(
            [require("mongod"), "--dbpath", f"data/{port}", "--port", str(port), *LOOPBACK.split()],
            cwd=name, user="nobody", capture_output=True, text=True, timeout=TIMEOUT, check=False)
    assert service.returncode == status
    assert message in service.stdout


@pytest.mark.timeout(900)
def test_a_careful_routine_does_no_harm_to_mongodb(tmp_path):
    outcome = outcome_of(careful, tmp_path)
    assert (outcome.fewest_voters, outcome.failed_writes, outcome.lost_writes) == (2, 0, 0)


@pytest.mark.timeout(900)
def test_restarts_without_a_pause_leave_mongodb_without_a_majority(tmp_path):
    outcome = outcome_of(without_a_pause, tmp_path)
    assert outcome.fewest_voters < 2
    assert outcome.longest_write > 2
