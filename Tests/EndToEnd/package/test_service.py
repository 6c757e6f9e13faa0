"""The systemd unit. No systemd runs in the tests, so its command is started as the unit describes."""

import shlex
import socket
import subprocess
from pathlib import Path

from chroot import Chroot
from postgres import free_port
from using import TIMEOUT_SECONDS, expect, fail, serving, visit

UNIT = "usr/lib/systemd/system/shardlab.service"
SETTINGS = "etc/default/shardlab"


def assignments(file: Path) -> dict[str, str]:
    lines = [line for line in file.read_text().splitlines() if "=" in line and not line.startswith("#")]
    return dict(line.split("=", 1) for line in lines)


def prove_unit(root: Path):
    """systemd's own check finds no problems, and only root can read the settings."""
    command = ["systemd-analyze", "verify", "--man=no", "--recursive-errors=no", f"--root={root}", root / UNIT]
    result = subprocess.run(command, capture_output=True, text=True)
    if result.returncode or "shardlab.service:" in result.stderr:
        fail(f"systemd-analyze finds problems in the unit:\n{result.stderr}")
    if (root / SETTINGS).stat().st_mode & 0o077:
        fail(f"others can read /{SETTINGS}.")


def prove_command(root: Chroot):
    """The server runs where only its own folders are writable, reports that it is ready, and stops cleanly."""
    unit, port = assignments(root.path / UNIT), free_port()
    options = shlex.split(assignments(root.path / SETTINGS)["SHARDLAB_OPTIONS"])[0].replace("8137", str(port))
    words = unit["ExecStart"].replace("$SHARDLAB_OPTIONS", options).split()
    service = Chroot(root.path)
    service.user, service.folder = root.run("id", "-u", unit["User"]).strip(), unit["WorkingDirectory"]
    service.environment |= dict(word.split("=") for word in unit["Environment"].split())
    state = f"/var/lib/{unit['StateDirectory']}"
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind(f"\0shardlab-{port}")
        manager.settimeout(TIMEOUT_SECONDS)
        command = service.command(*words, writable=[state, "/tmp"], NOTIFY_SOCKET=f"@shardlab-{port}")
        with serving(command, f"http://127.0.0.1:{port}/") as server:
            expect(manager.recv(1000).decode(), "READY=1")
            visit(f"http://127.0.0.1:{port}/")
    if server.returncode != 0:
        fail(f"the service exits with {server.returncode}.")
    expect(service.run("shardlab", "learners", "link", "--instructor", "--data-dir", state), f":{port}/me/")
