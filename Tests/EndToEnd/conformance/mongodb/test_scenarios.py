"""Plays the files in scenarios/ and generated scenarios on MongoDB and the sandbox; see answers.py."""

import collections
import contextlib
import hashlib
import pickle
import warnings
from pathlib import Path

import pytest
from support.mongodb import FAST_SELECTION, PASSWORD, RealCluster
from support.sandbox import Sandbox
from support.slow import slow_except

from .answers import comparable_pair, differences
from .generator import generate
from .player import Player
from .scenario import SHARD_NAMES, Scenario

FILES = {file.stem: file for file in sorted(Path(__file__).with_name("scenarios").glob("*.cases"))}
MIN_AGREEMENT = 0.99


def play_on_mongodb(scenario, shared_cluster):
    if scenario.is_exclusive or not scenario.shards:
        parameters = FAST_SELECTION if scenario.stops_shards else {}
        servers = RealCluster(shards=scenario.shards, auth=scenario.has_logins, parameters=parameters)
    else:
        servers = contextlib.nullcontext(shared_cluster())
    with servers as cluster:
        ports = {name: ports[0] for name, ports in cluster.shard_ports.items()}
        return Player(cluster.port, ports, cluster.stop_shard).play(scenario)


def play_on_sandbox(scenario, program):
    login = ["--user", "root", "--password", PASSWORD] if scenario.has_logins else []
    with Sandbox(program, "--shards", scenario.shards, "--replicas", 1, "--members", *login) as sandbox:
        ports = {name: sandbox.ports(name)[0] for name in SHARD_NAMES[: scenario.shards]}

        def stop_shard(name):
            sandbox.admin("faults.kill", f"{name}-a")

        return Player(sandbox.port, ports, stop_shard, skips_time=True).play(scenario)


@pytest.fixture
def server_answers(shared_cluster, pytestconfig):
    folder = pytestconfig.getoption("answers")

    def server_answers(scenario):
        if not folder:
            return play_on_mongodb(scenario, shared_cluster)
        file = folder / hashlib.sha256("\n".join(step.line for step in scenario.steps).encode()).hexdigest()[:24]
        if not file.exists():
            folder.mkdir(parents=True, exist_ok=True)
            file.write_bytes(pickle.dumps(play_on_mongodb(scenario, shared_cluster)))
        return pickle.loads(file.read_bytes())

    return server_answers


def compare(scenario, server, sandbox):
    """Prints the differences, and counts the steps that agree, differ, and differ for a known reason."""
    counts = collections.Counter()
    for step, *answers in zip(scenario.steps, server, sandbox, strict=True):
        there, here = comparable_pair(step, answers)
        if step.kind == "setup":
            if not (there["succeeded"] and here["succeeded"]):
                print(f"{scenario.name}: {step.line}\n    setup failed: {answers[there['succeeded']]}")
                counts["different"] += 1
            continue
        found = list(differences(there, here))
        counts["same" if not found else "known" if step.known else "different"] += 1
        if found:
            print(f"{scenario.name}: {step.line}" + (f"\n    known: {step.known}" if step.known else ""))
            for path, *values in found if step.kind == "types" else found[:3]:
                print(f"    {path}\n      server:  {str(values[0])[:400]}\n      sandbox: {str(values[1])[:400]}")
        elif step.known:
            warnings.warn(f"{scenario.name}: {step.line} agrees, although it is marked as known", stacklevel=1)
    print(f"{scenario.name}: {dict(counts)}")
    return counts


@pytest.mark.timeout(900)
@pytest.mark.parametrize("name", slow_except(FILES, ["explain", "pipelines", "targeting", "writes"]))
def test_file(program, server_answers, name):
    scenario = Scenario(name, FILES[name].read_text())
    counts = compare(scenario, server_answers(scenario), play_on_sandbox(scenario, program))
    assert counts["different"] == 0


@pytest.mark.slow
@pytest.mark.timeout(1700)
def test_generated(program, server_answers, sample, pytestconfig):
    """The seeds do not follow --seed, because an arbitrary small sample can miss the threshold by chance."""
    counts = collections.Counter()
    for scenario in map(generate, pytestconfig.getoption("seeds") or sample(range(1, 5), range(1, 41))):
        counts += compare(scenario, server_answers(scenario), play_on_sandbox(scenario, program))
    print(f"{counts['same']} of {counts.total()} answers agree")
    assert counts["same"] / counts.total() >= MIN_AGREEMENT
