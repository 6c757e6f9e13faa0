#!/usr/bin/env python3
"""Plays the unified tests of MongoDB's drivers in ShardLab's shell.

The tests come from pymongo's source distribution, which is downloaded from PyPI and kept under .build. Each test is
translated into lines of mongosh and played in an empty lab with two shards.
"""

import argparse
import collections
import concurrent.futures
import fnmatch
import io
import json
import os
import random
import subprocess
import sys
import tarfile
from pathlib import Path

sys.dont_write_bytecode = True
from playing import Verdict, play  # noqa: E402

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PYMONGO = "4.15.5"
FOLDERS = [
    "crud/unified", "sessions", "transactions", "transactions-convenient-api", "collection_management",
    "index_management", "retryable_writes", "retryable_reads", "run_command", "read_write_concern",
]


def specifications() -> dict[str, dict]:
    """The unified tests by the path of their file, without .json."""
    archive = ROOT / ".build" / "drivers" / f"pymongo-{PYMONGO}.tar.gz"
    if not archive.exists():
        archive.parent.mkdir(parents=True, exist_ok=True)
        download(archive)
    files = {}
    with tarfile.open(fileobj=io.BytesIO(archive.read_bytes())) as content:
        for member in content:
            path = member.name.partition("/test/")[2]
            if path.endswith(".json") and path.startswith(tuple(folder + "/" for folder in FOLDERS)):
                file = json.load(content.extractfile(member))
                if "schemaVersion" in file:
                    files[path.removesuffix(".json")] = file
    return dict(sorted(files.items()))


def download(archive: Path):
    """Puts pymongo's source distribution into the folder of `archive`."""
    version = archive.name.removeprefix("pymongo-").removesuffix(".tar.gz")
    call = [sys.executable, "-m", "pip", "download", "--quiet", "--no-deps", "--no-binary", ":all:"]
    if subprocess.run([*call, "--dest", archive.parent, f"pymongo=={version}"]).returncode:
        sys.exit("pip could not download pymongo's source distribution, which has the tests.")


def check_runner(program: str):
    """Plays tests whose verdicts are known, so that a runner that passes everything is noticed."""
    insert = {"name": "insertOne", "object": "c", "arguments": {"document": {"_id": 1}}}
    find = {"name": "find", "object": "c", "arguments": {"filter": {}}}
    operations = {
        "passed": [insert, find | {"expectResult": [{"_id": 1}]}],
        "failed": [insert, find | {"expectResult": [{"_id": 2}]}],
        "not applicable": [insert, {"name": "anOperationThatDoesNotExist", "object": "c"}],
    }
    file = {
        "createEntities": [
            {"client": {"id": "m"}},
            {"database": {"id": "d", "client": "m", "databaseName": "runner"}},
            {"collection": {"id": "c", "database": "d", "collectionName": "checks"}},
        ],
        "initialData": [{"databaseName": "runner", "collectionName": "checks", "documents": []}],
        "tests": [{"description": expected, "operations": steps} for expected, steps in operations.items()],
    }
    for verdict in play(program, "runner", file):
        if not verdict.name.endswith(f": {verdict.outcome}"):
            sys.exit(f"The runner is wrong: {verdict.name}, but it {verdict.outcome}. {verdict.reason}")


def known_failures() -> dict[str, str]:
    """Reasons by the pattern of the tests' names."""
    listed = json.loads((HERE / "known-failures.json").read_text())
    return {pattern: reason for reason, patterns in listed.items() for pattern in patterns}


def report(verdicts: list[Verdict], is_whole: bool, is_verbose: bool) -> bool:
    """Prints the verdicts; false if a test fails that is not listed as known."""
    known = known_failures()
    used, unexpected = set(), 0
    for verdict in verdicts:
        if is_verbose and verdict.outcome != "not applicable":
            print(f"{verdict.outcome}: {verdict.name}", *verdict.details, sep="\n    ")
        if verdict.outcome != "failed":
            continue
        pattern = next((one for one in known if fnmatch.fnmatchcase(verdict.name, one)), None)
        used.add(pattern)
        unexpected += pattern is None
        print(f"failed: {verdict.name}\n    {known[pattern] if pattern else verdict.reason}")
    reasons = collections.Counter(one.reason for one in verdicts if one.outcome == "not applicable")
    for reason, count in reasons.most_common():
        print(f"not applicable: {count} tests: {reason}")
    for pattern in known if is_whole else []:
        if pattern not in used:
            print(f"passes, but is listed as a known failure: {pattern}")
    counts = collections.Counter(one.outcome for one in verdicts)
    print(f"{counts['passed']} passed, {counts['failed']} failed ({unexpected} of them not known), "
          f"{counts['not applicable']} not applicable")
    return unexpected == 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--filter", default="", help="play only tests whose name contains this text")
    parser.add_argument("--program", default=str(ROOT / ".build/release/shardlab"), help="the shardlab to test")
    parser.add_argument("--verbose", action="store_true", help="show the lines that were sent, and what differs")
    parser.add_argument("--sample", type=int, metavar="N", help="play only N of the files, chosen by --seed")
    parser.add_argument("--seed", type=int, default=1, help="another seed gives another sample (default: 1)")
    options = parser.parse_args()
    if not os.access(options.program, os.X_OK):
        sys.exit(f"There is no program {options.program}. Build it with make build, or name another with --program.")
    check_runner(options.program)

    def played(item: tuple[str, dict]) -> list[Verdict]:
        return play(options.program, *item, lambda name: options.filter in name)

    files = list(specifications().items())
    if options.sample:
        files = random.Random(options.seed).sample(files, min(options.sample, len(files)))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        verdicts = [verdict for found in pool.map(played, files) for verdict in found]
    if not verdicts:
        sys.exit(f"No test's name contains {options.filter!r}.")
    sys.exit(0 if report(verdicts, not options.filter and not options.sample, options.verbose) else 1)


if __name__ == "__main__":
    main()
