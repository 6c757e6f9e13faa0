"""After SIGKILL of servers and of PostgreSQL, every acknowledged input is there exactly once."""

import collections
import random
import time

from cluster import Cluster, crash
from hosted import expect, wait_until, working
from people import PersistentPerson, one_in_each_place
from postgres import Postgres
from program import Program

KILLS = 200
SAMPLED_KILLS = 10
KILLS_PER_GROUP = 10
VICTIMS = ["one server", "one server", "both servers", "PostgreSQL", "PostgreSQL"]
INPUT_SECONDS = 0.02
COUNT_LINES = """
    SELECT count(*) FROM line JOIN attempt ON attempt.id = line.attempt JOIN learner ON learner.id = attempt.learner
    WHERE learner.name = '{name}'"""


def prove(program: Program, postgres: Postgres, generator: random.Random) -> str:
    kills, inputs = collections.Counter(), 0
    with Cluster(program, postgres, SHARDLAB_INTERVAL="100ms") as cluster:
        for group in range((KILLS if program.is_thorough else SAMPLED_KILLS) // KILLS_PER_GROUP):
            # New learners keep the replays short.
            learners = one_in_each_place(cluster, f"Learner {group}", PersistentPerson)
            victims = VICTIMS * (KILLS_PER_GROUP // len(VICTIMS))
            generator.shuffle(victims)
            with working(learners) as errors:
                for victim in victims:
                    wanted = generator.randrange(1, 8) + sum(learner.acknowledged for learner in learners)
                    wait_until(
                        lambda: errors or sum(learner.acknowledged for learner in learners) >= wanted,
                        "the learners get no answers")
                    time.sleep(generator.uniform(0, INPUT_SECONDS))
                    kill_and_restart(cluster, victim, generator)
                    kills[victim] += 1
            inputs += sum(learner.acknowledged for learner in learners)
            # A server may still have an input in memory that the database has lost.
            stored = cluster.query(COUNT_LINES.format(name=learners[0].name))
            expect(stored == [str(learners[0].inputs)], f"{learners[0].inputs} inputs have left {stored} lines")
    return f"{kills.total()} kills ({', '.join(f'{n} of {name}' for name, n in sorted(kills.items()))}), {inputs} inputs"


def kill_and_restart(cluster: Cluster, victim: str, generator: random.Random):
    if victim == "PostgreSQL":
        crash(cluster.postgres)
        cluster.postgres.start()
        return
    nodes = cluster.nodes if victim == "both servers" else [generator.choice(cluster.nodes)]
    for node in nodes:
        expect(node.process.poll() is None, f"{node.name} has ended by itself: {node.log.read_text()[-400:]}")
        node.kill()
    for node in nodes:
        node.start()
    for node in nodes:
        node.wait_until_ready()
