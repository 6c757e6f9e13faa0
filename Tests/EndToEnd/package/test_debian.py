"""The Debian package in an empty root with the libraries that it depends on, and `make install`."""

import re

import pytest
from support.paths import ROOT
from support.tools import require

from .root import Root
from .using import LAB, SCRIPTS, output, run, solve_and_verify_a_lab


def test_version_does_not_sort_above_its_release(package):
    version = output("dpkg-deb", "--field", package, "Version").strip()
    output("dpkg", "--compare-versions", version, "le", re.match(r"[0-9.]+", version)[0])


def test_maintainer_has_an_address(package):
    """Debian Policy requires it."""
    assert re.fullmatch(r"[^<>]+ <[^<>@ ]+@[^<>@ ]+>", output("dpkg-deb", "--field", package, "Maintainer").strip())


def test_works_with_only_its_dependencies(installed):
    solve_and_verify_a_lab(installed.run)


def test_man_page(installed):
    manual = run(require("man"), "--warnings", "-l", installed.path / "usr/share/man/man1/shardlab.1.gz")
    assert (manual.returncode, manual.stderr) == (0, "")
    for text in [f"shardlab run {LAB}", "--learner", "~/.local/share/shardlab"]:
        assert text in manual.stdout


def test_bash_completion(installed):
    completions = installed.path / "usr/share/bash-completion/completions/shardlab"
    assert "shardlab" in output("bash", "-c", '. "$0" && complete -p shardlab', completions)


@pytest.mark.slow
def test_purge_removes_everything(package, tmp_path):
    root = Root.with_package(tmp_path / "root", package)
    root.dpkg("--purge", "shardlab")
    assert list(root.path.glob("[ue]*/**/*shardlab*")) == []


@pytest.mark.slow
def test_make_uninstall_removes_everything(program_path, tmp_path):
    prefix = tmp_path / "root/usr/local"
    output(SCRIPTS / "install", program_path, prefix)
    assert LAB in output(prefix / "bin/shardlab", "list", cwd=tmp_path, env={"HOME": str(tmp_path)})
    output("make", "-C", ROOT, "uninstall", f"DESTDIR={tmp_path / 'root'}", "PREFIX=/usr/local")
    assert [path for path in prefix.rglob("*") if path.is_file()] == []
