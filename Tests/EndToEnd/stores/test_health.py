"""A server that cannot write says why, and still lets staff read the grades."""

import contextlib
import resource
import sqlite3

import pytest
from support.learners import SOLUTION, Learner
from support.postgres import Postgres
from support.visitor import Visitor
from support.waiting import eventually

from .commands import StoreProgram

GRADES = "/classes/1/grades.csv?form=plain"
# Enough for the log, but not for a journal with one page.
FULL_DISK_BYTES = 4096


class ProgramWithFileLimit(StoreProgram):
    """Like Python it ignores SIGXFSZ, so a write beyond the limit fails as on a full disk."""

    def start(self, *arguments, **options):
        return super().start(*arguments, restore_signals=False, **options)


class ProgramOnFullDisk(ProgramWithFileLimit):
    def start(self, *arguments, **options):
        limits = (FULL_DISK_BYTES, resource.RLIM_INFINITY)
        return super().start(
            *arguments,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, limits),
            **options,
        )


def limit_files(server, size):
    for pid in [server.process.pid, *server.workers()]:
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))


@contextlib.contextmanager
def lesson(program, *store):
    with program.server(*store) as server:
        learner = Learner("Ada").enter(server)
        learner.insert()
        yield server, learner


def health(server):
    response = Visitor(server.port).request("GET", "/health")
    return response.status, response.text


def assert_fault(server, learner, cause, text):
    """Returns an instructor who has signed in during the fault."""
    learner.press("line", status=503, line=SOLUTION)
    eventually(
        lambda: health(server) == (503, f"not healthy: {text}\n"),
        "/health to report the fault",
    )
    assert Visitor(server.port).get("/readyz") == "ok\n"
    instructor = Visitor(server.port).sign_in(server.instructor_link)
    assert "Ada" in instructor.get(GRADES)
    assert "Ada" in instructor.get("/classes/1")
    expected = {
        "shardlab_store_up 1",
        "shardlab_store_writable 0",
        f'shardlab_store_fault{{cause="{cause}"}} 1',
    }
    assert expected <= set(instructor.get("/metrics").splitlines())
    assert server.log.count(f"Work cannot be saved: {text}.") == 1
    return instructor


def test_read_only_database(program, sample):
    with (
        Postgres(fsync="off") as postgres,
        lesson(program, "--store", postgres.url()) as (server, learner),
    ):
        postgres.configure("default_transaction_read_only", "on")
        instructor = assert_fault(
            server, learner, "read_only", "the database is read-only"
        )
        Visitor(server.port).sign_in(server.instructor_link).post("/sign-out")
        # The command exits while a background thread looks for a writable host. One run would rarely show a crash.
        for _ in range(sample(20, 40)):
            assert "Ada" in program.learners("--store", postgres.url())
        assert "is read-only" in program.refusal(
            "serve", "--port", 0, "--store", postgres.url()
        )

        postgres.configure("default_transaction_read_only", "off")
        eventually(lambda: health(server) == (200, "ok\n"), "the server to recover")
        assert "Work can be saved again." in server.log
        learner.assert_items_are_stored_once()
        instructor.request("GET", GRADES, status=401)
        instructor.sign_in(server.instructor_link).get(GRADES)


def test_full_disk(program):
    with lesson(ProgramWithFileLimit(program.path, program.folder)) as (
        server,
        learner,
    ):
        limit_files(server, FULL_DISK_BYTES)
        assert_fault(
            server, learner, "disk_full", "the database's disk is full or failing"
        )
        limit_files(server, resource.RLIM_INFINITY)
        learner.assert_items_are_stored_once()


def test_server_starts_on_a_full_disk(program):
    program = ProgramWithFileLimit(program.path, program.folder)
    with lesson(program) as (server, learner):
        link = program.output("learners", "link", "--instructor").strip()
    with ProgramOnFullDisk(program.path, program.folder).server() as server:
        assert "staff can read the grades" in server.log
        assert "Ada" in Visitor(server.port).sign_in(link).get(GRADES)
        assert health(server)[0] == 503
        limit_files(server, resource.RLIM_INFINITY)
        learner.enter(server).assert_items_are_stored_once()


def test_full_disk_that_only_a_worker_notices(program, postgres, url):
    with lesson(program, "--store", url) as (server, learner):
        postgres.query(
            url,
            """
            CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
            CREATE TRIGGER fail BEFORE INSERT ON line EXECUTE FUNCTION fail()""",
        )
        assert_fault(
            server, learner, "disk_full", "the database's disk is full or failing"
        )


def connect(program):
    return contextlib.closing(
        sqlite3.connect(
            program.default_data_folder / "progress.sqlite", isolation_level=None
        )
    )


def test_newer_schema_in_sqlite(program):
    with lesson(program) as (server, learner), connect(program) as database:
        database.execute("INSERT INTO grdb_migrations VALUES ('of a later version')")
        assert_fault(
            server,
            learner,
            "newer_schema",
            "a newer version of shardlab has migrated the database",
        )


def test_newer_schema_in_postgres(program, postgres, url):
    with lesson(program, "--store", url) as (server, learner):
        postgres.query(url, "INSERT INTO shardlab_version VALUES (999)")
        assert_fault(
            server,
            learner,
            "newer_schema",
            "a newer version of shardlab has migrated the database",
        )


@pytest.mark.parametrize(
    "sends_input", [False, pytest.param(True, marks=pytest.mark.slow)]
)
def test_file_that_another_program_reads(program, sends_input):
    with lesson(program) as (server, learner):
        with connect(program) as database:
            database.executescript("BEGIN; SELECT count(*) FROM line")
            assert health(server) == (
                503,
                "not healthy: writes to the database are blocked\n",
            )
            if sends_input:
                learner.press("line", status=503, line=SOLUTION)
        learner.assert_items_are_stored_once()
