"""`shardlab export --playable` for an author's own labs."""

import gzip
import os
import re
from pathlib import Path

import pytest
from playwright.sync_api import expect
from support.program import Program
from support.static import serve_files

from .pointer import centre
from .recorded import PHONE, RecordingVisitor
from .samples import png, serve, write_lab

MARKUP = "<img src=x onerror=alert(1)> </script>"
LAB = f"""---
title: 'Shop {MARKUP}'
shardlab: 0.12.0
scene: scalers
sandbox: {{ shards: 0 }}
---

## Plan the hour

```shell setup
for (const name of ["n1", "n2"]) {{ nodes.add(name) }}
rebalancer.configure({{ partitions: 16 }})
scaler.create("store", {{ target: "nodes", policy: "MANUAL", count: 2 }})
```

![The plan](images/plan.png)

```controls
instant: true
start: step
settings:
  - {{ name: size, label: Size, slider: {{ min: 1, max: 6 }}, default: 3, solution: 4, handle: level }}
  - {{ name: a, label: Alpha, slider: {{ min: 0, max: 99.5, step: 0.5 }}, solution: 3.5 }}
  - {{ name: b, label: Beta, slider: {{ min: 1, max: 200 }}, solution: 7 }}
  - {{ name: c, label: Gamma, slider: {{ min: 1, max: 200 }}, solution: 8 }}
run: |
  scaler.scale("store", ${{size}})
  print(${{a}}, ${{b}}, ${{c}}, "{MARKUP}")
  wait("2m")
```

```check "Four nodes run"
nodes.list().length == 4
```

```shell solution
scaler.scale("store", 4)
wait("2m")
```

## Name `{MARKUP}`

```quiz
ask: How many nodes run?
text: "4"
```
"""
RECORD = ("export", "shop/first", "--playable", "-o")


def write(folder, text=LAB):
    images = write_lab(folder, text).with_name("images")
    images.mkdir(exist_ok=True)
    (images / "plan.png").write_bytes(png(40, 20))


def contents(folder):
    return {str(file.relative_to(folder)): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.fixture(scope="module")
def author(program_path, tmp_path_factory):
    program = Program(program_path, tmp_path_factory.mktemp("author"))
    write(program.folder)
    return program


@pytest.fixture(scope="module")
def report(author):
    return author.output(*RECORD, "site")


@pytest.fixture(scope="module")
def address(author, report):
    with serve_files(author.folder) as address:
        yield address


@pytest.mark.slow
def test_reports_what_it_left_out(report):
    assert "Recorded 2 steps in site: " in report
    assert "contains the solutions" in report
    assert re.search(r"shop/first:1: the control a has \d of its 200 values", report)
    assert "shop/first:1: the control c is fixed at its solution" in report
    assert "shop/first:2: card 1, an answer" in report


@pytest.mark.slow
def test_millions_of_settings_stay_within_the_limit(author, report):
    texts = [gzip.decompress(file.read_bytes()).decode() for file in author.folder.glob("site/recording/data/*")]
    tries = [request for text in texts for request in re.findall(r'"try[ \d]+":', text)]
    assert 6 < len(tries) <= 48


@pytest.mark.slow
def test_records_controls_whose_settings_overflow_an_integer(program):
    choices = ",".join(f"{{value: {value}}}" for value in range(1500))
    settings = "".join(f"  - {{ name: {name}, label: L, choice: [{choices}], solution: 1 }}\n" for name in "abcdef")
    run = "run: |\n  db.items.insertOne({ sum: ${a} + ${b} + ${c} + ${d} + ${e} + ${f} })"
    write_lab(program.folder, f"""---\ntitle: Many choices\n---\n\n## Choose\n
```controls\nsettings:\n{settings}{run}\n```\n
```check "The sum is 6"\ndb.items.countDocuments({{ sum: 6 }}) == 1\n```\n
```shell solution\ndb.items.insertOne({{ sum: 6 }})\n```\n""")
    program.output(*RECORD, "site")
    assert (program.folder / "site/index.html").exists()


@pytest.mark.slow
def test_another_folder_gives_the_same_bytes(author, report, program):
    write(program.folder)
    program.output(*RECORD, "other", env={"USER": "somebody"})
    files = contents(program.folder / "other")
    assert files == contents(author.folder / "site")
    texts = [gzip.decompress(data) if name.endswith(".gz") else data for name, data in files.items()]
    assert not any(str(program.folder.parent).encode() in text for text in texts)


@pytest.mark.slow
@pytest.mark.parametrize(("arguments", "message"), [
    (["shop/first", "--playable"], "the solution of step 1 does not pass"),
    (["shop/first", "--playable", "--learner", "Ada"], "cannot use --learner"),
    (["shop/first:3", "--playable"], "no step 3"),
    (["shop/first:2-1", "--playable"], "not a valid list of steps"),
    (["shop/first:", "--playable"], "not a valid list of steps"),
    (["scale-out:1", "--playable"], "is a course"),
    (["shop/first", "--playable", "--install-url", "javascript:alert(1)"], "must start with https://"),
    (["shop/first", "shop/first"], "only be exported with --playable"),
])
def test_a_refusal_leaves_the_earlier_recording(author, report, program, arguments, message):
    write(program.folder, LAB.replace("length == 4", "length == 40"))
    before = contents(author.folder / "site")
    result = program.run("export", *arguments, "-o", author.folder / "site")
    assert result.returncode != 0
    assert message in result.stderr
    assert contents(author.folder / "site") == before


def test_replaces_only_its_own_files(program):
    write(program.folder)
    assert "is not empty" in program.run(*RECORD, "labs").stderr
    program.output("export", "shop/first:2", "--playable", "--seed", 2)
    (program.folder / "site/CNAME").write_text("labs.example.org")
    (program.folder / "site/recording/data/outdated.gz").touch()
    program.output("export", "shop/first:2", "--playable")
    assert sorted(file.name for file in (program.folder / "site").iterdir()) == ["CNAME", "index.html", "recording"]
    assert not (program.folder / "site/recording/data/outdated.gz").exists()


@pytest.mark.slow
@pytest.mark.parametrize("arguments", [["shop/first:2", "--playable"], ["shop/first"]])
def test_a_first_export_keeps_the_files_of_a_new_repository(program, arguments):
    write(program.folder)
    files = {"CNAME": b"labs.example.org", "README.md": b"# Labs"}
    site = program.folder / "site"
    site.mkdir()
    for name, content in files.items():
        (site / name).write_bytes(content)
    program.output("export", *arguments)
    assert (site / "index.html").exists()
    assert files.items() <= contents(site).items()


@pytest.mark.slow
@pytest.mark.parametrize("arguments", [["shop/first:2", "--playable"], ["shop/first"]])
def test_an_interrupted_export_leaves_nothing_to_publish(program, arguments):
    write(program.folder)
    site = program.folder / "site"
    # No process can have this id.
    (site / ".shardlab-export-99999999/recording").mkdir(parents=True)
    with program.start("export", *arguments, "-o", site) as export:
        while export.poll() is None and not (site / f".shardlab-export-{export.pid}").exists():
            pass
        export.terminate()
    assert list(site.glob(".*")) == []
    assert (site / "index.html").exists()


@pytest.mark.slow
def test_a_try_looks_as_on_a_server(browser, author, address):
    recorded = RecordingVisitor(browser, address, **PHONE)
    recorded.open("/site/")
    expect(recorded.page.locator("#controls")).to_contain_text("Gamma: 8")
    assert recorded.page.get_by_alt_text("The plan").evaluate("image => image.decode().then(() => image.naturalWidth)")
    with serve(author) as server:
        live = RecordingVisitor(browser, server.address, **PHONE)
        live.page.request.post("/name", form={"name": "Visitor"})
        live.open("/labs/shop/first?mode=demo&seed=1")
        for visitor in (recorded, live):
            visitor.try_settings(size=5, a=3.5, b=7, c=8)
        assert recorded.state == live.state
    expect(recorded.page.locator(".try-commands")).to_contain_text(MARKUP)


@pytest.mark.slow
def test_a_handle_and_a_coarse_slider_run_tries(browser, address):
    visitor = RecordingVisitor(browser, address)
    visitor.open("/site/")
    # Handles are hidden until their script has loaded.
    visitor.page.locator("#s-handle-size").wait_for()
    knob = centre(visitor.person, "#s-handle-size .outline")
    visitor.page.mouse.move(**knob)
    visitor.page.mouse.down()
    visitor.page.mouse.move(knob["x"], 0, steps=3)
    visitor.page.mouse.up()
    expect(visitor.page.locator(".try-commands")).to_contain_text('scaler.scale("store", 6)')
    slider = visitor.page.get_by_role("slider", name="Alpha")
    slider.press("End")
    expect(visitor.page.locator(".try-commands")).to_contain_text(f"print({slider.input_value()}, 7, 8")
    visitor.settle()
    expect(visitor.page.locator("#tries tbody tr")).to_have_count(2)


@pytest.mark.slow
def test_a_steps_link_works_in_another_sites_frame(browser, author, address):
    (author.folder / "blog.html").write_text(
        f'<link rel="icon" href="data:,"><iframe src="{address}/site/#shop/first:2" width="1200" height="700"></iframe>')
    person = browser.person(cards=True, address=address.replace("127.0.0.1", "localhost"), thumbnails=True)
    person.open("/blog.html")
    frame = person.page.frame_locator("iframe")
    expect(frame.locator("#step")).to_contain_text(MARKUP)
    frame.get_by_role("button", name="Show answer").click()
    expect(frame.locator("#question-1")).to_contain_text("Correct: 4")
    frame.get_by_role("link", name="Step 1: Plan the hour").click()
    expect(frame.locator("#step")).to_contain_text("Plan the hour")
    frame.get_by_role("link", name="Install ShardLab").click()
    expect(frame.locator("#contents")).to_contain_text(f"Shop {MARKUP}")
    assert not person.faults


@pytest.mark.slow
@pytest.mark.parametrize(("permissions", "text"), [
    ("allow-scripts allow-same-origin", "Add allow-forms"),
    ("allow-scripts allow-same-origin allow-forms", "Plan the hour"),
], ids=["without forms", "with forms"])
def test_a_sandboxed_frame_needs_forms(browser, author, address, permissions, text):
    (author.folder / "sandboxed.html").write_text(f'<iframe src="site/" sandbox="{permissions}"></iframe>')
    person = browser.person(cards=True, address=address, thumbnails=True)
    person.open("/sandboxed.html")
    expect(person.page.frame_locator("iframe").locator("#failure, #step")).to_contain_text(text, use_inner_text=True)
    person.faults.clear()


@pytest.mark.slow
@pytest.mark.parametrize("target", ["#main-button", ".steps li:last-child a"], ids=["button", "link"])
def test_an_open_page_asks_for_a_reload_after_another_export(browser, program, target):
    lab = "---\ntitle: Sums\n---\n" + "".join(f"\n## Step {n}\n\n```quiz\nask: Sum?\ntext: one\n```\n" for n in "ab")
    write_lab(program.folder, lab)
    program.output(*RECORD, "site")
    # Last-Modified has whole seconds. If both exports fell into the same one, the reload would get a 304.
    page = program.folder / "site/index.html"
    earlier = page.stat().st_mtime - 2
    os.utime(page, (earlier, earlier))
    with serve_files(program.folder / "site") as address:
        visitor = RecordingVisitor(browser, address)
        visitor.open("/")
        write_lab(program.folder, lab.replace("Sum?", "Total?"))
        program.output(*RECORD, "site")
        visitor.page.locator(target).click()
        expect(visitor.page.locator("#status")).to_have_text("This recording has been updated. Reload the page.")
        visitor.person.faults.clear()
        visitor.page.reload()
        expect(visitor.person.card).to_contain_text("Total?")


@pytest.mark.slow
def test_a_files_blanks_cannot_be_edited(browser, program):
    write_lab(program.folder, "---\ntitle: A file\n---\n\n## Fill it in\n\n```fill a.conf\nw = {{majority | most}}\n```\n")
    assert "card 1, a file's blanks" in program.output(*RECORD, "site")
    with serve_files(program.folder / "site") as address:
        visitor = RecordingVisitor(browser, address)
        visitor.open("/")
        blank = visitor.person.field("Blank 1")
        expect(blank).to_be_disabled()
        visitor.press(visitor.person.button("Show solution"))
        expect(blank).to_have_value("majority")


@pytest.mark.slow
def test_plays_the_solutions_of_editors(browser, program, rng):
    write_lab(program.folder, Path(__file__).with_name("exercises-lab.md").read_text())
    assert "an editor" in program.output(*RECORD, "site")
    with serve_files(program.folder / "site") as address:
        visitor = RecordingVisitor(browser, address)
        visitor.open("/")
        expect(visitor.page.locator("[name=code]").first).to_be_disabled()
        visitor.walk(rng, per_card=1)


@pytest.mark.slow
@pytest.mark.parametrize("is_file", [False, True], ids=["without scripts", "as a file"])
def test_says_what_it_needs(browser, author, address, is_file):
    person = browser.person(address, thumbnails=True, java_script_enabled=is_file)
    person.open((author.folder / "site/index.html").as_uri() if is_file else "/site/")
    expect(person.page.get_by_role("heading")).to_have_text("This recording needs JavaScript and a web server")
