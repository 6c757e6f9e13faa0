"""The Dockerfile and the compose file, as far as they can be tested without a Docker engine."""

import contextlib
import json
import os
import re
import shutil
from pathlib import Path

from chroot import Chroot
from postgres import PASSWORD, Postgres, free_port
from using import SOURCES, expect, fail, output, serving, visit

FOLDER = SOURCES / ".ci/package"


def services(**variables: str) -> dict:
    """As Docker Compose reads them."""
    environment = os.environ | {"SHARDLAB_DATABASE_PASSWORD": PASSWORD} | variables
    text = output("docker-compose", "--file", FOLDER / "compose.yaml", "config", "--format=json", env=environment)
    return json.loads(text)["services"]


def prove_compose_file():
    """Only the proxy can be reached, and by default only from the same machine."""
    found = services()
    published = [(name, port["host_ip"]) for name, service in found.items() for port in service.get("ports", [])]
    if published != [("proxy", "127.0.0.1")]:
        fail(f"the compose file publishes {published}.")
    build = found["server1"]["build"]
    for path in [Path(build["context"], build["dockerfile"]), Path(found["proxy"]["volumes"][0]["source"])]:
        if not path.is_file():
            fail(f"the compose file refers to {path}, which does not exist.")


def build_image(root: Chroot, package: Path) -> dict[str, str]:
    """Follows the Dockerfile in a minimal Debian. Returns its instructions by name."""
    text = (FOLDER / "Dockerfile").read_text().replace("\\\n", "")
    instructions = re.findall(r"^([A-Z]+) (.*)", text, re.M)
    for name, value in instructions:
        if name == "COPY":
            pattern, target = value.split()
            if not package.match(pattern):
                fail(f"the Dockerfile does not copy {package.name}.")
            (root.path / target.lstrip("/")).mkdir()
            shutil.copy(package, root.path / target.lstrip("/"))
        elif name == "RUN":
            root.run("sh", "-c", value)
        elif name == "ENV":
            root.environment |= dict(word.split("=") for word in value.split())
        elif name == "USER":
            root.user = value
        elif name == "WORKDIR":
            root.folder = value
    return dict(instructions)


def prove_services(image: Chroot, instructions: dict[str, str], database: Postgres):
    """Runs the services with their commands and variables, but with addresses on loopback."""
    ports = {name: free_port() for name in ["server1", "server2", "proxy"]}
    url = f"http://127.0.0.1:{ports['proxy']}/"
    found = services(SHARDLAB_PUBLIC_URL=url)
    database.query(database.url(), f"CREATE DATABASE {found['database']['environment']['POSTGRES_USER']}")

    def local(text: str, port: int = 0) -> str:
        for name, number in (ports | {"database": database.port}).items():
            text = re.sub(rf"\b{name}:\d+", f"127.0.0.1:{number}", text)
        return re.sub(r"(?<=[:=])8137\b", str(port), text).replace("0.0.0.0", "127.0.0.1")

    def variables(name: str) -> dict[str, str]:
        return {key: local(value) for key, value in found[name]["environment"].items() if value is not None}

    with contextlib.ExitStack() as running:
        for name in ["server1", "server2"]:
            words = json.loads(instructions["ENTRYPOINT"]) + [local(word, ports[name]) for word in found[name]["command"]]
            running.enter_context(serving(image.command(*words, **variables(name)), f"http://127.0.0.1:{ports[name]}/"))
            check = json.loads(instructions["HEALTHCHECK"].partition("CMD")[2])
            image.run(*(local(word, ports[name]) for word in check))
        proxy = [SOURCES / ".build/tools/haproxy/usr/sbin/haproxy", "-f", found["proxy"]["volumes"][0]["source"]]
        environment = variables("proxy") | {"SHARDLAB_LISTEN": f"127.0.0.1:{ports['proxy']}"}
        running.enter_context(serving(proxy, url, env=environment))
        visit(url)
    expect(output(*image.command("shardlab", "learners", "link", "--instructor", **variables("server1"))), url + "me/")
