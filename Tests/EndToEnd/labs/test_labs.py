"""CI tests every lab once. `make test-all` also tests each strictly, and with many seeds."""

import re
import shutil

import pytest
from support.paths import LAB_IDS, ROOT
from support.program import Program
from support.slow import slow_except

# `shardlab test` only warns of this.
UNACCEPTED_RISK = re.compile(r'^.*: risk ".*', re.MULTILINE)
TIMEOUT_FOR_MANY_SEEDS = 25 * 60
# `make test` runs these labs.
QUICK = ["mongodb/documents", "scale-up/overview", "elastic/transactions"]
# Each case of these labs takes as long as another lab, so the gate tests only this one.
INCIDENTS = {
    "on-call/checkout": "retry-storm", "on-call/full-disk": "jumbo-chunks", "on-call/slow-queries": "new-filter",
    "on-call/slow-writes": "rising-keys"}
# Their wrong answers would take most of this suite's time, so the gate runs only their solutions.
EXPENSIVE = """
    elastic/consensus elastic/manager elastic/resource-scaling mongodb/auto-scaling mongodb/connection-pools
    mongodb/queries mongodb/regional-reads mongodb/removing-a-shard mongodb/safe-writes mongodb/shard-keys
    mongodb/unique-values on-call/full-disk on-call/slow-writes operations/maintenance operations/migration
    patterns/architecture patterns/cap patterns/load-balancing patterns/partitioning platform/alerts
    platform/stress-test scale-up/execute""".split()


@pytest.fixture(scope="module")
def checkout(program_path, tmp_path_factory):
    """The program reads the folder `labs`, so a changed lab needs no build."""
    folder = tmp_path_factory.mktemp("checkout")
    shutil.copytree(ROOT / "labs", folder / "labs")
    return Program(program_path, folder)


def unaccepted_risks(program, lab, *options):
    """Fails unless the lab passes."""
    result = program.run("test", lab, *options, timeout=None)
    assert result.returncode == 0, result.stdout + result.stderr
    return UNACCEPTED_RISK.findall(result.stdout + result.stderr)


@pytest.mark.parametrize("lab", [pytest.param(lab, marks=pytest.mark.quick if lab in QUICK else ()) for lab in LAB_IDS])
def test_lab(checkout, sample, lab):
    one_case = ["--case", INCIDENTS[lab]] if lab in INCIDENTS else []
    solutions = ["--solutions"] if lab in EXPENSIVE else []
    assert unaccepted_risks(checkout, lab, *sample(one_case + solutions, [])) == []


@pytest.mark.parametrize("lab", slow_except(LAB_IDS, ["mongodb/documents"]))
def test_strictly(checkout, lab):
    assert unaccepted_risks(checkout, lab, "--strict") == []


@pytest.mark.timeout(TIMEOUT_FOR_MANY_SEEDS)
@pytest.mark.parametrize("lab", slow_except(LAB_IDS, ["elastic/transactions"]))
def test_with_several_seeds(checkout, sample, lab):
    checkout.output("test", lab, "--seeds", sample(2, 20), timeout=None)


@pytest.mark.timeout(TIMEOUT_FOR_MANY_SEEDS)
@pytest.mark.parametrize("lab", slow_except(LAB_IDS, ["scale-out/overview"]))
def test_solutions_with_further_seeds(checkout, sample, pytestconfig, lab):
    first = 1000 * pytestconfig.getoption("seed") + 1
    checkout.output("test", lab, "--solutions", "--from", first, "--seeds", sample(1, 20), timeout=None)


@pytest.mark.parametrize(("keys", "is_found"), [("", True), ("accepts: { weak-write-concern: It is a test. }", False)])
def test_a_risk_in_a_solution_is_found(program, keys, is_found):
    (program.folder / "lab.md").write_text(f"""---
title: Weak writes
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: {{ shards: 1 }}
---

## Weaken them

```step
minutes: 5
{keys}
```

```check "Writes wait for one member"
risks().length == 1   // Change the default write concern.
```

```shell solution
db.adminCommand({{ setDefaultRWConcern: 1, defaultWriteConcern: {{ w: 1 }} }})
```
""")
    assert bool(unaccepted_risks(program, "lab.md")) == is_found
