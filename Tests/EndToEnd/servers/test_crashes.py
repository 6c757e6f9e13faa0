"""After SIGKILL of servers and of PostgreSQL, every acknowledged input is stored exactly once."""

import signal
import time

import pytest
from support.learners import working

from .deployment import Deployment
from .people import PersistentPerson, one_in_each_place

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
