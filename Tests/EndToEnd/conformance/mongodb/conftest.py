import contextlib
import functools

import pytest
from support.mongodb import RealCluster

from .scenario import SHARDS


@pytest.fixture(scope="session")
def shared_cluster():
    """Returns a function, so that the cluster does not start if all answers are recorded."""
    with contextlib.ExitStack() as stack:

        @functools.cache
        def shared_cluster():
            return stack.enter_context(RealCluster(shards=SHARDS))

        yield shared_cluster
