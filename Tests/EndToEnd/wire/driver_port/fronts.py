"""`shardlab run` and `shardlab serve` with a driver port, behind one interface."""

import html
import json
import re
import subprocess
import urllib.parse

from support.server import Server
from support.visitor import Visitor
from support.waiting import TIMEOUT, eventually

LAB = "mongodb/safe-writes"
LEARNER = "ada"


class Terminal:
    def __init__(self, program):
        self.program, self.process = program, None
        self.output = program.folder / "output"

    def start(self):
        arguments = ["--learner", LEARNER, "--json", "--script", "-", "--data-dir", "data", "--driver-port", 0]
        with self.output.open("w") as output:
            self.process = self.program.start("run", LAB, *arguments, stdin=subprocess.PIPE, stdout=output)
        self.records_read = 0
        self.uri = re.search(r'mongodb://[^"]+', json.dumps(self.read_until("driverPort")[-1]))[0]

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.stdin.close()
            self.process.wait(TIMEOUT)

    def read_until(self, kind):
        """The records that are new, up to and including the first of this type."""

        def read():
            records = [json.loads(line) for line in self.output.read_bytes().split(b"\n")[self.records_read : -1]]
            kinds = [record["type"] for record in records]
            if kind in kinds:
                return records[: kinds.index(kind) + 1]
            assert self.process.poll() is None, f"shardlab exited with {self.process.returncode} after {records[-3:]}"
            return None

        records = eventually(read, f"a record of type {kind}")
        self.records_read += len(records)
        return records

    def type(self, line):
        """Returns what was printed since the last line. `:status` marks its end, and is not an input."""
        self.process.stdin.write(f"{line}\n:status\n")
        self.process.stdin.flush()
        return "\n".join(record.get("text") or json.dumps(record) for record in self.read_until("status")[:-1])


class Page:
    def __init__(self, program):
        self.server = Server(program, "serve", "--workers", 1, "--data-dir", "data", "--driver-port", 0)

    def start(self):
        self.server.start().wait_until_ready()
        self.uri = self.server.driver_uri
        self.visitor = Visitor(self.server.port, {"X-Fetched": "1", "Origin": self.server.address})
        if 'name="name"' in self.request("/"):
            self.request("/name", {"name": LEARNER})
        self.load()

    def kill(self):
        self.server.kill()

    def request(self, path, form=None):
        """Follows one redirect."""
        response = self.visitor.post(path, form, status=None) if form else self.visitor.request("GET", path)
        if response.status == 303:
            return self.visitor.get(urllib.parse.urldefrag(response.headers["Location"]).url)
        assert response.status == 200, response.text[-500:]
        return response.text

    def load(self, form=None, path=f"/labs/{LAB}"):
        page = self.request(path, form)
        self.version = re.search(r'data-version="(\d+)"', page)[1]
        return page

    def type(self, line):
        """Sends the version of the last page, whatever drivers have done since. Returns the shell's new entries."""
        page = self.load({"do": "line", "line": line, "n": self.version})
        return text_of(re.search(r'<ol id="entries".*?</section>', page, re.S)[0])


def text_of(markup):
    return html.unescape(re.sub(r"<[^>]*>", "", markup))
