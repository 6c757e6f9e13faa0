"""`shardlab run` and `shardlab serve` with a driver port, behind one interface."""

import html
import json
import os
import re
import signal
import subprocess
import urllib.parse
import urllib.request
from pathlib import Path

LAB = "mongodb/safe-writes"
LEARNER = "ada"
LIMIT_SECONDS = 300


class Front:
    def __init__(self, program: Path, data: Path, *arguments: str):
        command = [program, *arguments, "--data-dir", data, "--driver-port", "0"]
        self.process = subprocess.Popen(
            command, cwd=data.parent, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, start_new_session=True)

    def read_until(self, pattern: str) -> tuple[re.Match, list[str]]:
        lines = []
        for line in self.process.stdout:
            if found := re.search(pattern, line):
                return found, lines
            lines.append(line)
        raise AssertionError(f"shardlab exited with status {self.process.wait()} after {lines[-3:]}")

    def open(self):
        """Opens the lab, unless starting the program has done that."""

    def kill(self):
        """Ends the program and its workers with SIGKILL."""
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.communicate()


class Terminal(Front):
    def __init__(self, program: Path, data: Path):
        super().__init__(program, data, "run", LAB, "--learner", LEARNER, "--json", "--script", "-")
        self.uri = self.read_until(r'(mongodb://[^"]+)","type":"driverPort"')[0][1]

    def type(self, line: str) -> str:
        """Returns what was printed since the last line. `:status` marks its end, and is not an input."""
        self.process.stdin.write(f"{line}\n:status\n")
        self.process.stdin.flush()
        objects = [json.loads(text) for text in self.read_until('"type":"status"')[1]]
        return "\n".join(item.get("text") or json.dumps(item) for item in objects)

    def step_text(self) -> str:
        return self.type(":text")


class Server(Front):
    def __init__(self, program: Path, data: Path):
        super().__init__(program, data, "serve", "--port", "0", "--workers", "1")
        self.address = self.read_until(r"http://127\.0\.0\.1:\d+")[0][0]
        self.uri = self.read_until(r"mongodb://\S+")[0][0]

    def open(self):
        if 'name="name"' in self.request("/"):
            self.request("/name", {"name": LEARNER})
        self.load()

    def request(self, path: str, form: dict | None = None) -> str:
        body = form and urllib.parse.urlencode(form).encode()
        request = urllib.request.Request(self.address + path, body, {"X-Fetched": "1", "Origin": self.address})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=LIMIT_SECONDS) as reply:
            return reply.read().decode()

    def load(self, form: dict | None = None, path: str = f"/labs/{LAB}") -> str:
        page = self.request(path, form)
        self.version = re.search(r'data-version="(\d+)"', page)[1]
        return page

    def type(self, line: str) -> str:
        """Sends the version of the last page, whatever drivers have done since. Returns the shell's new entries."""
        page = self.load({"do": "line", "line": line, "n": self.version})
        return text_of(re.search(r'<ol id="entries".*?</section>', page, re.S)[0])

    def step_text(self) -> str:
        options = re.findall(r'name="choice" value="(\d)"[^>]*>(.*?)</label>', self.load(), re.S)
        return "\n".join(f"{number}) {text_of(text).strip()}" for number, text in options)

    def workers(self) -> list[int]:
        children = Path(f"/proc/{self.process.pid}/task").glob("*/children")
        return [int(pid) for file in children for pid in file.read_text().split()]


def text_of(markup: str) -> str:
    return html.unescape(re.sub(r"<[^>]*>", "", markup))
