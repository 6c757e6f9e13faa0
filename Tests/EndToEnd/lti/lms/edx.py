"""Open edX's LTI platform, in a process and a virtual environment of its own: its licence is the AGPL."""

import json
import subprocess
from pathlib import Path
from typing import Self
from urllib.parse import urlencode

from support.paths import TOOLS
from support.tools import missing
from support.waiting import TIMEOUT, eventually

from .client import Client
from .tool import Tool

PYTHON = TOOLS / "edx/bin/python"


class OpenEdX:
    """One course with one LTI block worth 50 points, and the learners u1 to u30. Use it in a `with` statement."""

    def __init__(self, folder: Path):
        self.database, self.log = folder / "edx.sqlite", folder / "edx.log"
        self.client_id: str | None = None

    def __enter__(self) -> Self:
        if not PYTHON.exists():
            missing("Open edX's LTI package")
        # Isolated, so that the modules in this folder do not shadow its own.
        command = [PYTHON, "-I", Path(__file__).with_name("edx_site.py"), self.database]
        output = self.log.with_suffix(".address")
        with output.open("w") as stdout, self.log.open("w") as stderr:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=stdout, stderr=stderr)

        def has_started() -> bool:
            assert self.process.poll() is None, f"Open edX did not start:\n{self.log.read_text()[-2000:]}"
            return output.read_text().endswith("\n")

        try:
            eventually(has_started, "Open edX to start")
        except BaseException:
            self.__exit__()
            raise
        self.address = output.read_text().strip()
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.communicate(timeout=TIMEOUT)

    def get(self, path: str, **query):
        page = Client().send(f"{self.address}/{path}?{urlencode(query)}")
        assert page.status == 200, f"Open edX answers {page.status}:\n{self.log.read_text()[-2000:]}"
        return json.loads(page.source)

    def install(self, url: str):
        """Enters the settings of a ShardLab server, and sets `options` for `shardlab lti add`."""
        found = self.get(
            "install", **{name: value for name, value in vars(Tool.at(url)).items() if name.endswith("_url")}
        )
        self.client_id = found["client_id"]
        self.options = [
            "--name",
            "Open edX",
            "--issuer",
            self.address,
            "--client-id",
            self.client_id,
            "--auth-url",
            found["oidc_callback"],
            "--token-url",
            found["token_url"],
            "--jwks-url",
            found["keyset_url"],
            "--deployment",
            found["deployment_id"],
        ]

    def launch_url(self, user: str, name: str, role: str = "student", **flags) -> str:
        """The flags are `deep` for deep linking, and `frame`."""
        return f"{self.address}/start?{urlencode({'user': user, 'name': name, 'role': role, **flags})}"
