"""Finds the scripts, labs and tests of the checkout."""

import functools
import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

END_TO_END = "Tests/EndToEnd"


class DiscoveryError(Exception):
    """The tests of a suite cannot be listed."""


def output(*command: str) -> list[str]:
    try:
        result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    except OSError as error:
        raise DiscoveryError(error) from error
    if result.returncode != 0:
        raise DiscoveryError(f"{command[0]} exited with {result.returncode}\n{(result.stdout + result.stderr)[-3000:]}")
    return result.stdout.splitlines()


def git(*arguments: str) -> list[str]:
    """The result is empty outside a git repository."""
    try:
        return output("git", *arguments)
    except DiscoveryError:
        return []


def scripts(interpreter: str) -> list[str]:
    """Scripts have no extension, so they are found by their shebang line."""
    found: list[str] = []
    for path in sorted([*Path(".ci").rglob("*"), *Path("Tests").rglob("*")]):
        if path.is_file() and os.access(path, os.X_OK):
            first = path.read_bytes().partition(b"\n")[0]
            if first.startswith(b"#!") and first.endswith(interpreter.encode()):
                found.append(str(path))
    return found


def lab_ids() -> list[str]:
    names = sorted(f"{file.parent.name}/{file.stem}" for file in Path("labs").glob("*/*.md"))
    return [name for name in names if not name.startswith("courses/") and not name.endswith((".test", "/enhancements"))]


def changed_labs() -> list[str]:
    """The labs by the last change of their text or their test file, newest first."""
    paths = git("diff", "--name-only", "HEAD", "--", "labs")
    paths += git("log", "--max-count=100", "--format=", "--name-only", "--", "labs")
    names = dict.fromkeys(re.sub(r"^labs/|(\.test)?\.md$", "", path) for path in paths)
    labs = lab_ids()
    return [name for name in names if name in labs]


def newest_release() -> str:
    versions = [folder.name for folder in Path("Tests/Support/Released").glob("[0-9]*")]
    return max(versions, key=lambda version: [int(number) for number in re.findall(r"\d+", version)])


def grouped(tests: list[str], key: Callable[[str], str]) -> list[list[str]]:
    groups: dict[str, list[str]] = {}
    for test in tests:
        groups.setdefault(key(test), []).append(test)
    return list(groups.values())


@functools.cache
def pytest_ids() -> list[str]:
    return [line for line in output("pytest", "--collect-only", "--quiet", END_TO_END) if ".py::" in line]


def pytest_files(folder: str) -> list[list[str]]:
    """The ids of the tests in each file."""
    tests = [f"{END_TO_END}/{test}" for test in pytest_ids() if test.startswith(f"{folder}/")]
    return grouped(tests, lambda test: test.partition("::")[0])


def swift_suites(command: list[str]) -> list[list[str]]:
    """The ids of the tests in each suite, such as `BSONTests.DecimalTests/rounds()`."""
    return grouped(output(*command, "--list-tests"), lambda test: test.rpartition("/")[0])
