"""The commands of Docs/learn/Cluster.md build a cluster that survives the loss of its primary."""

import re

from support.paths import ROOT

EMPTY_HOSTS = """---
title: Empty hosts
sandbox: { hosts: [db-1, db-2, db-3], settle: 15s }
---

## Build {.reading}

Nothing runs yet.
"""


def test_commands_build_a_cluster(program):
    (program.folder / "hosts.md").write_text(EMPTY_HOSTS)
    blocks = re.findall(
        r"(?ms)^```bash\n(.*?)^```", (ROOT / "Docs/learn/Cluster.md").read_text().partition("## From a Compose file")[0]
    )
    output = program.output(
        "run", "hosts.md", "--script", "-", input="".join(blocks) + ":next\n"
    )
    assert re.search(
        r"(?s)shardAdded: 'rs0'.*db-[23]:27018 became primary.*acknowledged: true.*finished restoring copy.orders .1 document",
        output,
    ), output
