"""Runs the manual's nginx example, with TLS and a path prefix."""

import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .browser import PROXY_HOST
from .paths import ROOT
from .tools import require
from .waiting import TIMEOUT, eventually

PAGE = ROOT / "Docs/operate/Deployment.md"


def example(containing: str, replacements: dict[str, str]) -> str:
    """The page's first code block that contains the text, with the replacements applied."""
    blocks = re.findall(r"^```\w*\n(.*?)^```", PAGE.read_text(), re.DOTALL | re.MULTILINE)
    text = next((block for block in blocks if containing in block), None)
    assert text, f"{PAGE.name} has no example with {containing}."
    for old, new in replacements.items():
        assert old in text, f"The example no longer contains {old}."
        text = text.replace(old, new)
    return text


@contextmanager
def nginx(folder: Path, port: int, upstream: str) -> Iterator[None]:
    subprocess.run(
        [require("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
         "-days", "1", "-subj", f"/CN={PROXY_HOST}", "-keyout", f"{PROXY_HOST}.key", "-out", f"{PROXY_HOST}.crt"],
        cwd=folder, check=True, capture_output=True, timeout=TIMEOUT)
    server = example("proxy_pass", {
        "listen 443": f"listen 127.0.0.1:{port}", "http://127.0.0.1:8137": upstream, "example.org": PROXY_HOST,
        "/etc/ssl/private": str(folder), "/etc/ssl/certs": str(folder)})
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "nginx.conf").write_text(
        f"daemon off; master_process off; pid nginx.pid; events {{}} http {{ access_log off; {paths}\n{server}}}")
    process = subprocess.Popen([require("nginx"), "-p", folder, "-c", "nginx.conf", "-e", "stderr"])
    try:
        eventually(lambda: (folder / "nginx.pid").exists() or process.poll() is not None, "nginx to start")
        assert process.poll() is None, "nginx does not accept the example."
        yield
    finally:
        process.kill()
        process.wait(TIMEOUT)
