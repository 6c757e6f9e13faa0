#!/usr/bin/env python3
"""Plays the same scenarios on a real MongoDB cluster and on `shardlab sandbox`, and prints where the answers differ.

Scenarios are the files in scenarios/ (see scenario.py) and those that generator.py makes from seeds. answers.py says what
is compared. Without files and seeds it runs a sample. It needs pymongo and MongoDB 8.0, which `.ci/setup test` installs.

It fails if a step of a file differs without a known reason, or if fewer than 99 % of the generated answers agree.
"""

import argparse
import collections
import contextlib
import hashlib
import pathlib
import pickle
import sys

import pymongo
from answers import comparable, differences
from generator import generate
from player import Player
from real_cluster import ROOT, RealCluster
from scenario import SHARDS, Scenario

sys.path.insert(0, str(ROOT / "Tests/Wire"))
from sandbox import Sandbox  # noqa: E402

FILES = sorted((ROOT / "Tests/Server/scenarios").glob("*.cases"))
SAMPLE_SEEDS, ALL_SEEDS = range(1, 7), range(1, 41)
MIN_AGREEMENT = 0.99


class Server:
    """The real side. Scenarios share one cluster, which starts when it is first needed, unless they are exclusive."""

    def __init__(self, options, stack):
        self.options, self.stack, self.shared = options, stack, None

    def answers(self, scenario):
        if not self.options.cache:
            return self.play(scenario)
        file = self.options.cache / hashlib.sha256("\n".join(step.line for step in scenario.steps).encode()).hexdigest()[:24]
        if not file.exists():
            self.options.cache.mkdir(parents=True, exist_ok=True)
            file.write_bytes(pickle.dumps(self.play(scenario)))
        return pickle.loads(file.read_bytes())

    def play(self, scenario):
        if scenario.is_exclusive:
            with contextlib.ExitStack() as stack:
                return self.start(stack).play(scenario)
        self.shared = self.shared or (running_cluster(self.options.router) if self.options.router else self.start(self.stack))
        self.shared.drop_databases(scenario)
        return self.shared.play(scenario)

    def start(self, stack):
        cluster = stack.enter_context(RealCluster(self.options.mongodb, shards=SHARDS))
        player = Player(cluster.router_ports[0], {name: ports[0] for name, ports in cluster.shard_ports.items()})
        player.stop_balancer()
        return player


def running_cluster(port):
    with pymongo.MongoClient("127.0.0.1", port) as client:
        shards = client.admin.command("listShards")["shards"]
    return Player(port, {shard["_id"]: int(shard["host"].rsplit(":", 1)[1]) for shard in shards})


def sandbox_answers(scenario, program):
    with Sandbox("--shards", str(SHARDS), "--replicas", "1", "--members", program=program) as sandbox:
        ports = {node["name"][: len("shard-01")]: node["port"] for node in sandbox.nodes if node["name"].startswith("shard-")}
        player = Player(sandbox.port, ports, skips_time=True)
        player.stop_balancer()
        return player.play(scenario)


def compare(scenario, server, sandbox, shows_known):
    """Prints the differences, and counts the steps that agree, differ, and differ for a known reason."""
    counts = collections.Counter()
    for step, *answers in zip(scenario.steps, server, sandbox):
        there, here = (comparable(step, answer) for answer in answers)
        if step.kind == "setup":
            if not (there["succeeded"] and here["succeeded"]):
                print(f"{scenario.name}: {step.line}\n    setup failed: {answers[there['succeeded']]}")
                counts["different"] += 1
            continue
        found = list(differences(there, here))
        counts["same" if not found else "known" if step.known else "different"] += 1
        if found and (shows_known or not step.known):
            print(f"{scenario.name}: {step.line}" + (f"\n    known: {step.known}" if step.known else ""))
            for path, *values in found[:3]:
                print(f"    {path}\n      server:  {str(values[0])[:400]}\n      sandbox: {str(values[1])[:400]}")
        elif step.known and not found:
            print(f"{scenario.name}: {step.line}\n    agrees, although it is marked as known")
    return counts


def seed_range(text):
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="*", type=pathlib.Path, help="scenario files")
    parser.add_argument("--seeds", type=seed_range, default=[], help="a seed or a range, such as 1000-1039")
    parser.add_argument("--all", action="store_true", help=f"all files and {len(ALL_SEEDS)} seeds")
    parser.add_argument("--known", action="store_true", help="also print the known differences")
    parser.add_argument("--print", action="store_true", help="print the steps of the seeds, and run nothing")
    parser.add_argument("--program", type=pathlib.Path, help="shardlab; by default the release build")
    parser.add_argument("--mongodb", type=pathlib.Path, help="the folder with mongod and mongos")
    parser.add_argument("--router", type=int, help="the loopback port of a running cluster; the scenarios' databases are dropped")
    parser.add_argument("--cache", type=pathlib.Path, help="a folder that keeps the real server's answers between runs")
    return parser.parse_args()


def main():
    options = parse_options()
    is_chosen = options.files or options.seeds
    files = [Scenario(file.stem, file.read_text()) for file in (options.files if is_chosen else FILES)]
    files = [scenario for scenario in files if is_chosen or options.all or not scenario.is_exclusive]
    generated = [generate(seed) for seed in (options.seeds if is_chosen else ALL_SEEDS if options.all else SAMPLE_SEEDS)]
    if options.print:
        print(*(step.line for scenario in generated for step in scenario.steps), sep="\n")
        return
    of_files, of_seeds = collections.Counter(), collections.Counter()
    with contextlib.ExitStack() as stack:
        server = Server(options, stack)
        for scenarios, counts in ((files, of_files), (generated, of_seeds)):
            for scenario in scenarios:
                counts += compare(scenario, server.answers(scenario), sandbox_answers(scenario, options.program), options.known)
    shares = [f"{name}: {share(counts)}" for name, counts in (("Files", of_files), ("Seeds", of_seeds)) if counts]
    print(*shares, f"{of_files['known']} differences are known.")
    sys.exit(1 if of_files["different"] or of_seeds["same"] < MIN_AGREEMENT * of_seeds.total() else 0)


def share(counts):
    return f"{counts['same']} of {counts.total()} answers agree ({counts['same'] / counts.total():.2%})."


if __name__ == "__main__":
    main()
