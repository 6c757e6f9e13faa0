"""The pytest fixture of Docs/Clients.md, exactly as it is printed there."""

import os
import re
import sys
from pathlib import Path

from case import HERE, ClientCase


class DocumentationTests(ClientCase):
    def test_the_fixture(self):
        page = (HERE.parents[1] / "Docs/Clients.md").read_text()
        files = dict(re.findall(r"```python\n# (\S+\.py)\n(.*?)```", page, re.S))
        self.assertEqual(list(files), ["conftest.py", "test_orders.py"])
        for name, text in files.items():
            (self.folder / name).write_text(text)
        program = Path(os.environ.get("SHARDLAB") or HERE.parents[1] / ".build/release/shardlab").resolve()
        path = f"{program.parent}:{os.environ['PATH']}"
        self.assertIn("2 passed", self.call(sys.executable, "-m", "pytest", "-q", env=os.environ | {"PATH": path}))
