"""After SIGKILL of servers and of PostgreSQL, every acknowledged input is stored exactly once."""

import signal
import time

import pytest
from support.learners import working
from support.postgres import Standby, with_ports
from support.waiting import eventually

from .deployment import Deployment, get
from .people import PersistentPerson, administrator, one_in_each_place

VICTIMS = ["one server", "one server", "both servers", "PostgreSQL", "PostgreSQL"] * 2
INPUT_SECONDS = 0.02
COUNT_LINES = """
    SELECT count(*) FROM line JOIN attempt ON attempt.id = line.attempt JOIN learner ON learner.id = attempt.learner
    WHERE learner.name = '{name}'"""


@pytest.mark.timeout(1500)
def test_kills_lose_no_acknowledged_input(program, own_postgres, rng, sample):
    with Deployment(program, own_postgres, SHARDLAB_INTERVAL="100ms") as deployment:
        for group in range(sample(1, 20)):
            # New learners keep the replays short.
            learners = one_in_each_place(deployment, f"Learner {group}", PersistentPerson)
            with working(learners) as wait_for_inputs:
                for victim in rng.sample(VICTIMS, len(VICTIMS)):
                    wait_for_inputs(rng.randrange(1, 3))
                    time.sleep(rng.uniform(0, INPUT_SECONDS))
                    kill_and_restart(deployment, victim, rng)
            # A server may still have an input in memory that the database has lost.
            assert deployment.query(COUNT_LINES.format(name=learners[0].name)) == [str(learners[0].inputs)]


@pytest.mark.slow
@pytest.mark.parametrize("_round", range(10))
def test_failover_loses_no_acknowledged_input(program, own_postgres, rng, _round):
    primary = own_postgres
    # A commit waits until the standby has stored it, not until it has applied it. So the base backup must include this.
    database = primary.new_database()
    with Standby(primary) as standby:
        ports = [primary.port, standby.port] if _round % 2 else [standby.port, primary.port]
        with Deployment(program, primary, store=with_ports(database, *ports)) as deployment:
            learners = one_in_each_place(deployment, kind=PersistentPerson)
            # A server's own link needs a lease, which cannot be renewed on a standby.
            link = program.output("learners", "link", "--instructor", "--store", deployment.store)
            with working(learners) as wait_for_inputs:
                # The servers must first return to the old primary, and then move to the new one.
                for recover in (primary.start, standby.promote):
                    wait_for_inputs(rng.randrange(2, 5))
                    time.sleep(rng.uniform(0, INPUT_SECONDS))
                    primary.crash()
                    try:
                        assert_standby_is_read(deployment, link)
                    finally:
                        recover()
                wait_for_inputs(3)
            assert deployment.query(COUNT_LINES.format(name=learners[0].name)) == [str(learners[0].inputs)]
            for node in deployment.nodes:
                eventually(lambda node=node: get(node.port, "/health")[0] == 200, f"{node.name} to be healthy")


def assert_standby_is_read(deployment, link):
    for node in deployment.nodes:
        eventually(lambda node=node: "is a standby" in get(node.port, "/health")[1], "the standby to be reported")
        assert get(node.port, "/readyz") == (200, "ok\n")
    staff = administrator(deployment, link)
    eventually(lambda: "Learner in the lab" in staff.get("/classes/1/grades.csv?form=plain"), "the grades")


def kill_and_restart(deployment, victim, rng):
    if victim == "PostgreSQL":
        deployment.postgres.crash()
        deployment.postgres.start()
        return
    nodes = deployment.nodes if victim == "both servers" else [rng.choice(deployment.nodes)]
    for node in nodes:
        assert node.stop(signal.SIGKILL) == -signal.SIGKILL, f"{node.name} had already exited: {node.log[-400:]}"
    for node in nodes:
        node.start()
    for node in nodes:
        node.wait_until_ready()
