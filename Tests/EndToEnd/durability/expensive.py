"""Texts, inputs and files that are expensive to handle."""

import io
import re
import zipfile
from pathlib import Path

from support.server import Server
from support.visitor import Visitor
from support.waiting import eventually

UPLOADS = "/classes/1/uploads"


def marks(count: int) -> str:
    """One character whose combining marks are out of order."""
    return "Z" + ("\u0301\u0316" * count)[:count]


def marks_in_shell(count: int) -> str:
    return rf'("Z" + "\u0301\u0316".repeat({count // 2}))'


def zeros(**sizes_mib: int) -> bytes:
    with zipfile.ZipFile(
        content := io.BytesIO(), "w", zipfile.ZIP_DEFLATED, compresslevel=1
    ) as archive:
        for name, size in sizes_mib.items():
            archive.writestr(name, bytes(size << 20))
    return content.getvalue()


def instructor(server: Server) -> Visitor:
    return Visitor(server.port).sign_in(server.instructor_link)


def fill(count):
    """Returns an input that allocates and retains `count` strings of 4 MB each."""
    return f'const a = []; for (let i = 0; i < {count}; i++) a.push("x".repeat(4000000) + i)'


def peak_mib(pid):
    """Peak resident memory, excluding mapped files as the server does. Returns 0 if the worker has exited."""
    try:
        sizes = dict(
            re.findall(
                r"(VmHWM|RssFile):\s+(\d+)", Path(f"/proc/{pid}/status").read_text()
            )
        )
    except OSError:
        return 0
    return (int(sizes["VmHWM"]) - int(sizes["RssFile"])) >> 10 if sizes else 0


def wait_for_replays(sql) -> None:
    pending = "SELECT 1 FROM upload WHERE is_pending UNION SELECT 1 FROM attempt_check WHERE is_pending"
    eventually(lambda: not sql(pending), "the replays")
