"""HAProxy and nginx accept the settings that the bundled labs give as theirs, in `real` and in `commands`."""

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from support.paths import DOCUMENTS
from support.tools import require
from support.waiting import TIMEOUT

pytestmark = pytest.mark.slow


def settings_of(lab: Path) -> Iterator[tuple[str, str]]:
    """Pairs of a program's name and its setting."""
    text = lab.read_text()
    front = yaml.load(text.split("---\n")[1], yaml.BaseLoader)
    for entry in front.get("commands", []):
        yield entry["means"].partition(":")[0], entry["command"]
        yield from re.findall(r"In (\w+): `([^`]+)`", entry["means"])
    for block in re.findall(r"^```controls\n(.*?)^```", text, re.DOTALL | re.MULTILINE):
        for control in yaml.load(block, yaml.BaseLoader)["settings"]:
            for owner in (control, *control.get("choice", [])):
                yield from owner.get("real", {}).items()


def check_haproxy(setting: str, folder: Path) -> subprocess.CompletedProcess[str]:
    """A `listen` section takes the keywords of both frontends and backends. Warnings count as errors."""
    (folder / "haproxy.cfg").write_text(
        "defaults\nmode http\ntimeout connect 1s\ntimeout client 1s\ntimeout server 1s\n"
        f"listen lab\nbind 127.0.0.1:8080\n{setting}\nserver last 127.0.0.1:8081\n")
    return run(require("haproxy"), "-c", "-dW", "-f", folder / "haproxy.cfg")


def check_nginx(setting: str, folder: Path) -> subprocess.CompletedProcess[str]:
    """Directives of the proxy module belong in `http`. The labs' other directives belong in `upstream`."""
    http, upstream = (setting, "") if setting.startswith("proxy_") else ("", setting)
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "nginx.conf").write_text(
        f"pid nginx.pid; events {{}} http {{ access_log off; {paths}\n"
        f"{http}\nupstream lab {{\n{upstream}\nserver 127.0.0.1:8081; }} }}")
    return run(require("nginx"), "-t", "-p", folder, "-c", "nginx.conf", "-e", "stderr")


def run(*command: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)


CHECKS = {"HAProxy": check_haproxy, "nginx": check_nginx}


@pytest.mark.parametrize("program", CHECKS)
def test_settings_are_accepted(program, tmp_path):
    labs = [lab for lab in DOCUMENTS if lab.parent.name != "courses"]
    settings = [(lab, setting) for lab in labs for name, setting in settings_of(lab) if name == program]
    assert settings
    results = [(lab, setting, CHECKS[program](setting, tmp_path)) for lab, setting in settings]
    assert [(lab.name, setting, result.stderr) for lab, setting, result in results if result.returncode != 0] == []


@pytest.mark.parametrize(("program", "setting"), [("HAProxy", "check inter 1s"), ("nginx", "leastconn;")])
def test_wrong_settings_are_rejected(program, setting, tmp_path):
    assert CHECKS[program](setting, tmp_path).returncode != 0
