"""Types into a shell on simulated hosts, one input at a time.

with HostShell.in_lab(program, hosts=["a"]) as shell:
    shell.output("ssh a mkdir -p /data/db")
"""

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

from bson import json_util

from .program import Program
from .waiting import TIMEOUT

# An unknown session command changes nothing, so its refusal can mark the end of a reply.
END_OF_REPLY = ":end-of-reply"


@dataclass(frozen=True)
class Reply:
    text: str
    failed: bool


def write_files(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


class HostShell:
    """Runs `shardlab run` or `shardlab shell`. `greeting` is what it printed before the first input."""

    def __init__(self, program: Program, *arguments: object) -> None:
        self.process = program.start(*arguments, "--json", stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    @classmethod
    def in_lab(cls, program: Program, **sandbox: object) -> Self:
        lab = f"---\ntitle: Hosts\nsandbox: {json.dumps(sandbox)}\n---\n\n## Build\n\nBegin.\n"
        write_files(program.folder, {"hosts.md": lab})
        return cls(program, "run", "hosts.md", "--learner", "typist")

    def __enter__(self) -> Self:
        self.greeting = self.type("")
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        with self.process:
            try:
                if not error and self.process.poll() is None:
                    self.process.communicate(timeout=TIMEOUT)
            finally:
                self.process.kill()

    def type(self, text: str) -> Reply:
        print(text, END_OF_REPLY, sep="\n", file=self.process.stdin, flush=True)
        texts, failed = [], False
        for event in map(json.loads, self.process.stdout):
            if event["type"] == "input" or not event.get("text"):
                continue
            if END_OF_REPLY in event["text"]:
                return Reply("\n".join(texts), failed)
            texts.append(event["text"])
            failed |= event["type"] in ("error", "problem")
        raise AssertionError(f"shardlab exited with {self.process.wait(TIMEOUT)} after {text!r}: {texts}")

    def output(self, text: str) -> str:
        """The output of an input that must succeed."""
        reply = self.type(text)
        assert not reply.failed, f"{text}\n{reply.text}"
        return reply.text

    def error(self, text: str) -> str:
        """The output of an input that must fail, without the quoted input."""
        reply = self.type(text)
        assert reply.failed, f"{text}\n{reply.text}"
        return "\n".join(line for line in reply.text.splitlines() if line not in text.splitlines())

    def value(self, expression: str) -> Any:
        return json_util.loads(self.output(f"print(EJSON.stringify({expression}))"))
