"""The systemd unit. No systemd runs in the tests, so its command is started as the unit describes."""

import shlex
import socket

import pytest
from support.program import free_port
from support.tools import require
from support.waiting import TIMEOUT

from .chroot import Chroot
from .using import run, serving, use_server

UNIT = "usr/lib/systemd/system/shardlab.service"
SETTINGS = "etc/default/shardlab"


def assignments(file):
    lines = [line for line in file.read_text().splitlines() if "=" in line and not line.startswith("#")]
    return dict(line.split("=", 1) for line in lines)


def test_systemd_finds_no_problems_in_the_unit(installed):
    options = ["--man=no", "--recursive-errors=no", f"--root={installed.path}"]
    result = run(require("systemd-analyze"), "verify", *options, installed.path / UNIT)
    assert result.returncode == 0, result.stderr
    assert "shardlab.service:" not in result.stderr


def test_systemd_does_not_end_a_long_migration(installed):
    assert assignments(installed.path / UNIT)["TimeoutStartSec"] == "infinity"


def test_only_root_can_read_the_settings(installed):
    assert (installed.path / SETTINGS).stat().st_mode & 0o077 == 0


@pytest.mark.slow
@pytest.mark.timeout(1200)
def test_command_of_the_unit(image):
    """The server runs where only its own folders are writable, reports that it is ready, and stops cleanly."""
    root = image.root
    unit, port = assignments(root.path / UNIT), free_port()
    options = shlex.split(assignments(root.path / SETTINGS)["SHARDLAB_OPTIONS"])[0].replace("8137", str(port))
    words = unit["ExecStart"].replace("$SHARDLAB_OPTIONS", options).split()
    service = Chroot(root.path)
    service.user, service.folder = root.run("id", "-u", unit["User"]).strip(), unit["WorkingDirectory"]
    service.environment |= dict(word.split("=") for word in unit["Environment"].split())
    state = f"/var/lib/{unit['StateDirectory']}"
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind(f"\0shardlab-{port}")
        systemd.settimeout(TIMEOUT)
        command = service.command(*words, writable=[state, "/tmp"], NOTIFY_SOCKET=f"@shardlab-{port}")
        with serving(command, port) as server:
            assert b"READY=1" in systemd.recv(1000)
            use_server(server, port)
    assert server.returncode == 0
    assert f":{port}/me/" in service.run("shardlab", "learners", "link", "--instructor", "--data-dir", state)
