"""Other projects' tests look up host names and connect to default ports, so they get a network with only loopback."""

import fcntl
import socket
import struct
import subprocess
import sys
from pathlib import Path

import pytest
from support.tools import require
from support.waiting import TIMEOUT


def in_new_namespace() -> list[Path | str]:
    """The prefix that runs a program in a new network namespace."""
    for options in (["--net"], ["--net", "--map-root-user"]):
        command = [require("unshare"), *options]
        attempt = subprocess.run([*command, "true"], capture_output=True, text=True, timeout=TIMEOUT)
        if attempt.returncode == 0:
            return command
    pytest.skip(f"cannot create a network namespace: {attempt.stderr.strip()}")


def enable_loopback() -> None:
    """Exits unless this process is in such a namespace."""
    if [name for _, name in socket.if_nameindex()] != ["lo"]:
        sys.exit("The network namespace has interfaces other than loopback.")
    set_flags, up = 0x8914, 0x1  # SIOCSIFFLAGS, IFF_UP
    with socket.socket() as control:
        fcntl.ioctl(control, set_flags, struct.pack("16sH22x", b"lo", up))
