"""Steps without tasks, as a converted tutorial has them."""

import pytest
from support.terminal import Terminal

from .samples import serve, write_lab

LAB = """---
title: The shop
variables:
  item: { pick: [tea] }
---

## Build {.reading}

```shell
db.items.insertOne({ _id: 1 })
%s
db.items.insertOne({ _id: 3 })
```

## Count

````pin "The item"
```yaml
pinned: ${item} ${HOME}
```
````

````quiz
ask: |
  What is sold?

  ```yaml
  asked: ${item}
  ```
text: tea
````
"""
INSERT = "db.items.insertOne({ _id: %d })"


@pytest.mark.slow
def test_the_main_button_runs_the_remaining_commands_up_to_an_error(program, browser):
    write_lab(program.folder, LAB % (INSERT % 1))
    with serve(program) as site:
        person = browser.person(site.address, cards=True)
        person.join("Ada")
        person.open("/labs/shop/first")
        person.press("Run 3 commands")
        assert "duplicate key" in person.text
        person.press("Run 1 command")
        assert person.page.locator("#main-button").inner_text() == "Next"


@pytest.mark.parametrize(("answer", "count"), [("", 3), ("n", 0)])
def test_a_terminal_offers_to_run_them(program, answer, count):
    write_lab(program.folder, LAB % (INSERT % 2))
    with Terminal.running(program, "run", "shop/first", "--learner", "Ada") as terminal:
        terminal.read_until(":1")
        terminal.type(":next\r")
        terminal.read_until("[Y/n]")
        terminal.type(f"{answer}\r")
        terminal.read_until("Count")
        terminal.type("'found ' + db.items.countDocuments()\r")
        terminal.read_until(f"found {count}")


def test_a_script_is_not_asked_and_code_blocks_have_their_values(program):
    write_lab(program.folder, LAB % (INSERT % 2))
    text = program.run("run", "shop/first", "--script", "-", input=":next").stdout
    assert "pinned: tea ${HOME}" in text
    assert "asked: tea" in text


@pytest.mark.slow
@pytest.mark.parametrize("width", [1366, 390])
def test_a_plain_replica_set_is_drawn_without_routers(program, browser, screenshot, width):
    lab = write_lab(program.folder, """---
title: A set
sandbox: { compose: compose.yaml }
scene: shards
---

## Start {.reading}

```shell
docker compose up -d
wait("15s")
db = connect("db-1:27017/admin")
rs.initiate({ _id: "rs0", members: [1, 2, 3].map(n => ({ _id: n, host: `db-${n}:27017` })) })
wait("15s")
```

## Look {.reading}

The set has a primary.
""")
    services = "".join(f"  db-{n}: {{ image: mongo, command: mongod --replSet rs0 --bind_ip_all }}\n" for n in (1, 2, 3))
    lab.with_name("compose.yaml").write_text(f"services:\n{services}")
    with serve(program) as site:
        person = browser.person(site.address, width=width, height=768, cards=True)
        person.join("Ada")
        person.open("/labs/shop/first")
        screenshot(person, f"reading-step-{width}")
        person.press("Run 5 commands")
        person.press("Next")
        screenshot(person, f"replica-set-{width}")
        drawn = person.page.locator("#scene").text_content()
        assert "rs0" in drawn
        assert not any(word in drawn for word in ("Routers", "Config", "not a shard"))
