"""A pack that an instructor uploads, with the processes that check it and grade its labs."""

import json
import subprocess
import zipfile

from abilities import World, ability, expect
from accessibility import findings
from serving import LIMIT_SECONDS

LAB = """---
title: One item
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 1 }
database: shop
---

## Add it

```step
minutes: 5
points: 4
```

```check points=4 "An item"
db.items.countDocuments() == COUNT   // There is no item.
```

```shell solution
db.items.insertOne({ _id: 1 })
```
"""


@ability("work on a lab that the instructor has uploaded")
def uploaded_lab(world: World):
    with world.site("--host", "127.0.0.1") as site:
        instructor = world.person(site)
        instructor.open(site.instructor_link())
        page = instructor.page
        instructor.open("/classes/1/labs")
        for count, result in (("2", "Not accepted"), ("1", "Available")):
            with zipfile.ZipFile(world.folder / "mine.zip", "w") as pack:
                pack.writestr("labs/mine/item.md", LAB.replace("COUNT", count))
            page.get_by_label("Pack or zip file").set_input_files(world.folder / "mine.zip")
            instructor.press("Upload")
            page.get_by_text(result, exact=True).wait_for()
            found = findings(instructor)
            expect(not found, f"{result}: " + "\n".join(found))

        learner = world.person(site, "Learner 07")
        learner.open("/labs/mine/item")
        learner.type("db.items.insertOne({ _id: 1 })")
        learner.press("Check")
        instructor.press("Remove")
        instructor.press("Remove")
        expect("Pack removed" in instructor.status, "The pack is not removed.")

    verified = subprocess.run(
        [world.program, "verify", "data", "--json"], cwd=world.folder, stdout=subprocess.PIPE, check=True,
        timeout=LIMIT_SECONDS)
    points = [file["result"]["points"] for file in json.loads(verified.stdout)]
    expect(points == [4], f"After the pack is removed, verify gives these points: {points}.")
