#!/usr/bin/env python3
"""Runs the Swift tests that use a store again, on a temporary PostgreSQL with a schema for each test."""

import argparse
import os
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
from postgres import Postgres  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent.parent
QUICK = ["ProgressTests", "ClassroomTests", "LabHostingTests"]
SLOW = ["GradingTests", "PassbackTests", "LabServerTests"]
# They run separately, because rows would expire while their tasks wait for other tests.
EXPIRING = "RemoteStopTests"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true", help=f"also run {', '.join(SLOW)}")
    parser.add_argument("--tests", default=ROOT / ".build/release/ShardLabPackageTests.xctest", help="the test program")
    parser.add_argument("filter", nargs="?", help="a regular expression for the tests to run")
    options = parser.parse_args()
    pattern = options.filter or rf"^({'|'.join(QUICK + SLOW if options.all else QUICK)})\."
    # Tests run in parallel, each with its own pool, and creating a store locks all of its tables.
    settings = {"max_connections": 1000, "max_locks_per_transaction": 256, "autovacuum": "off", "fsync": "off"}
    with Postgres(**settings) as postgres:
        command = [options.tests, "--testing-library", "swift-testing"]
        environment = {**os.environ, "SHARDLAB_TEST_POSTGRES": postgres.new_database()}
        runs = [["--filter", pattern]]
        if not options.filter:
            runs = [["--filter", EXPIRING], ["--filter", pattern, "--skip", EXPIRING]]
        return max(abs(subprocess.run(command + words, env=environment, check=False).returncode) for words in runs)


sys.exit(main())
