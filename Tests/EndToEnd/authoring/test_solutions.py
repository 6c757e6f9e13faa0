"""`shardlab test --solutions` finds the seeds with which a right answer fails."""

import json

LAB = """\
---
title: Sizes
variables:
  size: { pick: [small, medium, large] }
---

## Save the size

```check "It is saved"
db.sizes.countDocuments() == 1 && size != "large"
```

```shell solution "by insert"
db.sizes.insertOne({ size })
```

```shell solution "by upsert"
db.sizes.updateOne({}, { $set: { size } }, { upsert: true })
```

```shell wrong "is in fact right" fails="It is saved"
db.sizes.insertOne({})
```
"""


def results(program, *options):
    (program.folder / "sizes.md").write_text(LAB)
    result = program.run("test", "sizes.md", "--solutions", "--json", *options)
    [report] = json.loads(result.stdout)
    return result.returncode, report["results"]


def test_plays_every_solution_and_nothing_else(program):
    status, found = results(program, "--seeds", 20, "--keep-going")
    assert status == 1
    assert {each["kind"] for each in found} == {"begins", "solution"}
    solutions = [each for each in found if each["kind"] == "solution"]
    assert [each["subject"] for each in solutions] == ["by insert", "by upsert"] * 20
    failing = {each["learner"] for each in solutions if "failure" in each}
    assert 0 < len(failing) < 20
    for number in range(1, 6):
        assert results(program, "--from", number)[0] == (f"learner-{number}" in failing)


def test_refuses_options_that_need_other_tests(program):
    result = program.run("test", "--solutions", "--strict")
    assert result.returncode == 2
    assert "--solutions cannot be used with" in result.stderr
