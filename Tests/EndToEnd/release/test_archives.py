"""The archives of released labs."""

import os
import shutil
import subprocess

import pytest
from support.paths import ROOT

ARCHIVES = "Sources/Labs/CEmbeddedLabs/released"


@pytest.mark.quick
def test_archive_does_not_depend_on_times_modes_or_hidden_files(tmp_path):
    for folder in (ARCHIVES, ".ci", "labs"):
        (tmp_path / folder).mkdir(parents=True)
    released = ROOT / ARCHIVES / "0.7.0.tar.gz"
    subprocess.run(["tar", "-xf", released], cwd=tmp_path / "labs", check=True)
    lab = tmp_path / "labs/scale-out/overview.md"
    os.utime(lab)
    lab.chmod(0o600)
    lab.with_name(".overview.md.swp").touch()
    script = shutil.copy(ROOT / ".ci/archive-labs", tmp_path / ".ci")
    subprocess.run([script, "labs", "again"], cwd=tmp_path, check=True)
    assert (tmp_path / ARCHIVES / "again.tar.gz").read_bytes() == released.read_bytes()
