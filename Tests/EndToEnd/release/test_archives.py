"""The archives of released labs."""

import os
import shutil
import subprocess
import tarfile

from support.paths import ROOT

ARCHIVES = "Sources/Labs/CEmbeddedLabs/released"


def test_archive_does_not_depend_on_times_modes_or_hidden_files(tmp_path):
    for folder in (ARCHIVES, ".ci", "labs/topic"):
        (tmp_path / folder).mkdir(parents=True)
    script = shutil.copy(ROOT / ".ci/archive-labs", tmp_path / ".ci")
    names = ["topic/B.svg", "topic/a.md", "topic/c.md"]
    for name in names:
        (tmp_path / "labs" / name).write_text(name)

    def archive(version):
        subprocess.run([script, "labs", version], cwd=tmp_path, check=True)
        return tmp_path / ARCHIVES / f"{version}.tar.gz"

    first = archive("first")
    with tarfile.open(first) as entries:
        assert [(entry.name, entries.extractfile(entry).read()) for entry in entries] == [
            (name, name.encode()) for name in names]
    lab = tmp_path / "labs/topic/a.md"
    os.utime(lab, (1000, 1000))
    lab.chmod(0o700)
    lab.with_name(".a.md.swp").touch()
    assert archive("second").read_bytes() == first.read_bytes()
