"""Who can use a server and its store, and for how long."""

import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from support.learners import LAB, SOLUTION, Learner
from support.sandbox import Sandbox
from support.server import Server
from support.terminal import Terminal
from support.visitor import Visitor
from support.waiting import TIMEOUT, eventually

from .commands import StoreProgram

NOBODY = {"user": "nobody", "group": "nogroup", "extra_groups": []}
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="Only root can run a process as another user.")


class ProgramOfNobody(StoreProgram):
    def start(self, *arguments, **options):
        return super().start(*arguments, **NOBODY, **options)


@pytest.fixture
def unprivileged(program):
    """The program, run by a user whom permissions bind. That user may be unable to read the checkout."""
    if os.geteuid() != 0:
        yield program
        return
    with tempfile.TemporaryDirectory(prefix="shardlab-user-", dir="/tmp") as home:
        shutil.copytree(program.folder / "labs", Path(home, "labs"))
        shutil.chown(home, "nobody")
        yield ProgramOfNobody(Path(shutil.copy(program.path, home)), Path(home))


def status_of(link, server):
    return Visitor(server.port).request("GET", urlsplit(link).path).status


def reply_to(user, port, host="127.0.0.1"):
    """The first line of the reply to an HTTP request; empty if the connection is closed."""
    script = f"exec 3<>/dev/tcp/{host}/{port}; printf 'GET / HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3; head -1 <&3"
    account = NOBODY | {"user": user}
    return subprocess.check_output(["bash", "-c", script], cwd="/", text=True, timeout=TIMEOUT, **account)


def is_closed_for_nobody(port):
    # `read` exits with 1 at the end of its input, and with more than 128 after a timeout.
    call = ["bash", "-c", f"read -t 20 </dev/tcp/127.0.0.1/{port}"]
    return subprocess.run(call, cwd="/", timeout=TIMEOUT, check=False, **NOBODY).returncode == 1


def test_printed_link_ends_with_its_server(program):
    with program.server() as server:
        printed = server.instructor_link
        permanent = program.output("learners", "link", "--instructor").strip()
        assert status_of(printed, server) == 303
    with program.server() as server:
        assert [status_of(link, server) for link in (printed, permanent, server.instructor_link)] == [404, 303, 303]


def test_printed_link_works_on_other_servers_while_its_own_runs(program, url):
    with program.server("--store", url) as first, program.server("--store", url) as second:
        assert status_of(first.instructor_link, second) == 303
        first.stop()
        assert status_of(first.instructor_link, second) == 404


@needs_root
@pytest.mark.parametrize("command", [["serve"], ["preview", LAB]], ids=" ".join)
def test_server_for_one_user_answers_that_user_and_root(unprivileged, command):
    with Server(unprivileged, *command) as server:
        for host in ("127.0.0.1", "::ffff:127.0.0.1"):
            refused = {user for user in ("nobody", "root", "daemon") if "403" in reply_to(user, server.port, host)}
            assert refused == {"daemon"}


@needs_root
def test_live_scenes_refuse_other_users(program):
    with Sandbox(program, "--web") as sandbox:
        assert "403" in reply_to("nobody", urlsplit(sandbox.ready["web"]).port)


@needs_root
def test_driver_port_of_a_lab_closes_the_connections_of_other_users(program):
    with Server(program, "serve", "--driver-port", 0) as server:
        assert is_closed_for_nobody(urlsplit(server.driver_uri).port)


@needs_root
def test_sandbox_with_a_loaded_file_answers_only_its_owner(program):
    (program.folder / "orders.json").write_text('{"number": 1}\n')
    with Sandbox(program, "--load", "orders.json") as sandbox:
        assert sandbox.client().test.orders.count_documents({}) == 1
        assert is_closed_for_nobody(sandbox.port)


def test_worker_that_starts_on_a_read_only_store_recovers(unprivileged):
    def chmod(mode):
        subprocess.run(["chmod", "-R", mode, unprivileged.default_data_folder], check=True, timeout=TIMEOUT)

    with unprivileged.server() as server:
        learner = Learner("Ada").enter(server)
        learner.insert()
        chmod("a-w")
        try:
            for pid in server.workers():
                os.kill(pid, signal.SIGKILL)
            learner.press("line", status=503, line=SOLUTION)
            eventually(lambda: Visitor(server.port).request("GET", "/health").status == 503, "/health to fail")
        finally:
            chmod("u+w")
        eventually(lambda: Visitor(server.port).request("GET", "/health").status == 200, "/health to recover")
        learner.assert_items_are_stored_once()


@pytest.mark.parametrize("command", [["delete", "Ada"], ["merge", "Ada", "Bo"]], ids=" ".join)
def test_a_terminal_asks_before_a_learner_is_removed(program, command):
    for name in ("Ada", "Bo"):
        program.solve(name)
    for answer, result in (("", "Nothing was changed"), ("yes", "Deleted|Merged")):
        assert "Ada" in program.output("learners", "list")
        with Terminal.running(program, "learners", *command) as terminal:
            assert "Ada (1 attempt)" in terminal.read_until("Type yes")
            terminal.type(answer + "\n")
            terminal.read_until(result)
    assert "Ada" not in program.output("learners", "list")
