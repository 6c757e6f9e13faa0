"""Work on hosts from before command lines keeps its passes and points.

0.9.0 recorded and verified these submissions of mongodb/sharded-cluster. They have lines such as `mongod --port 27000`
that failed then, a variable named `mongos`, and stops, restarts and resyncs whose rules have changed.
"""

import json
import tarfile

import pytest
from support.paths import RELEASED

FOLDER = RELEASED / "0.9.0/hosts"
STEPS = json.loads((FOLDER / "steps.json").read_text())


@pytest.mark.parametrize("name", STEPS)
def test_inputs_keep_their_meaning(program, name):
    with tarfile.open(FOLDER / "submissions.tar.xz") as archive:
        (program.folder / name).write_bytes(archive.extractfile(name).read())
    [record] = program.json("verify", name)
    assert "reason" not in record["result"]
    assert [[step["passed"], step["points"]] for step in record["result"]["steps"]] == STEPS[name]
