"""Runs a lab's haproxy.cfg on loopback."""

import contextlib
import csv
import re
import socket
from collections.abc import Mapping
from pathlib import Path

from support.ports import free_ports
from support.tools import require
from support.waiting import TIMEOUT

from .peers import running

SERVER_LINE = re.compile(r"^( *server (\S+)) \S+", re.MULTILINE)


def server_names(config: str) -> set[str]:
    return {line[2] for line in SERVER_LINE.finditer(config)}


class HAProxy:
    """Changes only the file's addresses. A second file adds the admin socket. Warnings count as errors."""

    def __init__(self, stack: contextlib.ExitStack, folder: Path, config: str, addresses: Mapping[str, str]):
        self.port, self.admin_port = free_ports(2)
        config = SERVER_LINE.sub(lambda line: f"{line[1]} {addresses[line[2]]}", config)
        (folder / "haproxy.cfg").write_text(re.sub(r"bind \S+", f"bind 127.0.0.1:{self.port}", config))
        (folder / "admin.cfg").write_text(
            f"global\nmaxconn 100\nstats socket 127.0.0.1:{self.admin_port} level admin\n")
        files = ["-f", folder / "admin.cfg", "-f", folder / "haproxy.cfg"]
        stack.enter_context(running(self.admin_port, require("haproxy"), "-db", "-dW", *files))
        # HAProxy answers only after it has opened all of its ports.
        self.command("show info")

    def command(self, line: str) -> str:
        with socket.create_connection(("127.0.0.1", self.admin_port), TIMEOUT) as admin:
            admin.sendall(f"{line}\n".encode())
            return admin.makefile().read()

    def statistics(self, server: str) -> dict[str, str]:
        return next(row for row in csv.DictReader(self.command("show stat").splitlines()) if row["svname"] == server)

    def status(self, server: str) -> str:
        """It is exactly "UP" only after a good check. "DOWN 4/10" means four good checks of the ten needed."""
        return self.statistics(server)["status"]
