import contextlib
import subprocess

import pytest
from support.learners import write_lab

from .commands import StoreProgram


@pytest.fixture
def program(program_path, tmp_path):
    write_lab(tmp_path)
    return StoreProgram(program_path, tmp_path)


@pytest.fixture
def url(postgres):
    """An empty database."""
    return postgres.new_database()


@pytest.fixture
def start(program):
    """Starts a command that is killed at the end of the test."""
    with contextlib.ExitStack() as stack:
        def start(*arguments, **options):
            pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
            process = stack.enter_context(program.start(*arguments, **pipes | options))
            stack.callback(process.kill)
            return process

        yield start
