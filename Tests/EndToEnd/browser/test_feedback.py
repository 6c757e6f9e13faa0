"""What a step says about answers, tasks and expected output."""

import pytest
from support.accessibility import findings

from .sites import site_with

LAB = """\
---
title: Sizes
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 1 }
---

## Store a file

```step
minutes: 5
```

```shell
db.files.insertOne({ _id: {{"a" | its name}}, mb: 22 })
```

```output
{ acknowledged: true, ... }
```

```quiz points=4
ask: How many MB does the file have?
answer: 22
```

```check points=2 "Few files"
db.files.countDocuments() == 1   // No file is stored yet. Run the line above.
```

```quantity
value: db.files.countDocuments()
label: files
atMost: 1
```
"""

learner_site = site_with(first=LAB)


@pytest.fixture
def person(learner):
    person = learner()
    person.open("/labs/shop/first")
    return person


@pytest.mark.slow
def test_unreadable_answer(person):
    """The message appears at the field, and the corrected answer earns all points."""
    person.field("Blank 1").fill('"a')
    person.press("Run line 1")
    assert "Cannot parse" in person.page.locator("#line-1 .refusal").inner_text()
    person.field("Your answer").fill("22 GB")
    person.press("Answer")
    assert (
        "No points were deducted"
        in person.page.locator("#question-1 .refusal").inner_text()
    )
    assert person.field("Your answer").input_value() == "22 GB"
    assert not findings(person)
    person.field("Your answer").fill("22 MB")
    person.press("Answer")
    person.field("Blank 1").fill('"a"')
    person.press("Run line 1")
    person.press("Check")
    assert "Passed, 6 of 6 points" in person.text


def test_output_and_failed_condition(person):
    """A task whose figure meets its limit names what else is missing."""
    assert "{ acknowledged: true, ... }" in person.text
    task = person.page.locator("#task-check-1")
    assert (
        task.locator(".quantity").inner_text().strip()
        == "0 files (goal: at most 1). No file is stored yet."
    )
    person.press("Check")
    assert task.inner_text().count("No file is stored yet.") == 1
