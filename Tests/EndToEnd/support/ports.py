"""Chooses ports for servers that start a little later."""

import contextlib
import itertools
import secrets
import socket

# Linux gives outgoing connections the ports from 32768, so one of those could be taken before its server starts.
PORTS = range(10_000, 26_000)
# Suites run side by side, so each process begins somewhere else.
_candidates = itertools.islice(itertools.cycle(PORTS), secrets.randbelow(len(PORTS)), None)


def free_ports(count: int) -> list[int]:
    """Adjacent loopback ports that are free now."""
    for _ in range(100):
        ports = list(itertools.islice(_candidates, count))
        with contextlib.suppress(OSError):
            for port in ports:
                with socket.socket() as probe:
                    probe.bind(("127.0.0.1", port))
            if ports[-1] - ports[0] == count - 1:
                return ports
    raise RuntimeError(f"could not find {count} adjacent free ports")
