"""mongodb/sharded-cluster: the cluster's first user does not end the localhost exception on its shards."""

import pytest
from pymongo.errors import OperationFailure

from support.mongodb import PASSWORD, RealCluster, connect

pytestmark = pytest.mark.slow


def create_user_without_login(port, name):
    with connect(port) as client:
        client.admin.command("createUser", name, pwd=PASSWORD, roles=["root"])


def test_exception_stays_open_on_each_shard_until_it_has_a_user():
    with RealCluster(shards=2, auth=True) as cluster:
        with pytest.raises(OperationFailure, match="Unauthorized"):
            create_user_without_login(cluster.port, "second")
        for [port] in cluster.shard_ports.values():
            create_user_without_login(port, "first")
            with pytest.raises(OperationFailure, match="Unauthorized"):
                create_user_without_login(port, "second")
