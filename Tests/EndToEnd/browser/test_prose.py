"""A lab's Markdown on the page."""

import pytest
from support.accessibility import findings
from support.browser import LEARNER

from .samples import serve

LAB = """\
---
title: Draining
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 1 }
---

## Look around

```step
minutes: 5
```

> [!WARNING]
> Read [the background](enhancements.md#opsbackground) first.[^1]

- [x] Start the cluster
- [ ] Add a shard

<details><summary>Folded</summary>

Press <kbd>Enter</kbd>.

</details>

<details open><summary>Unfolded</summary>

The new shard is `shard-09`.

</details>

```javascript
sh.status()
```

[^1]: It is short.
"""
ENHANCEMENTS = "---\ntitle: Operations\n---\n\n## ops.background\n\nRanges move one at a time.\n"


@pytest.mark.slow
def test_prose(browser, program, tmp_path):
    """A learner can unfold parts of a text, follow its links and copy its code."""
    topic = tmp_path / "labs/ops"
    topic.mkdir(parents=True)
    (topic / "drain.md").write_text(LAB)
    (topic / "enhancements.md").write_text(ENHANCEMENTS)
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, permissions=["clipboard-read", "clipboard-write"])
        person.open("/labs/ops/drain")
        page = person.page
        page.get_by_text("Folded", exact=True).click()
        page.get_by_text("Unfolded").click()
        page.get_by_role("link", name="the background").click()
        # The shard's name gets a colour, so the text changes.
        person.type('sh.addShard("shard-09")')
        assert page.locator("#text b.name").count() == 1, "The input has not changed the text."
        assert "Press Enter" in person.text, "An input folds what the learner has unfolded."
        assert "The new shard" not in person.text, "An input unfolds what the learner has folded."
        assert "Ranges move" in person.text, "The link does not open the enhancement."
        person.button("Copy").click()
        person.button("Copied").wait_for()
        assert page.evaluate("navigator.clipboard.readText()") == "sh.status()", "The code is not copied."
        found = findings(person)
        assert not found, "\n".join(found)

        plain = browser.person(site.address, java_script_enabled=False)
        plain.open("/labs/ops/drain")
        assert plain.button("Copy").count() == 0, "There is a copy button that cannot work without scripts."
