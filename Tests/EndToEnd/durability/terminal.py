"""Starts ShardLab with one lab, and reads from its output which documents were acknowledged and which are stored."""

import contextlib
import json
import os
import re
import signal
import subprocess
import threading
from pathlib import Path

LAB = """---
title: The Shop
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 2 }
database: shop
---

## Fill it

```step
minutes: 5
points: 0
```

Insert items.
"""

LIST_STORED = 'EJSON.stringify(db.items.distinct("_id"))'

# A program that hangs is aborted after this time, so that its exit code differs from that of a killed one.
LIMIT_SECONDS = 120


def insert(item: str) -> str:
    return f'db.items.insertOne({{ _id: "{item}" }})'


def acknowledged(output: str) -> set[str]:
    """The items whose insertion was acknowledged."""
    return set(re.findall(r"\{ acknowledged: true, insertedId: '([^']+)' \}", output))


def stored(output: str) -> set[str] | None:
    """The answer to LIST_STORED; None if there is none."""
    answer = re.search(re.escape(LIST_STORED) + r"\n(\[.*\])\n", output)
    return set(json.loads(answer[1])) if answer else None


class Program:
    def __init__(self, path: Path, folder: Path, is_thorough: bool):
        """`folder` is where the lab is written and data folders can be made."""
        self.path, self.folder, self.is_thorough = path, folder, is_thorough
        (folder / "labs/sample").mkdir(parents=True)
        (folder / "labs/sample/shop.md").write_text(LAB)

    @contextlib.contextmanager
    def running(self, data: Path, lines: list[str], learner: str = "me", environment: dict[str, str] | None = None):
        """A process that has got these lines and waits for more. It is killed at the end of the `with` statement."""
        call = [self.path, "run", "sample/shop", "--script", "-", "--learner", learner, "--data-dir", data]
        process = subprocess.Popen(
            call, cwd=self.folder, env=environment, text=True, errors="replace",
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        limit = threading.Timer(LIMIT_SECONDS, process.send_signal, [signal.SIGABRT])
        limit.start()
        try:
            # A program that has ended already is noticed by its exit code.
            with contextlib.suppress(BrokenPipeError):
                os.write(process.stdin.fileno(), "".join(line + "\n" for line in lines).encode())
            yield process
        finally:
            limit.cancel()
            process.kill()
            process.wait()
            process.stdin.close()
            process.stdout.close()

    def play(self, data: Path, lines: list[str], **options) -> tuple[int, str]:
        """The exit code and the output of a run with these lines."""
        with self.running(data, lines, **options) as process:
            process.stdin.close()
            output = process.stdout.read()
            return process.wait(), output

    def missing(self, data: Path, expected: set[str]) -> str | None:
        """Starts the program again and says what is wrong if it does not have all `expected` items."""
        status, output = self.play(data, [LIST_STORED])
        found = stored(output)
        if status != 0 or found is None:
            return f"the next start ended with exit code {status}: {output.strip()[-300:]}"
        return lost(expected, found)


def lost(expected: set[str], found: set[str]) -> str | None:
    items = sorted(expected - found)
    return f"{len(items)} of {len(expected)} acknowledged inputs are lost: {', '.join(items[:5])}" if items else None
