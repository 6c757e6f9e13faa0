"""The nginx example of Docs/Instructors.md, with TLS and a path prefix."""

import re
import shlex
import socket
import subprocess
import time
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from abilities import World, ability, expect
from browser import PROXY_HOST

ROOT = Path(__file__).resolve().parent.parent.parent
DOC = ROOT / "Docs/Instructors.md"
NGINX = ROOT / ".build/tools/nginx/usr/sbin/nginx"
LAB = "labs/scale-out/overview"


def replaced(text: str, replacements: dict[str, str]) -> str:
    for old, new in replacements.items():
        expect(old in text, f"The example no longer contains {old}.")
        text = text.replace(old, new)
    return text


def example(language: str) -> str:
    section = DOC.read_text().split("## Behind a proxy")[1]
    return re.search(f"```{language}\n(.*?)```", section, re.DOTALL)[1]


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


@contextmanager
def nginx(folder: Path, port: int, upstream: str):
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "1",
         "-subj", f"/CN={PROXY_HOST}", "-keyout", f"{PROXY_HOST}.key", "-out", f"{PROXY_HOST}.crt"],
        cwd=folder, check=True, capture_output=True)
    server = replaced(example("nginx"), {
        "listen 443": f"listen 127.0.0.1:{port}", "http://127.0.0.1:8137": upstream, "example.org": PROXY_HOST,
        "/etc/ssl/private": str(folder), "/etc/ssl/certs": str(folder)})
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    settings = f"daemon off; master_process off; pid nginx.pid; events {{}} http {{ access_log off; {paths}\n{server}}}"
    (folder / "nginx.conf").write_text(settings)
    process = subprocess.Popen([NGINX, "-p", folder, "-c", "nginx.conf", "-e", "stderr"])
    try:
        while not (folder / "nginx.pid").exists():
            expect(process.poll() is None, "nginx does not accept the example.")
            time.sleep(0.02)
        yield
    finally:
        process.terminate()
        process.wait()


@ability("work behind a proxy with TLS and a path prefix")
def behind_nginx(world: World):
    port = free_port()
    command = shlex.split(replaced(example("sh"), {"example.org": f"{PROXY_HOST}:{port}"}))
    url = command[command.index("--public-url") + 1]
    with world.site("--public-url", url) as site, nginx(world.folder, port, site.address):
        learner, instructor = (world.browser.person(url, ignore_https_errors=True) for _ in range(2))
        outside = []
        for person in (learner, instructor):
            person.page.on("request", lambda request: request.url.startswith(url) or outside.append(request.url))

        instructor.open(site.instructor_link())
        expect(instructor.page.url.startswith(url + "classes/"), "The printed link does not lead to the dashboard.")
        code = instructor.page.locator(".join-code").first.inner_text()

        learner.open(LAB)
        learner.page.get_by_role("link", name="Enter a join code").click()
        learner.field("Join code").fill(code.lower())
        learner.press("Continue")
        learner.field("Name").fill("Learner 07")
        learner.press("Join")
        expect(learner.page.url == url + LAB, f"Joining leads to {learner.page.url}, not to the lab.")
        expect("save your personal link" in learner.text, "Nothing tells the newcomer to save the personal link.")
        learner.faults.clear()  # The lab's page was refused at first.
        learner.type("6 * 7")
        expect("42" in learner.answers[-1], "The input is not answered.")
        learner.type("wait('1m')")
        learner.wait_for_scene()

        learner.open("account")
        link = learner.page.locator("#own-link").inner_text()
        expect(link.startswith(url + "me/"), f"The personal link is {link}.")
        scopes = {(cookie["secure"], cookie["path"]) for cookie in learner.context.cookies()}
        expect(scopes == {(True, urlsplit(url).path)}, f"The cookies have the scopes {scopes}.")
        learner.page.get_by_role("link", name="Sign out").click()
        learner.press("Sign out")
        expect("Learner 07" not in learner.text, "The learner is still signed in.")
        learner.open(link)
        learner.open(LAB)
        expect("42" in learner.answers[0], "The personal link does not lead back to the work.")
        expect(not outside, f"These requests are outside {url}: {outside}")
        expect(not learner.faults + instructor.faults, f"The browser reports {learner.faults + instructor.faults}.")
