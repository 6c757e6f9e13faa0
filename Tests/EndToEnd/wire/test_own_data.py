"""`shardlab keys`, and loading a file into `shell` and `sandbox`."""

import json

import pytest
from support.sandbox import Sandbox

TABLE = "tenant,number\nacme,1\nacme,2\nother,3\nacme,4\n"


@pytest.mark.slow
def test_keys_keep_their_order(program):
    options = ["--key", "{ tenant: 1 }", "--key", '{"number": "hashed"}', "--query", '{ tenant: "$$doc.tenant" }']
    keys = program.json("keys", "-", *options, input=TABLE)["keys"]
    assert [(key["key"], key["largestValue"], key["queries"][0]["routing"]) for key in keys] == [
        ({"tenant": 1}, 0.75, "one"),
        ({"number": "hashed"}, 0.25, "all"),
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "options", "message"),
    [
        (TABLE, ["--key", "{ tenent: 1 }"], "Did you mean tenant?"),
        (TABLE, ["--query", "{ tenent: 1 }"], "Did you mean tenant?"),
        (TABLE, ["--unique", "numbr"], "Did you mean number?"),
        (TABLE, ["--key", "{ tenant: -1 }"], "not a valid shard key"),
        (TABLE, ["--size", "500"], "not a valid size"),
        ('{"_id": 1}\n{"_id": 1}', [], "already used on line 1"),
        ('{"a": "01/02/2025"}', ["--order", "a"], "dates as text"),
        ("a,b\n01/02/2025,1\n", [], "to --read"),
    ],
)
def test_mistakes_are_refused(program, text, options, message):
    result = program.run("keys", "-", *options, input=text)
    assert (result.returncode, result.stdout) == (2, "")
    assert message in result.stderr


@pytest.mark.slow
def test_a_large_file_gets_the_command_for_a_sample(program, tmp_path):
    with open(tmp_path / "all.json", "wb") as file:
        file.truncate(1 << 30)
    assert "mongoexport" in program.run("keys", "all.json").stderr


@pytest.mark.slow
def test_odd_data_is_named_and_stays_text(program):
    documents = [{"a\x1b[2J": value, "day": "2025-01-02"} for value in (1, "\x1b[2J")]
    output = program.output("keys", "-", input=json.dumps(documents))
    assert "mixed types" in output
    assert "dates as text" in output
    assert "too few documents" in output
    assert "\x1b" not in output


def test_shell_and_sandbox_load_a_file(program, tmp_path):
    (tmp_path / "my orders.csv").write_text(TABLE)
    load = ["--load", "my orders.csv", "--read", "types: { number: string }"]
    assert "other" in program.output("shell", *load, "--script", "-", input="db.my_orders.find({ number: '3' })")
    with Sandbox(program, *load, "--user", "ann", "--password", "secret") as sandbox:
        assert sandbox.client(username="ann", password="secret").test.my_orders.count_documents({}) == 4


def test_a_sample_stands_for_its_collection_on_a_replica_set(program, tmp_path):
    (tmp_path / "a.csv").write_text("n\n" + "1\n" * 2000)
    load = ["shell", "--shards", "0", "--load", "a.csv", "--script", "-", "--size"]
    output = program.output(*load, "900GB", input="[db.hello().setName, db.a.stats().size / 2 ** 30].join()")
    assert "rs0,900" in output
    assert output.count("in ranges of 1.8 GB instead of 128 MB") == 1
    assert "Give the size of the whole collection" in program.run(*load, "1kB", input="").stderr


@pytest.mark.slow
def test_the_shell_explains_imports(program):
    pasted = '[{"_id": {"$oid": "65a000000000000000000001"}}]'
    for line, expected in [
        (f"db.a.insertMany({pasted})", "EJSON.deserialize"),
        (f"db.a.insertMany(EJSON.deserialize({pasted}))", "ObjectId('65a0"),
        ("help import", "--load"),
        ('help("shard key")', "compareKeys"),
    ]:
        assert expected in program.run("shell", "--script", "-", input=line).stdout
