"""Connection strings, passwords and the library."""

import re
import subprocess
from pathlib import Path

import pytest
from support.mongodb import connect
from support.paths import ROOT
from support.program import free_port
from support.tools import require
from support.waiting import TIMEOUT

from .proxy import Proxy
from .shell import Shell

PASSWORD = "hunter2secret"


def assert_refused(shell, uri, message, *arguments, **environment):
    done = shell.run("", *arguments, uri=uri, **environment)
    assert done.returncode == 2, done.stdout
    assert message in done.stderr
    assert "secret" not in done.stdout + done.stderr


@pytest.fixture
def standalone_port(tmp_path):
    port = free_port()
    call = [require("mongod"), "--port", str(port), "--bind_ip", "127.0.0.1", "--nounixsocket", "--dbpath", tmp_path]
    with subprocess.Popen(call, stdout=subprocess.DEVNULL) as server:
        try:
            with connect(port) as client:
                client.admin.command("ping")
            yield port
        finally:
            server.kill()


@pytest.mark.slow
def test_declarations_match_the_headers():
    (shim,) = ROOT.glob("Sources/**/CMongoC/shim.h")
    flags = subprocess.check_output([require("pkg-config"), "--cflags", "libmongoc-1.0"], text=True, timeout=TIMEOUT)
    call = [require("clang"), "-fsyntax-only", "-w", *flags.split(), "-include", "mongoc/mongoc.h", "-xc", shim]
    subprocess.run(call, check=True, timeout=TIMEOUT)


@pytest.mark.slow
def test_missing_library(program, closed_port, tmp_path):
    shell = Shell(program, closed_port)
    (tmp_path / "libmongoc-1.0.so.0").touch()
    (tmp_path / "libmongoc2.so.2").touch()
    assert_refused(shell, shell.uri(), "install libmongoc-1.0-0", LD_LIBRARY_PATH=str(tmp_path))


@pytest.mark.slow
def test_falls_back_to_the_library_name_of_version_2(program, sandbox, tmp_path):
    """Debian 12 has only version 1, which stands in for it here."""
    call = [require("clang"), "-print-file-name=libmongoc-1.0.so.0"]
    (tmp_path / "libmongoc2.so.2").symlink_to(subprocess.check_output(call, text=True, timeout=TIMEOUT).strip())
    (tmp_path / "libmongoc-1.0.so.0").touch()
    done = Shell(program, sandbox.port).run("db.runCommand({ping: 1})", LD_LIBRARY_PATH=str(tmp_path))
    assert done.returncode == 0 and "ok: 1" in done.stdout, done.stderr


@pytest.mark.slow
def test_bad_addresses(program, closed_port):
    shell, host = Shell(program, closed_port), f"127.0.0.1:{closed_port}"
    assert_refused(shell, f"mongodb://kim:{PASSWORD}@{host}/", f"Cannot connect to mongodb://kim@{host}/")
    assert_refused(shell, f"mongo://kim:{PASSWORD}@{host}/", "starts with mongodb://")
    assert_refused(shell, f"mongodb://{host}/{PASSWORD}@{host}/", "Percent-encode")
    assert_refused(shell, f"mongodb://kim:{PASSWORD}?a=b@{host}/", "Percent-encode")
    assert_refused(shell, f"mongodb://kim:%{PASSWORD}@{host}/", "not a valid connection string")
    assert_refused(shell, f"mongodb://kim@{host}/", "no password was given")
    assert_refused(shell, f"mongodb://{host}/?tsl=true", 'option "tsl"')
    assert_refused(shell, f"mongodb://{host}/", "Omit them with --uri", "--shards", "3")


@pytest.mark.slow
def test_options_of_other_drivers_are_ignored(program, start):
    port = start().port
    uri = f"mongodb://127.0.0.1:{port}/?uuidRepresentation=standard&appName=@account@&maxConnecting=2"
    done = Shell(program, port).run("print(6 * 7)", uri=uri)
    assert done.returncode == 0 and "42" in done.stdout, done.stderr
    assert 'ignoring the unsupported uri option "uuidrepresentation"' in done.stderr.lower()


def test_passwords_are_not_shown_or_stored(program, start):
    port = start("--user", "kim", "--password", PASSWORD).port
    shell = Shell(program, port)
    plain, full = f"mongodb://kim@127.0.0.1:{port}/", f"mongodb://kim:{PASSWORD}@127.0.0.1:{port}/"
    assert_refused(shell, full.replace("hunter", "wrong"), "Authentication failed")
    assert shell.run("show dbs\n", uri=plain, SHARDLAB_MONGODB_PASSWORD=PASSWORD).returncode == 0
    lines = [
        "use admin", "db.logout()", "db.c.findOne()", 'db.auth("kim", "wrongsecret")',
        f'db.auth("kim", "{PASSWORD}")', '"n" + db.c.countDocuments()',
        f'db.createUser({{ user: "bo", pwd: "{PASSWORD}", roles: 5 }})', f'Mongo("{full}")',
        f'db.auth("kim" "{PASSWORD}")',
    ]  # fmt: skip
    for arguments in ([], ["--json"]):
        done = shell.run("\n".join(lines) + "\n", "--keep-going", *arguments, uri=full)
        assert "secret" not in done.stdout + done.stderr
        assert re.search(r"(?s)Unauthorized.*AuthenticationFailed.*n0", done.stdout)
    with shell.terminal(plain, XDG_DATA_HOME=str(program.folder)) as terminal:
        terminal.read_until("Password: ")
        terminal.type(PASSWORD + "\n")
        assert "secret" not in terminal.prompt()
        terminal.run("'earlier'")
        terminal.run(f'db.getSiblingDB("admin").auth("kim", "{PASSWORD}")')
        terminal.type("\x1b[A")
        assert "secret" not in terminal.read_until("earlier|secret")
    assert list(program.folder.iterdir()) == []
    with shell.terminal(full) as terminal:
        terminal.prompt()
        assert b"secret" not in Path(f"/proc/{terminal.pid}/cmdline").read_bytes()


@pytest.mark.slow
def test_a_standalone_server_gets_no_retries(program, standalone_port):
    with Proxy(standalone_port, lose="insert") as proxy:
        lines = ["db.c.insertOne({})", "db.c.insertOne({}).acknowledged", "db.c.countDocuments()"]
        answers = Shell(program, proxy.port).answers(*lines)
    assert (answers[1:], len(proxy.named("insert"))) == (["true", "2"], 2)
