import random

import pytest
from support.program import Program
from support.slow import slow_except

from .lms import Canvas, Moodle
from .servers import ShardLab
from .world import World


def pytest_generate_tests(metafunc):
    """A test with the argument `kind` runs against one of the two models in the gate, and against both with --all."""
    if "kind" in metafunc.fixturenames:
        kinds = [Canvas, Moodle]
        chosen = random.Random(f"{metafunc.function.__name__} {metafunc.config.getoption('seed')}").choice(kinds)
        metafunc.parametrize("kind", slow_except(kinds, [chosen]))


@pytest.fixture(scope="package")
def shared_server(program_path, tmp_path_factory):
    with ShardLab(Program(program_path, tmp_path_factory.mktemp("lti"))) as server:
        yield server


@pytest.fixture
def world(shared_server, program):
    world = World(shared_server, program)
    with world.stack:
        yield world
    print("The server's log ends with:", *world.log.splitlines()[-10:], sep="\n")
    assert [violation for platform in world.platforms for violation in platform.violations] == []
    assert "eyJ" not in world.log and "access-" not in world.log, "The log contains a token."
