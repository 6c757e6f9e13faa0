"""Each form of public tutorials becomes a lab that passes lint and test, and keeps its prose."""

import re

import pytest
from support.server import Server

from .author import LAB, TASK, block, lab, preview_page

INSERT = "db.pets.insertOne({ _id: 1, age: 7 })"
FIND = "db.pets.find()"
CODE = block("js", INSERT)
NOTES = f"# Pets\n\nA café keeps cats.\n\n{CODE}"
SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><rect width="9" height="9"/></svg>'

# Each tutorial with the number of commands that run. Words such as Text1 stand for its prose.
FORMS = {
    "no heading": (f"Text1\n\n{CODE}Text2", 1),
    "site front matter": (f"---\nlayout: post\ntitle: 'Text1: pets'\n---\nText2\n\n### Text3 ###\n\n{CODE}", 1),
    "front matter of a lab": (f"---\ntitle: Text1\n---\n\n## Text2\n\n{CODE}", 1),
    "TOML front matter": (f'+++\ntitle = "Text1"\n+++\n\nText2\n\n{CODE}', 1),
    "headings": (f"Text1\n==\n\nText2\n--\n\n{CODE}## Again\nText3\n## Again\nText4\n# Text5\n## ?\nText6\n## Ещё\n", 1),
    "languages": ("".join(block(name, FIND) for name in ["javascript", "mongodb", "console", "", "JS", "bash"]), 6),
    "tildes and indentation": (f"1. Text1\n~~~\n{INSERT}\n~~~\nText2\n\n    show collections  # Text3\n    # Text4\n", 2),
    "list item": (f"1. Text1\n   ```js\n   > {INSERT}\n   ok\n   ```\n   Text2\n2. Text3\n", 1),
    "nested list": (f"- Text1\n  - Text2\n    ```js\n    {FIND}\n    ```\n    Text3\n- Text4\n", 1),
    "quote": (f"> Text1\n> ```js\n> {FIND}\n> ```\n> Text2\n", 1),
    "declarations and results": (block("js", "const pet = {", "  age: 7", "}") + block("js", "{ Text1: 7 }"), 1),
    "chained calls": (block("js", "use pet-shop;", "// Text1", FIND, "  .sort({ age: 1 })", "exit()"), 2),
    "comments": (block("js", "// Text1", "// -----", FIND, "// # Text2", FIND, "/* Text3", INSERT, "*/"), 2),
    "prompts": (block("", f"mongos> {INSERT}", f">{FIND}", "rs0 [direct: primary] test> db.pets.find({", "... })"), 3),
    "expressions": (block("", f"> {INSERT}", "> var n = 2", "> n", "2", "> 1 + n", "3", "> "), 4),
    "generated ids": (block("", "> db.pets.insert({})", "ok", f"> {FIND}", '{ "_id" : ObjectId("5c7") }'), 2),
    "result without its data": (block("", f"> {FIND}", '{ "name" : "Text1" }'), 1),
    "other languages": (
        CODE + block("python", f"{FIND}  # Text1") + block("yaml", "a: Text2") + block("shell", "ls Text3")
        + block("js", 'const { MongoClient } = require("Text4")', FIND) + block("output", "Text5"), 1),
    "placeholders": (CODE + block("js", "db.COLLECTION_NAME.find()", "db.a.find(<Text1>)", "db.a.find(Text2)"), 1),
    "Liquid": (f"Text1\n\n{{% highlight javascript %}}\n> {INSERT}\n{{% endhighlight %}}\n\nText2\n", 1),
    "MDX": (f"import A from 'a';\n\n:::tip Text1\nText2\n:::\n\n<details>\n<summary>Text3</summary>\n\n{CODE}</details>", 0),
    "MkDocs": (f"!!! note\n    Text1\n\n    ```js\n    var n = 1\n    ```\n\nText2\n\n{CODE}", 2),
    "undeclared variables": (block("js", "age=7") + "Text1\n\n" + block("js", "db.pets.find({ age })"), 2),
    "replica set": (block("", "conf=rs.conf()", "rs.status()", INSERT), 3),
    "HTML": (f'<h2>Text1</h2>\n\n<em>Text2</em> <Text3> <a href="b.html">Text4</a>\n\n{CODE}', 1),
    "unclosed fence": (f"Text1\n\n```js\n{FIND}\n", 1),
}


@pytest.mark.parametrize("form", FORMS)
def test_forms(author, form):
    tutorial, commands = FORMS[form]
    assert f"Ran {commands} of" in author.convert(tutorial)
    assert set(re.findall(r"Text\d", author.read())) == set(re.findall(r"Text\d", tutorial))


def test_variables_and_blanks_are_escaped(author):
    code = block("js", "const pet = { age: 7 }, n = 2", "print(`${pet.age * n} and ${n}`, '{{' + 'b}}')")
    author.convert("# Pets\n\nSet ${HOME} and `${PATH}` in {{ site }}.\n\n" + code + block("sh", "echo ${USER}"))
    played = author.run("run", LAB, "--mode", "demo")
    for text in ["${HOME}", "${PATH}", "{{ site }}", "${USER}", "14 and 2 {{b}}"]:
        assert text in played
    assert "\\" not in played


def test_reports_what_does_not_run_and_what_differs(author):
    report = author.convert(block("", f"> {INSERT}", "> db.pets.groom()", f"> {FIND}", '{ "_id" : 1, "age" : 8 }'))
    assert "book/notes.md:3: does not run" in report
    assert re.search(r"book/notes.md:4: the result differs.*\n  - .*age: 8.*\n  \+ .*age: 7", report)
    assert "does not run in the sandbox" in author.read()


def test_an_intended_error_stays_runnable(author):
    assert "Ran 2 of 2" in author.convert(CODE + CODE)
    assert re.search(r"```output\n.*E11000", author.read())


@pytest.mark.parametrize("use", ["use zoo", 'use("zoo");'])
def test_an_added_check_uses_the_tutorials_database(author, use):
    author.convert(block("js", use, INSERT))
    author.save(author.read() + "\n## Fill it\n\n" + TASK)
    author.run("test", LAB)


def test_copies_only_images_from_the_tutorials_folder(author, tmp_path):
    author.save(SVG, "book/images/cat.svg")
    outside = author.save(SVG, "dog.svg")
    (tmp_path / "book/link.svg").symlink_to(outside)
    images = ["images/cat.svg", "../dog.svg", outside, "link.svg", "missing.png"]
    author.convert(NOTES + "".join(f"![]({path})\n\n" for path in images) + "Read [the next chapter](two.md).\n")
    assert {file.name for file in tmp_path.glob("labs/**/*.*")} == {"a.md", "cat.svg"}
    assert "Read the next chapter." in author.read()


@pytest.mark.parametrize("existing", [LAB, "labs/shop/cat.svg"])
def test_overwrites_nothing(author, tmp_path, existing):
    author.save(SVG, "cat.svg")
    author.save(NOTES + "![A cat](cat.svg)\n", "notes.md")
    file = author.save("mine", existing)
    assert existing in author.run("new", "shop/a", "--from", "notes.md", status=2)
    assert list(tmp_path.glob("labs/shop/*")) == [file]
    assert file.read_text() == "mine"


def test_runs_nothing_outside_the_sandbox(author, tmp_path):
    author.save(INSERT, "seed.js")
    assert "Ran 1 of 3" in author.convert(CODE + block("shell", "touch made") + block("js", 'load("seed.js")'))
    assert list(tmp_path.rglob("made")) == []


def test_stops_a_command_that_never_ends(author):
    assert "Ran 1 of 2" in author.convert(block("js", "while (true) {}", INSERT))


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_windows_files(author, encoding):
    assert "Ran 1 of 1" in author.convert(NOTES.replace("\n", "\r\n").encode(encoding))
    assert "A café keeps cats.\n" in author.read()


@pytest.mark.parametrize("text", ["", "# Pets\n\nOnly words.\n"])
def test_a_file_without_commands_says_so(author, text):
    assert author.convert(text).startswith("No command ran, so the lab is only text. book/notes.md has no commands")
    assert "only text" in author.run("test", LAB)


@pytest.mark.parametrize(
    "text", [lab(TASK, "tags: [a\n"), lab(CODE, "sandbox: {\n"), "---\ntitle: Shop\n\n" + CODE, "## Fill it\n\n" + TASK],
    ids=["lab block", "lab key", "not closed", "missing"])
def test_a_lab_with_broken_front_matter_is_not_a_tutorial(author, text):
    author.save(text, "broken.md")
    assert re.search(r"broken\.md:\d+:\d+: ", author.run("run", "broken.md", "--script", "-", status=2))
    assert "shardlab lint" in author.run("new", "shop/a", "--from", "broken.md", status=2)


def test_run_and_preview_play_a_tutorial(author, program, tmp_path):
    file = author.save(NOTES, "notes.md")
    played = author.run("run", "notes.md", "--script", "-", input=INSERT)
    assert "A café keeps cats." in played
    assert "insertedId: 1" in played
    with Server(program, "preview", "notes.md") as server:
        assert "A café keeps cats." in preview_page(server)
    assert list(tmp_path.rglob("*.md")) == [file]
    assert file.read_text() == NOTES
