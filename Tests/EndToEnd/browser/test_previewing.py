"""A lab that is being written."""

from abilities import World, ability, expect
from accessibility import examine
from serving import Server

LAB = """---
title: The shop
difficulty: beginner
minutes: 5
modes: [lab, demo]
sandbox: { shards: 2 }
---

A shop.

## Fill it

```step
minutes: 5
points: 4
```

Insert one item.

```shell
db.items.insertOne({ _id: {{"tea" | what is sold}} })
```

```check "An item"
db.items.countDocuments() == 1   // There must be exactly one item.
```

```hint
Insert it.
```

```shell wrong "two items" fails="An item"
db.items.insertMany([{ _id: 1 }, { _id: 2 }])
```
"""


def write(world: World, text: str):
    file = world.folder / "labs/shop/first.md"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    return file


@ability("write a lab and see its page follow the file")
def following(world: World):
    with Server(world.program, world.folder, "preview", write(world, LAB)) as preview:
        person = world.person(preview)
        person.open("/")
        frame = person.page.frame_locator("#frame")
        frame.get_by_text("Insert one item.").wait_for()
        write(world, LAB.replace("Insert one item.", "Stock the shelf."))
        frame.get_by_text("Stock the shelf.").wait_for()

        write(world, LAB.replace("points: 4", "points: many"))
        person.page.get_by_text("Showing the last working version").wait_for()
        expect(frame.get_by_text("Stock the shelf.").is_visible(), "A mistake in the file takes the page away.")
        write(world, LAB)
        person.page.get_by_role("link", name="tests passed").wait_for()

        person.press("Wrong: two items")
        frame.get_by_role("list", name="Tasks").get_by_text("There must be exactly one item.").wait_for()
        examine(person, "The preview")


@ability("fill a blank, learn at once that it can't be read, and have it filled in")
def blanks(world: World):
    write(world, LAB)
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open("/labs/shop/first")
        person.page.get_by_role("link", name="Edit line 1").click()
        person.page.keyboard.type("7")
        expect(person.field("Command").input_value() == "db.items.insertOne({ _id: 7 })", "Edit does not select the blank.")
        person.field("Blank 1").fill("milk")
        person.press("Run line 1")
        expect('Write a string as "milk"' in person.status, f"Nothing says how to write a text: {person.status}")
        person.press("Show blank 1 (2 points)")
        expect(person.field("Blank 1").input_value() == '"tea"', "The revealed blank is not filled in.")
        person.press("Run line 1")
        expect("1 of 1 done" in person.status, f"The line does not run with its blank: {person.status}")


@ability("get a lab as it was last saved, without a restart of the server")
def edited(world: World):
    write(world, LAB)
    with world.site() as site:
        person = world.person(site, "Ada")
        person.open("/labs/shop/first")
        write(world, LAB.replace("Insert one item.", "Stock the shelf."))
        person.open("/labs/shop/first?mode=demo")
        expect("Stock the shelf." in person.text, "A new attempt begins with the old text.")
