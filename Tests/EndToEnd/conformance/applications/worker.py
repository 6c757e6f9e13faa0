"""Runs a command next to a cluster on MongoDB's default port.

    python -m conformance.applications.worker PROGRAM|mongodb COMMAND...

It refuses to run outside a network namespace that has only loopback.
"""

import signal
import subprocess
import sys
from pathlib import Path

from support.mongodb import RealCluster
from support.program import Program
from support.sandbox import Sandbox

from ..network import enable_loopback

PORT = 27017
REAL = "mongodb"


def main(server: str, *command: str) -> int:
    enable_loopback()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    # Eve's tests expect that `w: 2` cannot be satisfied.
    options = ["--port", PORT, "--replicas", 1]
    with RealCluster(port=PORT) if server == REAL else Sandbox(Program(Path(server), Path.home()), *options):
        return subprocess.call(command)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
