"""The archive for other Linux systems, in a chroot that has none of its libraries."""

import re
import shutil
from pathlib import Path

from chroot import Chroot
from postgres import Postgres, free_port
from using import SOURCES, expect, fail, output, play, serving, visit


def prove(archive: Path, root: Chroot, database: Postgres):
    """It is unpacked under /opt and started through a link, as Docs/Installing.md says."""
    (root.path / "opt/shardlab").mkdir(parents=True)
    output("tar", "-xf", archive, "-C", root.path / "opt/shardlab", "--strip-components=1")
    (root.path / "usr/local/bin").mkdir(parents=True, exist_ok=True)
    link = root.path / "usr/local/bin/shardlab"
    link.symlink_to("/opt/shardlab/bin/shardlab")
    prove_libraries(root.path / "opt/shardlab")

    play(root.run)
    shutil.copy(SOURCES / "Tests/CommandLineTests/Packs/format-1.labs", root.path / "home")
    root.run("shardlab", "add", "format-1.labs")
    store, port = database.new_database(), free_port()
    server = root.command("shardlab", "serve", "--host=127.0.0.1", f"--port={port}", "--drain=0", SHARDLAB_STORE=store)
    with serving(server, f"http://127.0.0.1:{port}/"):
        visit(f"http://127.0.0.1:{port}/")
    expect(root.run("shardlab", "learners", "list", "--store", store), "bo")
    link.unlink()


def prove_libraries(folder: Path):
    """Everything but glibc is included, and the docs name the version of glibc that is needed."""
    files = [folder / "bin/shardlab", *(folder / "lib/shardlab").iterdir()]
    headers = output("objdump", "--private-headers", *files)
    glibc = {Path(path).name for path in output("dpkg-query", "--listfiles", "libc6").split()}
    included = {file.name for file in files}
    loaded = {Path(path).name for path in output(SOURCES / ".ci/package/loaded-libraries").split()[1::2]}
    if wrong := ({*re.findall(r"NEEDED +(\S+)", headers), *loaded} - included - glibc) | (included & glibc):
        fail(f"the archive lacks or must not include {sorted(wrong)}.")
    minor = max(map(int, re.findall(r"GLIBC_2\.(\d+)", headers)))
    expect((SOURCES / "Docs/Installing.md").read_text(), f"glibc 2.{minor} or later")
