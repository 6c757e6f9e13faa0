"""The archive for other Linux systems, in a chroot that has none of its libraries."""

import re
import shutil
from pathlib import Path

import pytest
from support.paths import ROOT
from support.program import free_port

from .chroot import Chroot, require_mount_namespaces
from .root import Root
from .using import PACK, SCRIPTS, output, serving, solve_and_verify_a_lab, use_server

SYSTEM_PACKAGES = ["libc6", "libgcc-s1", "libstdc++6"]

# The wheel's tests also run the program with included libraries.
pytestmark = pytest.mark.slow


def unpack(archive, folder):
    folder.mkdir(parents=True)
    output("tar", "-xf", archive, "-C", folder, "--strip-components=1")
    return folder


def test_includes_every_library_except_glibc_and_the_cpp_runtime(archive, tmp_path):
    folder = unpack(archive, tmp_path / "shardlab")
    files = [folder / "bin/shardlab", *(folder / "lib/shardlab").iterdir()]
    headers = output("objdump", "--private-headers", *files)
    system = {Path(path).name for path in output("dpkg-query", "--listfiles", *SYSTEM_PACKAGES).split()}
    included = {file.name for file in files}
    loaded = {Path(path).name for path in output(SCRIPTS / "loaded-libraries").split()[1::2]}
    assert {*re.findall(r"NEEDED +(\S+)", headers), *loaded} - system <= included
    assert not included & system
    minor = max(map(int, re.findall(r"GLIBC_2\.(\d+)", headers)))
    assert f"glibc 2.{minor} or later" in (ROOT / "Docs/operate/Installing.md").read_text()


def test_works_with_only_glibc_and_the_cpp_runtime(archive, postgres, tmp_path):
    require_mount_namespaces()
    root = Root(tmp_path / "root", ",".join(SYSTEM_PACKAGES))
    install_and_use(archive, Chroot(root.path), postgres.new_database())


@pytest.mark.timeout(1200)
def test_works_in_a_minimal_debian(archive, postgres, copy_minimal_debian):
    install_and_use(archive, copy_minimal_debian(), postgres.new_database())


def install_and_use(archive, root, store):
    """It is unpacked under /opt and started through a link, as the docs say."""
    unpack(archive, root.path / "opt/shardlab")
    (root.path / "usr/local/bin").mkdir(parents=True, exist_ok=True)
    (root.path / "usr/local/bin/shardlab").symlink_to("/opt/shardlab/bin/shardlab")

    solve_and_verify_a_lab(root.run)
    shutil.copy(PACK, root.path / "home")
    root.run("shardlab", "add", PACK.name)
    port = free_port()
    options = ["--host=127.0.0.1", f"--port={port}", "--drain=0"]
    with serving(root.command("shardlab", "serve", *options, SHARDLAB_STORE=store), port) as server:
        use_server(server, port)
    assert "bo" in root.run("shardlab", "learners", "list", "--store", store)
