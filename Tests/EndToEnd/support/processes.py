"""Finds and signals processes."""

import contextlib
import os
import signal
import subprocess
from pathlib import Path


def parent(pid: int) -> int | None:
    """None if the process has ended, even if its parent has not yet collected its exit code."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    state, parent_id, threads = fields[0], int(fields[1]), int(fields[17])
    # The state is that of the main thread. Ports stay bound until the last thread has exited.
    return None if state == "Z" and threads <= 1 else parent_id


def is_running(pid: int) -> bool:
    return parent(pid) is not None


def children(pid: int) -> list[int]:
    candidates = (int(folder.name) for folder in Path("/proc").glob("[0-9]*"))
    return sorted(candidate for candidate in candidates if parent(candidate) == pid)


def signal_with_children(process: subprocess.Popen, number: signal.Signals) -> None:
    """The process is paused first, so that it starts no other children."""
    process.send_signal(signal.SIGSTOP)
    for child in children(process.pid):
        with contextlib.suppress(ProcessLookupError):
            os.kill(child, number)
    process.send_signal(number)
