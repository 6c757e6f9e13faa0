"""Poolers, URLs with several hosts, and settings of the database."""

import contextlib
import signal
import socket
import subprocess
from urllib.parse import urlsplit

import pytest
from support.learners import LAB, SOLUTION, Learner
from support.postgres import PASSWORD, Postgres, Standby, with_ports
from support.program import free_port
from support.tools import require
from support.visitor import Visitor
from support.waiting import eventually

from .commands import tables, without_password


@contextlib.contextmanager
def pgbouncer(postgres, url, **settings):
    """Yields the URL that leads through it."""
    port = free_port()
    users, file = postgres.folder / "users.txt", postgres.folder / "pgbouncer.ini"
    users.write_text(f'"shardlab" "{PASSWORD}"\n')
    settings |= {
        "listen_addr": "127.0.0.1",
        "listen_port": port,
        "unix_socket_dir": "",
        "auth_file": users,
    }
    if postgres.account:
        settings["user"] = postgres.account["user"]
    lines = ["[databases]", f"* = host=127.0.0.1 port={postgres.port}", "[pgbouncer]"]
    file.write_text(
        "\n".join(
            [*lines, *(f"{name} = {value}" for name, value in settings.items()), ""]
        )
    )
    pooled = with_ports(url, port)
    with subprocess.Popen([require("pgbouncer"), file]) as process:

        def has_started():
            assert process.poll() is None, "PgBouncer has exited"
            return (
                postgres.run("pg_isready", "--dbname", pooled, check=False).returncode
                == 0
            )

        try:
            eventually(has_started, "PgBouncer to start")
            yield pooled
        finally:
            process.kill()


@pytest.mark.parametrize(
    ("mode", "rotates"), [("transaction", 0), ("transaction", 1), ("statement", 0)]
)
def test_pooler_that_shares_sessions_is_refused(program, postgres, url, mode, rotates):
    with pgbouncer(postgres, url, pool_mode=mode, server_round_robin=rotates) as pooled:
        if rotates:
            # A transaction holds one session while another one is opened.
            nested = (
                rf"\! {postgres.programs / 'psql'} --no-psqlrc -c 'SELECT 1' {pooled}"
            )
            postgres.run(
                "psql",
                "--no-psqlrc",
                "-c",
                "BEGIN",
                "-c",
                nested,
                "-c",
                "COMMIT",
                pooled,
            )
        for command in (
            ["serve", "--port", 0],
            ["run", LAB, "--script", "-"],
            ["progress"],
        ):
            assert "set pool_mode = session" in program.refusal(
                *command, "--store", pooled
            )
        assert postgres.query(pooled, "SHOW enable_seqscan") == ["on"]
    assert tables(postgres, url) == []


def test_session_pooling_works(program, postgres, url):
    with (
        pgbouncer(postgres, url, pool_mode="session") as pooled,
        program.server("--store", pooled) as server,
    ):
        Learner("Ada").enter(server).type(SOLUTION)
        program.solve("Bo", "--store", pooled)
        assert Visitor(server.port).get("/health") == "ok\n"


def test_error_is_that_of_the_host_that_answered(program, postgres, url, closed_port):
    url = with_ports(url, closed_port, postgres.port)
    for wrong, reason in [
        (url.replace(PASSWORD, "wrong"), "password authentication failed"),
        (f"{url}_missing", "does not exist"),
        (without_password(url), "no password supplied"),
        (f"{url}?sslmode=require", "does not support SSL"),
    ]:
        error = program.refusal("progress", "--store", wrong)
        assert reason in error and "Check that it is running" not in error


@pytest.fixture
def pooled_pair():
    """A primary, its standby, and a URL that lists a PgBouncer for each."""
    with (
        Postgres(fsync="off") as primary,
        Standby(primary) as standby,
        pgbouncer(primary, primary.url(), pool_mode="session") as first,
        pgbouncer(standby, standby.url(), pool_mode="session") as second,
    ):
        yield primary, standby, with_ports(first, urlsplit(first).port, urlsplit(second).port)


def test_failover_behind_poolers(program, pooled_pair):
    primary, standby, url = pooled_pair
    with program.server("--store", url) as server:
        learner = Learner("Ada").enter(server)
        learner.insert()
        primary.stop()
        standby.promote()
        learner.insert()
        assert program.learners("--store", url) == ["Ada"]


@pytest.mark.slow
def test_standby_is_read_behind_its_pooler_until_it_is_promoted(program, pooled_pair):
    primary, standby, url = pooled_pair
    with program.server("--store", url) as server:
        visitor = Visitor(server.port)
        primary.stop()
        eventually(lambda: "is a standby" in visitor.request("GET", "/health").text, "the standby to be used")
        standby.promote()
        eventually(lambda: visitor.request("GET", "/health").text == "ok\n", "the new primary to be used")


def test_silent_host_is_waited_for_once(program, postgres, url):
    program.solve("Ada", "--store", url)
    # The kernel accepts the connections, and nothing reads them.
    with socket.create_server(("127.0.0.1", 0)) as silent:
        both = with_ports(url, silent.getsockname()[1], postgres.port)
        assert program.learners("--store", f"{both}?connect_timeout=2") == ["Ada"]
        silent.setblocking(False)
        silent.accept()[0].close()
        with pytest.raises(BlockingIOError):
            silent.accept()


@pytest.mark.slow
def test_standby_is_read_while_the_primary_is_frozen(program):
    with Postgres(fsync="off") as primary, Standby(primary) as standby:
        url = with_ports(primary.url(), primary.port, standby.port)
        with program.server("--store", url) as server:
            learner = Learner("Ada").enter(server)
            learner.insert()
            primary.signal_all(signal.SIGSTOP)
            try:
                learner.press("line", status=503, line=SOLUTION)
                visitor = Visitor(server.port)
                eventually(
                    lambda: "is a standby" in visitor.request("GET", "/health").text,
                    "the standby to be used",
                )
            finally:
                primary.signal_all(signal.SIGCONT)
