"""A temporary project in which shardlab runs, and the examples of the docs."""

import os
import re
import subprocess
from pathlib import Path

SOURCES = Path(__file__).resolve().parent.parent.parent


class Failure(Exception):
    pass


def expect(condition, message: str):
    if not condition:
        raise Failure(message)


def blocks(markdown: str) -> list[tuple[str, str]]:
    """The first word and the content of each fenced block that is not indented."""
    found = re.finditer(r"^(`{3,}|~{3,}) *(\S*).*\n((?:.*\n)*?)\1$", markdown, re.MULTILINE)
    return [(block[2], block[3]) for block in found]


def example(language: str, containing: str) -> str:
    """The only block of Docs/Editors.md in a language that contains a text."""
    page = (SOURCES / "Docs/Editors.md").read_text()
    found = [content for word, content in blocks(page) if word == language and containing in content]
    expect(len(found) == 1, f"Docs/Editors.md has {len(found)} {language} blocks with {containing}")
    return found[0]


class Project:
    def __init__(self, program: Path, folder: Path):
        self.folder = folder / "project"
        self.folder.mkdir()
        (folder / "bin").mkdir()
        (folder / "bin/shardlab").symlink_to(program)
        self.environment = {
            "PATH": f"{folder / 'bin'}:{os.environ['PATH']}",
            "HOME": str(folder),
            "XDG_DATA_HOME": str(folder / "data"),
            "LANG": "C.UTF-8",
        }

    def write(self, name: str, text: str):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)

    def read(self, name: str) -> str:
        return (self.folder / name).read_text()

    def run(self, *command: str, status: int = 0) -> str:
        result = subprocess.run(
            command, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True
        )
        output = result.stdout + result.stderr
        expect(result.returncode == status, f"{' '.join(command)} ended with {result.returncode}:\n{output[-2000:]}")
        return result.stdout
