"""The pytest fixture of Docs/connect/Drivers.md, exactly as it is printed there."""

import os
import re
import sys

from support.paths import ROOT


def test_the_fixture(program_path, tmp_path, call):
    page = (ROOT / "Docs/connect/Drivers.md").read_text()
    files = dict(re.findall(r"```python\n# (\S+\.py)\n(.*?)```", page, re.S))
    assert list(files) == ["conftest.py", "test_orders.py"]
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    (tmp_path / "shardlab").symlink_to(program_path)
    assert "2 passed" in call(sys.executable, "-m", "pytest", "-q", PATH=f"{tmp_path}:{os.environ['PATH']}")
