"""The haproxy.cfg of platform/database-scaling, in front of a PostgreSQL primary and a replica that crashes."""

import contextlib

import pytest

from support.postgres import Postgres, Standby, with_ports
from support.waiting import eventually

from .downloads import files_after
from .haproxy import HAProxy

pytestmark = pytest.mark.slow

LAB = "platform/database-scaling"


class Reports(HAProxy):
    def __init__(self, stack, folder, config):
        self.primary = stack.enter_context(Postgres(fsync="off"))
        self.replica = stack.enter_context(Standby(self.primary))
        addresses = {"reports-1": f"127.0.0.1:{self.primary.port}", "reports-2": f"127.0.0.1:{self.replica.port}"}
        super().__init__(stack, folder, config, addresses)
        self.url = with_ports(self.primary.url(), self.port)
        eventually(lambda: all(self.status(name) == "UP" for name in addresses), "good checks")

    def readers(self):
        """The roles of the servers that answer four new sessions."""
        replies = [self.primary.query(self.url, "SELECT pg_is_in_recovery()") for _ in range(4)]
        return {"replica" if reply == ["t"] else "primary" for reply in replies}


@pytest.fixture
def reports(program, tmp_path):
    with contextlib.ExitStack() as stack:
        def start(reads):
            choice = f'databases.configure("reports", {{ reads: "{reads}" }})'
            [config] = files_after(program, LAB, 1, "haproxy.cfg", [choice])
            return Reports(stack, tmp_path, config)

        yield start


def test_the_primary_reads_only_while_no_replica_is_up(reports):
    database = reports("replicas")
    assert database.readers() == {"replica"}
    database.replica.crash()
    eventually(lambda: database.status("reports-2") == "DOWN", "the replica to be taken out")
    assert database.readers() == {"primary"}
    database.replica.start()
    eventually(lambda: database.status("reports-2") == "UP", "the replica to return")
    assert database.readers() == {"replica"}


@pytest.mark.parametrize(("reads", "readers"), [("primary", {"primary"}), ("all", {"primary", "replica"})])
def test_the_chosen_servers_read(reports, reads, readers):
    assert reports(reads).readers() == readers
