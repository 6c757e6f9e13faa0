"""An author's folder, in which other tools find shardlab on PATH."""

import os
import subprocess

from support.program import Program
from support.waiting import TIMEOUT


class Project:
    def __init__(self, program: Program):
        self.folder, programs = program.folder / "project", program.folder / "bin"
        self.folder.mkdir()
        programs.mkdir()
        (programs / "shardlab").symlink_to(program.path)
        self.environment = {"PATH": f"{programs}:{os.environ['PATH']}", "HOME": str(program.folder), "LANG": "C.UTF-8"}

    def write(self, name: str, text: str) -> None:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)

    def read(self, name: str) -> str:
        return (self.folder / name).read_text()

    def run(self, *command: object, status: int = 0) -> str:
        result = subprocess.run(
            list(map(str, command)), cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL,
            capture_output=True, text=True, timeout=TIMEOUT, check=False)
        output = result.stdout + result.stderr
        assert result.returncode == status, f"{command} exited with {result.returncode}:\n{output[-2000:]}"
        return result.stdout
