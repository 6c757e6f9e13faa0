"""Finds the tools that tests need. A test whose tool is missing is skipped, and fails in CI."""

import os
import shutil
import subprocess
from pathlib import Path
from typing import NoReturn

import pytest

from .paths import TOOLS


def missing(what: str, level: str = "integration") -> NoReturn:
    reason = f"{what} is not installed; `.ci/setup {level}` installs it"
    if os.environ.get("CI"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason, allow_module_level=True)


def require(name: str, level: str = "integration") -> Path:
    """The path of a program in .build/tools or on PATH."""
    folders = [*sorted(TOOLS.glob("*/bin")), *sorted(TOOLS.glob("*/usr/sbin")), *sorted(TOOLS.glob("*/usr/bin"))]
    for search in (os.pathsep.join(map(str, folders)), os.environ.get("PATH", ""), "/usr/sbin:/sbin"):
        if found := shutil.which(name, path=search):
            return Path(found)
    missing(name, level)


def require_libmongoc() -> None:
    if subprocess.run(["pkg-config", "--exists", "libmongoc-1.0"], check=False).returncode != 0:
        missing("libmongoc-dev")
