"""The notations of mongoexport, mongodump and Compass, and damaged files."""

import gzip
import json

import bson
import pytest

HEX = "65a0000000000000000000ff"
DUMP = b"".join(bson.encode({"_id": n, "a": "text"}) for n in range(3))
SCOPED = {"_id": 1, "r": bson.Regex("a", "i"), "a": [bson.Code("f()", {"x": 1})], "b": 2}


@pytest.fixture
def load(program, tmp_path):
    def load(content, *options):
        (tmp_path / "c").write_bytes(content if isinstance(content, bytes) else content.encode())
        script = "print(EJSON.stringify(db.c.find().toArray().map(row => row.a)))"
        return program.run("shell", "--load", "c", *options, "--script", "-", input=script)

    return load


def values(result):
    assert result.returncode == 0, result.stderr
    return next(json.loads(line) for line in result.stdout.splitlines() if line.startswith("["))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (f"a,b\n{HEX},1\n{'1' * 24},2", [{"$oid": HEX}, {"$oid": "1" * 24}]),
        (f"a,b\n{HEX},1\nguest,2", [HEX, "guest"]),
        (f"a,b\n{'1' * 24},1", ["1" * 24]),
        ("a[1],a[0],b\n7,x,1\n,y,2", [["x", "7"], ["y"]]),
        ("b,a,a.c,a[0].c[0]\nx,1,,\nx,,2,\nx,,,3", [1, {"c": 2}, [{"c": [3]}]]),
        ('a,b\n"[1,2]",1\n3,2', [[1, 2], 3]),
        ("a,b\n[1],1\n[deleted],2", ["[1]", "[deleted]"]),
        ("a,b\n'+4412,1\n'tis,2", ["+4412", "'tis"]),
        ("_id,a\n1,1.234", [1.234]),
        ('{"a": {"$code": "f()", "$scope": {}}}\n{"a": {"$symbol": "s"}}', [{"$code": "f()"}, "s"]),
        (bson.encode(SCOPED), [[{"$code": "f()"}]]),
        (gzip.compress(DUMP[:30]) + gzip.compress(DUMP[30:]), ["text"] * 3),
    ],
    ids=lambda value: "dump" if isinstance(value, bytes) else None,
)
def test_values(load, content, expected):
    assert values(load(content)) == expected


def test_a_guess_is_named_with_its_override(load):
    table = f"a,b[0]\n{HEX},1"
    assert "`a` as objectId and `b` as int in an array. Add `types: { a: string }` to --read" in load(table).stderr
    result = load(table, "--read", "types: { a: string, b: long }")
    assert values(result) == [HEX]
    assert "guessed" not in result.stderr
    assert "`a` as string. Add `types: { a: long }`" in load(f"a,b\n{2**60},x").stderr


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (DUMP[:-3], "Document 3, which starts at byte 52, is truncated"),
        (DUMP + bytes(8), "Document 4, which starts at byte 78, is damaged"),
        (DUMP + DUMP, "already used by document 1"),
        (gzip.compress(DUMP)[:30], "truncated or damaged at byte 30"),
        (gzip.compress(bytes(1 << 20)) * 1000, "256 MiB after decompression"),
        (b"\x6d\xe2\x99\x81" + DUMP, "without --archive"),
        (b"a,a[0]\n1,2", "line 2: `a` is both a column and"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_bad_file_is_refused(load, content, message):
    result = load(content)
    assert result.returncode == 2
    assert message in result.stderr
