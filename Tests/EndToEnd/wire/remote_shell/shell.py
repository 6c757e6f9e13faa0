"""Runs the shell from a script or at a terminal."""

import json
from dataclasses import dataclass

from support.program import Program
from support.terminal import Terminal


@dataclass(frozen=True)
class Shell:
    """Connects to the port and the database, unless a method is given another `uri`."""

    program: Program
    port: int
    database: str = "test"

    def uri(self, port=None, options=""):
        return f"mongodb://127.0.0.1:{port or self.port}/{self.database}{options}"

    def run(self, script, *arguments, uri=None, **environment):
        return self.program.run("shell", "--uri", uri or self.uri(), *arguments, input=script, env=environment)

    def answers(self, *lines, uri=None):
        """The text that each line printed, or its error. The variable `name` holds the name of the database."""
        done = self.run("\n".join(["const name = db.getName()", *lines]) + "\n", "--json", "--keep-going", uri=uri)
        assert done.returncode in (0, 2), done.stderr
        answers = []
        for record in map(json.loads, done.stdout.splitlines()):
            if record["type"] == "input":
                answers.append("")
            elif answers:
                answers[-1] += record["text"]
        assert len(answers) == len(lines) + 1, done.stdout + done.stderr
        return answers[1:]

    def value(self, expression):
        (text,) = self.answers(f"tojson({expression})")
        return json.loads(text)

    def terminal(self, uri, **environment):
        return ShellTerminal.running(self.program, "shell", "--uri", uri, **environment)


class ShellTerminal(Terminal):
    def prompt(self):
        return self.read_until(r"\[real\] \w+> ")

    def run(self, line):
        self.type(line + "\n")
        self.read_until("\n")
        return self.prompt()
