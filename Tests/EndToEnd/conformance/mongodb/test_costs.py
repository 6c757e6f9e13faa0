"""Compares the results of pipelines, the documents that they examine and the shards that they ask with MongoDB's."""

import json

import pytest

from .costs import DATABASE, SAMPLE, digest, generate, record, setup
from .scenario import SHARD_NAMES, SHARDS

# Docs/reference/Compatibility.md lists the kinds of cost that differ.
MIN_AGREEMENT = 0.94
MAX_OVERCHARGED = 0.025
SCRIPT = f"""
db = db.getSiblingDB("{DATABASE}")
const shards = {json.dumps(SHARD_NAMES)}.map(name => connect(name + "/{DATABASE}"))
const profiled = run => fork(() => {{ for (const shard of shards) shard.setProfilingLevel(2); run(); return shards.flatMap(shard => shard.system.profile.find().toArray()).reduce((sum, entry) => sum + (entry.docsExamined ?? 0), 0) }})
function measure({{ collection, pipeline }}) {{ const run = () => db[collection].aggregate(pipeline).toArray(), {{ value, shards, documentsRead }} = measureRequest(run); print(JSON.stringify({{ value, shards, documentsRead, profiled: profiled(run), explained: Object.values(db[collection].explain("executionStats").aggregate(pipeline).shards).reduce((sum, shard) => sum + shard.executionStats.totalDocsExamined, 0) }})) }}
"""


def simulate(program, seeds):
    """What the sandbox reports for each case of the seeds."""

    def send(command, database=DATABASE):
        return f'void db.getSiblingDB("{database}").runCommand({json.dumps(command)})'

    lines = ["void sh.stopBalancer()", *(send(command, database) for database, command in setup()), SCRIPT]
    for batch in map(generate, seeds):
        lines += map(send, batch["before"])
        lines += [f"measure({json.dumps(case)})" for case in batch["cases"]]
        lines += map(send, batch["after"])
    output = program.output("shell", "--shards", SHARDS, "--replicas", 1, "--script", "-", input="\n".join(lines), timeout=900)
    return [json.loads(line) for line in output.splitlines() if line.startswith('{"value"')]


@pytest.mark.timeout(1700)
def test_generated_costs(program, shared_cluster, pytestconfig):
    """Uses the recorded sample, or with --seeds a real cluster."""
    seeds = pytestconfig.getoption("seeds")
    answers = record(shared_cluster(), seeds) if seeds else json.loads(SAMPLE.read_text())
    cases = [(seed, case, answer) for seed in answers for case, answer in zip(generate(int(seed))["cases"], answers[seed], strict=True)]
    pairs = []
    for (seed, case, there), found in zip(cases, simulate(program, map(int, answers)), strict=True):
        label = f"seed {seed}: {case}"
        assert found["explained"] == found["profiled"], label
        if any("$lookup" in stage or "$unionWith" in stage for stage in case["pipeline"]):
            # A document that is examined twice is read once.
            assert found["documentsRead"] <= found["profiled"], label
        else:
            assert found["documentsRead"] == found["profiled"], label
        if there is None:
            continue
        here = [digest(case, found["value"]), found["profiled"], found["shards"]]
        assert here[0] == there[0], label
        pairs.append((here[1:], there[1:]))
        if here != there:
            print(f"{label}\n    server:  {there[1:]}\n    sandbox: {here[1:]}")
    agreeing = sum(here == there for here, there in pairs)
    overcharged = sum(here[0] > there[0] or here[1] > there[1] for here, there in pairs)
    print(f"{agreeing} of {len(pairs)} pipelines agree, and {overcharged} cost more in the sandbox")
    assert agreeing / len(pairs) >= MIN_AGREEMENT
    assert overcharged / len(pairs) <= MAX_OVERCHARGED
