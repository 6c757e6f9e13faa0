import contextlib
import functools

import pytest
from support.hosts import HostShell
from support.mongodb import RealCluster

from .machines import RealMachine, SimulatedMachine
from .scenario import SHARDS


@pytest.fixture(scope="session")
def shared_cluster():
    """Returns a function, so that the cluster does not start if all answers are recorded."""
    with contextlib.ExitStack() as stack:

        @functools.cache
        def shared_cluster():
            return stack.enter_context(RealCluster(shards=SHARDS))

        yield shared_cluster


@pytest.fixture(params=["sandbox", "real"])
def machine(request, program):
    """The run on the real machine shows that a test expects what the real programs do."""
    if request.param == "sandbox":
        with HostShell.in_lab(program, hosts=["localhost"]) as shell:
            yield SimulatedMachine(shell)
    else:
        with contextlib.closing(RealMachine(program.folder)) as machine:
            yield machine
