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


def verified_steps(program, folder, name):
    with tarfile.open(folder / "submissions.tar.xz") as archive:
        (program.folder / name).write_bytes(archive.extractfile(name).read())
    [record] = program.json("verify", name)
    assert "reason" not in record["result"]
    return [[step["passed"], step["points"]] for step in record["result"]["steps"]]


@pytest.mark.parametrize("name", STEPS)
def test_inputs_keep_their_meaning(program, name):
    assert verified_steps(program, FOLDER, name) == STEPS[name]


@pytest.mark.parametrize("folder", sorted(RELEASED.glob("*/typed")), ids=lambda folder: folder.parent.name)
def test_each_released_edition_replays(program, folder):
    points = json.loads((folder / "points.json").read_text())["mongodb/sharded-cluster"]
    assert verified_steps(program, folder, "mongodb-sharded-cluster.submission") == [[True, each] for each in points]
