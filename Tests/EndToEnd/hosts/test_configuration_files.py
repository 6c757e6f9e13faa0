"""The sandbox's mongod accepts the configuration files that the real one accepts, with the same settings."""

import re
import subprocess

import pytest
import yaml
from support.hosts import HostShell
from support.tools import require
from support.waiting import TIMEOUT

FILES = [
    "net:\n    port: 27018\n  bindIp: 127.0.0.1\n",
    "net:\n  port: 27018\n  bindIp: 127.0.0.1,\n    localhost\n",
    "net: { port: 27018 }", '{ "net": { "port": 27018 } }', "", "# net:\n", "net:\n  # port: 1\n", "net:\n  port:\n",
    "net:\n  port: 27018\nnet:\n  bindIp: localhost\n", "net:\n  port: 1\n  port: 2\n", "net.port: 1\nnet:\n  port: 2\n",
    "net:\n  bindIp: *\n", "net:\n  bindIp: '*'\n", "net:\n  bindIp: ::,0.0.0.0\n", "net:\n  bindIp: [a, b]\n",
    "net:\n\tport: 27018\n", "net:\n  port:\t27018\t# a comment\n\t\n", "net:\n  port:27018\n", "net:\nport: 27018\n",
    "net:\n  port: 27018\n    bindIp: a\n", "---\nnet:\r\n  'port': \"27018\"\r\n---\nother: 1\n", "- net\n",
    "net:\n  port: &port 27018\n  maxIncomingConnections: *port\n", "net:\n  <<: { port: 27018 }\n",
    "net:\n  port: >-\n    27018\n", "net:\n  port: { value: 27018 }\n", "net:\n  bindIpAll: yes\n",
]


@pytest.fixture
def shell(program):
    with HostShell.in_lab(program, hosts=["localhost"]) as shell:
        shell.output("mkdir -p /data/db")
        yield shell


def test_files_are_read_as_by_the_server(shell, tmp_path):
    for text in FILES:
        (tmp_path / "real.conf").write_text(text)
        real = subprocess.run(
            [require("mongod"), "-f", tmp_path / "real.conf", "--outputConfig"],
            capture_output=True, text=True, timeout=TIMEOUT, check=False)
        shell.output(f'servers.write("localhost", "/m.conf", {text!r})')
        reply = shell.type("mongod -f /m.conf")
        assert reply.failed == (real.returncode != 0), f"{text}\n{reply.text}"
        if reply.failed:
            assert f"exited with code {real.returncode}" in reply.text, text
            assert real.stderr.partition(":")[0].splitlines()[0] in reply.text, text
            assert re.findall(r"line (\d+)", reply.text) == re.findall(r"line (\d+)", real.stderr), text
        else:
            port = yaml.safe_load(real.stdout).get("net", {}).get("port", 27017)
            assert f"running on port {port} " in reply.text, text
            shell.output("mongod --shutdown")


@pytest.mark.slow
def test_a_service_reports_a_syntax_error_in_its_status(shell):
    shell.output(f'servers.write("localhost", "/etc/mongod.conf", {FILES[0]!r})\nsystemctl start mongod')
    assert re.search(r"status=2\).*Error parsing YAML config file: line 3", shell.output("systemctl status mongod"), re.DOTALL)


@pytest.mark.slow
def test_an_invisible_character_is_named(shell):
    shell.output(r'servers.write("localhost", "/etc/mongod.conf", "net:\n\u00a0\u00a0port: 27018\n")')
    assert "line 2: A no-break space" in shell.error("mongod -f /etc/mongod.conf")


@pytest.mark.slow
def test_the_sandbox_refuses_to_print_the_configuration(shell):
    assert "valid in MongoDB, but the sandbox" in shell.error("mongod --outputConfig 2>/dev/null")
