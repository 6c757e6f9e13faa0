"""The Debian package in an empty root with the libraries that it depends on, and `make install`."""

import re
import subprocess
from pathlib import Path

import service
from root import Root
from using import LAB, SOURCES, expect, fail, output, play


def prove_control_file(package: Path):
    """A build before a release sorts below that release, and the maintainer has an address, as Debian Policy requires."""
    version = output("dpkg-deb", "--field", package, "Version").strip()
    release = re.match(r"[0-9.]+", version)[0]
    if subprocess.run(["dpkg", "--compare-versions", version, "le", release]).returncode:
        fail(f"{version} sorts above the release {release}.")
    maintainer = output("dpkg-deb", "--field", package, "Maintainer").strip()
    if not re.fullmatch(r"[^<>]+ <[^<>@ ]+@[^<>@ ]+>", maintainer):
        fail(f"the maintainer \"{maintainer}\" has no address.")


def prove(package: Path, root: Root):
    root.dpkg("--install", package)
    prove_control_file(package)
    play(root.run)
    service.prove_unit(root.path)

    page = root.path / "usr/share/man/man1/shardlab.1.gz"
    manual = subprocess.run(["man", "--warnings", "-l", page], capture_output=True, text=True, check=True)
    expect(manual.stdout, "shardlab run " + LAB, "--learner", "~/.local/share/shardlab")
    if manual.stderr:
        fail(f"the man page has mistakes:\n{manual.stderr}")
    expect((root.path / "usr/share/doc/shardlab/Docs/WritingLabs.md").read_text(), "# Write a lab")
    completions = root.path / "usr/share/bash-completion/completions/shardlab"
    expect(output("bash", "-c", '. "$0" && complete -p shardlab', completions), "shardlab")

    root.dpkg("--purge", "shardlab")
    if left := [path for path in root.path.glob("[ue]*/**/*shardlab*")]:
        fail(f"{left[0]} is left after the package was removed.")


def prove_installation(program: Path, folder: Path):
    """Proves that `make uninstall` removes everything that an installation copies."""
    output(SOURCES / ".ci/package/install", program, folder / "usr/local")
    expect(output(folder / "usr/local/bin/shardlab", "list", cwd=folder), LAB)
    output("make", "-C", SOURCES, "uninstall", f"DESTDIR={folder}", "PREFIX=/usr/local")
    if left := [path for path in folder.rglob("*") if path.is_file()]:
        fail(f"make uninstall leaves {left[0]}.")
