"""The commands that the tests of stores share."""

import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from support.learners import LAB, SOLUTION
from support.postgres import PASSWORD, Postgres
from support.program import Program
from support.server import Server

Environment = Mapping[str, str] | None


class StoreProgram(Program):
    """Fails if a command prints the database's password."""

    @property
    def default_data_folder(self) -> Path:
        return self.folder / ".local/share/shardlab"

    def run(self, *arguments: object, **options: Any) -> subprocess.CompletedProcess[str]:
        result = super().run(*arguments, **options)
        assert PASSWORD not in result.stdout + result.stderr, f"{arguments} prints the password"
        return result

    def refusal(self, *arguments: object, env: Environment = None) -> str:
        """The error message of a command that must exit with 2."""
        result = self.run(*arguments, env=env)
        assert result.returncode == 2, f"{arguments} exited with {result.returncode}: {result.stdout}{result.stderr}"
        return result.stderr

    def solve(self, learner: str, *options: object, env: Environment = None) -> str:
        """Solves the sample lab, and returns the warnings."""
        script = f"{SOLUTION}\n:check\n"
        result = self.run("run", LAB, "--learner", learner, "--script", "-", *options, input=script, env=env)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stderr

    def learners(self, *options: object) -> list[str]:
        return [learner["id"] for learner in self.json("learners", "list", *options)]

    def server(self, *options: object, env: Environment = None) -> Server:
        return Server(self, "serve", "--host", "127.0.0.1", "--workers", "1", *options, env=env)


def without_password(url: str) -> str:
    return url.replace(":" + PASSWORD, "")


def tables(postgres: Postgres, url: str) -> list[str]:
    return postgres.query(url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
