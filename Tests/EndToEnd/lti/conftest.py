import pytest
from support.program import Program

from .lms import Canvas, Moodle
from .servers import ShardLab
from .world import World


@pytest.fixture(params=[Canvas, Moodle])
def kind(request):
    return request.param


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
