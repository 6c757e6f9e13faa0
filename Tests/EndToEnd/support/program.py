"""Runs the shardlab under test."""

import json
import os
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .ports import free_ports
from .waiting import TIMEOUT


@dataclass(frozen=True)
class Program:
    """Runs in `folder`, which is also its home, so that it never sees the user's own data."""

    path: Path
    folder: Path

    def environment(self, extra: Mapping[str, str] | None = None) -> dict[str, str]:
        settings = ("SHARDLAB_", "XDG_", "PG", "NOTIFY_SOCKET")
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(settings)}
        return {**inherited, "HOME": str(self.folder), "SHARDLAB_ASSERTIONS": "1", **(extra or {})}

    def start(self, *arguments: object, env: Mapping[str, str] | None = None, **options: Any) -> subprocess.Popen:
        """The caller ends the process. Options are those of Popen."""
        options = {"cwd": self.folder, "stdin": subprocess.DEVNULL, "text": True, **options}
        return subprocess.Popen([self.path, *map(str, arguments)], env=self.environment(env), **options)

    def run(
        self, *arguments: object, input: str = "", env: Mapping[str, str] | None = None, timeout: float = TIMEOUT
    ) -> subprocess.CompletedProcess[str]:
        """Returns the result, whatever the exit code."""
        return subprocess.run(
            [self.path, *map(str, arguments)], input=input, env=self.environment(env), cwd=self.folder,
            capture_output=True, text=True, timeout=timeout, check=False)

    def output(self, *arguments: object, **options: Any) -> str:
        """The standard output of a command that must succeed."""
        result = self.run(*arguments, **options)
        assert result.returncode == 0, f"{arguments} exited with {result.returncode}: {result.stdout}{result.stderr}"
        return result.stdout

    def json(self, *arguments: object, **options: Any) -> Any:
        return json.loads(self.output(*arguments, "--json", **options))


def free_port() -> int:
    return free_ports(1)[0]
