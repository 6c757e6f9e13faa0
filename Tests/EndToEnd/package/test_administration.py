"""The manual's commands for administrators, as printed, with the installed package."""

import os
import re
import shlex
import shutil
from pathlib import Path

import pytest
from support.postgres import PASSWORD
from support.program import free_port
from support.visitor import Visitor

from .chroot import PATH, Chroot, require_mount_namespaces
from .test_service import SETTINGS, UNIT, assignments
from .using import join_path, run, serving

# A shell would expand a part of it.
SERVICE_PASSWORD = "Xy$7kQ!z"
USER = "64123"


class Machine:
    """A chroot with this machine's tools, the package's files, and the user that the package declares."""

    def __init__(self, path, installed):
        for name in ["usr", "package", "etc/default", "var/lib", "var/backups"]:
            (path / name).mkdir(parents=True)
        for name in ["bin", "lib", "lib64"]:
            (path / name).symlink_to(f"usr/{name}")
        (path / "etc/passwd").write_text(
            f"root:x:0:0::/home:\nshardlab:x:{USER}:{USER}::/var/lib/shardlab:\n"
        )
        (path / "etc/group").write_text(f"root:x:0:\nshardlab:x:{USER}:\n")
        self.path, self.package, self.store = path, installed.path, ""
        shutil.copy(self.package / SETTINGS, path / SETTINGS)
        self.root = self.chroot()
        (path / "tmp").chmod(0o1777)

    def chroot(self):
        root = Chroot(self.path)
        root.shared = {"/usr": Path("/usr"), "/package": self.package / "usr"}
        root.environment["PATH"] = f"/package/bin:{PATH}"
        return root

    def set(self, name, value):
        with (self.path / SETTINGS).open("a") as file:
            file.write(f"{name}={value}\n")

    def empty_store(self, postgres, quote):
        for file in self.path.glob("var/lib/shardlab/progress.sqlite*"):
            file.unlink()
        if postgres:
            url = postgres.new_database()
            name = url.rpartition("/")[2]
            postgres.query(url, f"CREATE USER {name} PASSWORD '{SERVICE_PASSWORD}'")
            postgres.query(url, f"ALTER DATABASE {name} OWNER TO {name}")
            self.store = url.replace(
                f"shardlab:{PASSWORD}", f"{name}:{SERVICE_PASSWORD}"
            )
            self.set("SHARDLAB_STORE", quote + self.store + quote)

    def service(self, port):
        """Starts the server with the user and the variables that systemd gives it."""
        unit, service = assignments(self.package / UNIT), self.chroot()
        service.user, service.folder = USER, unit["WorkingDirectory"]
        service.environment |= dict(
            word.split("=") for word in unit["Environment"].split()
        )
        self.root.run(
            "install",
            "-d",
            "-m",
            unit["StateDirectoryMode"],
            "-o",
            USER,
            service.folder,
        )
        words = shlex.split(
            f"shardlab serve --host 127.0.0.1 --port {port} --workers 1 --drain 0"
        )
        return serving(service.command(*words, SHARDLAB_STORE=self.store), port)

    def follow(self, page, words, **placeholders):
        """Runs the blocks and the inline commands of an installed page that contain `words`, as root."""
        text = (self.package / "usr/share/doc/shardlab/Docs" / page).read_text()
        # These blocks have results too, and are run by manual/test_examples.py.
        text = re.sub(r"(?s)```console\n.*?```", "", text)
        found = re.findall(r"```\w*\n(.*?)```|`([^`\n]+)`", text, re.DOTALL)
        script = "\n".join(
            block or inline for block, inline in found if words in block + inline
        )
        assert script, f"{page} has no command with {words}"
        for name, value in placeholders.items():
            script = script.replace(name, value)
        return self.root.run("sh", "-ec", f'sudo() {{ "$@"; }}\n{script}')

    def administrator(self, port):
        return Visitor(port).sign_in(
            self.follow("operate/Deployment.md", "admin learners link").strip()
        )


@pytest.fixture
def machine(installed, tmp_path):
    require_mount_namespaces()
    if os.geteuid() != 0:
        pytest.skip("switching to the service's user needs root")
    return Machine(tmp_path / "machine", installed)


@pytest.mark.parametrize("kind", ["sqlite", pytest.param("postgres", marks=pytest.mark.slow)])
def test_register_back_up_and_restore(machine, kind, request):
    postgres, port = (
        request.getfixturevalue(kind) if kind == "postgres" else None,
        free_port(),
    )
    machine.empty_store(postgres, '"')
    with machine.service(port) as server:
        path = join_path(server)
        Visitor(port).post(path, {"name": "Ada Early"})
        for words in ["lti add", "lti update NUMBER", "lti list"]:
            machine.follow("teach/LTI.md", words, NUMBER="1")
        assert f":{port}/lti/" in machine.follow("teach/LTI.md", "lti invite")
        key = re.search(
            r"key (\S+)\.", machine.follow("teach/LTI.md", "lti rotate-key")
        )[1]
        machine.follow("operate/Stores.md", "admin backup")
        Visitor(port).post(path, {"name": "Bo Late"})

    [backup] = (machine.path / "var/backups/shardlab").iterdir()
    machine.empty_store(postgres, "'")
    machine.follow(
        "operate/Stores.md",
        "admin restore",
        BACKUP=f"/var/backups/shardlab/{backup.name}",
    )
    with machine.service(port):
        administrator = machine.administrator(port)
        people, platforms = (
            administrator.get("/classes/1/people"),
            administrator.get("/platforms"),
        )
        assert "Ada Early" in people and "Bo Late" not in people
        assert (
            "canvas.instructure.com" in platforms and "moodle.example.org" in platforms
        )
        assert key in administrator.get("/lti/jwks")
    assert list((machine.path / "home").iterdir()) == []
    assert (machine.path / "var/lib/shardlab/progress.sqlite").exists() == (
        kind == "sqlite"
    )


def test_store_in_the_options_is_not_ignored(machine):
    machine.set(
        "SHARDLAB_OPTIONS", '"--port 8137 \\\n  --data-dir /var/lib/shardlab/other"'
    )
    result = run(*machine.root.command("shardlab-admin", "lti", "list"))
    assert result.returncode == 2 and "Set SHARDLAB_STORE" in result.stderr
