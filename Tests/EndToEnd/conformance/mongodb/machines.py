"""A real and a simulated machine that take the same command lines. Servers listen only on loopback."""

import contextlib
import json
import os
import re
import signal
import subprocess

from support.hosts import Reply
from support.mongodb import connect
from support.processes import is_running
from support.tools import require
from support.waiting import TIMEOUT, eventually

LOOPBACK = "--bind_ip 127.0.0.1 --nounixsocket"


class Machine:
    def __init__(self):
        self.pids = {}

    def output(self, line):
        reply = self.type(line)
        assert not reply.failed, f"{line}\n{reply.text}"
        return reply.text

    def succeed(self, port, database, /, **command):
        reply = self.command(port, database, **command)
        assert reply["ok"] and "writeErrors" not in reply, reply
        return reply

    def fork(self, line, port):
        output = self.output(f"{line} {LOOPBACK} --port {port} --fork --logpath {port}.log --logappend")
        self.pids[port] = int(re.search(r"forked process: (\d+)", output)[1])
        assert "child process started successfully, parent exiting" in output

    def mongod(self, port, options):
        self.fork(f"mkdir -p data/{port} && mongod --dbpath data/{port} --wiredTigerCacheSizeGB 0.25 {options}", port)

    def kill(self, port, option=""):
        self.output(f"kill {option} {self.pids[port]}")
        self.until(lambda: not self.is_running(self.pids[port]), "the process to exit")
        del self.pids[port]

    def initiate(self, name, ports, **config):
        """Returns the port of the primary."""
        members = [{"_id": index, "host": f"localhost:{port}"} for index, port in enumerate(ports)]
        self.succeed(ports[0], "admin", replSetInitiate={"_id": name, "members": members, **config})
        return self.until(lambda: self.primary(ports), "a primary")

    def primary(self, ports):
        return next((port for port in ports if self.command(port, "admin", hello=1).get("isWritablePrimary")), None)

    def status(self, port):
        return self.command(port, "admin", replSetGetStatus=1)


class RealMachine(Machine):
    def __init__(self, folder):
        super().__init__()
        self.folder = folder
        self.path = os.pathsep.join([str(require("mongod").parent), str(require("mongodump").parent), os.defpath])

    def close(self):
        for pid in self.pids.values():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        eventually(lambda: not any(map(is_running, self.pids.values())), "the servers to exit")

    def type(self, line):
        result = subprocess.run(
            ["bash", "-c", line], cwd=self.folder, env={"PATH": self.path}, umask=0o022, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=TIMEOUT, check=False)
        return Reply(result.stdout.removesuffix("\n"), result.returncode != 0)

    def command(self, port, database, /, **command):
        with connect(port) as client:
            return client[database].command(command, check=False)

    def is_running(self, pid):
        return is_running(pid)

    def until(self, condition, what):
        return eventually(condition, what, interval=0.2)


class SimulatedMachine(Machine):
    def __init__(self, shell):
        super().__init__()
        self.shell = shell
        shell.output("""function send(uri, command) {
            try { return connect(uri).runCommand(command) }
            catch (error) { return { ok: 0, code: error.code, errmsg: error.message } }
        }""")

    def type(self, line):
        return self.shell.type(line)

    def command(self, port, database, /, **command):
        return self.shell.value(f'send("localhost:{port}/{database}", {json.dumps(command)})')

    def is_running(self, pid):
        return str(pid) in self.output("ps").split()

    def until(self, condition, what):
        for _ in range(int(TIMEOUT)):
            if value := condition():
                return value
            self.output("sleep 1")
        raise AssertionError(f"timed out waiting for {what}")
