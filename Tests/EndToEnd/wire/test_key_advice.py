"""The verdicts, indexes and commands of `shardlab keys`."""

import collections
import datetime
import itertools
import json

import pytest
from bson import ObjectId, json_util
from support.orders import START, orders

TENANT = 'db.orders.find({ tenant: "$$doc.tenant" }).limit(20).sort({ created: -1 })'
SOUND = '{ tenant: 1, number: "hashed" }'


@pytest.fixture
def export(tmp_path):
    def export(documents=None):
        (tmp_path / "orders.json").write_text(json_util.dumps(documents or orders()))
        return "orders.json"

    return export


def ids(findings):
    return [finding["id"] for finding in findings]


def test_imported_ids_do_not_hide_a_rising_key(program, export):
    file = export(orders(imported=True))
    options = ["--key", "created", "--key", "_id", "--key", SOUND, "--query", TENANT]
    date, own, spread = program.json("keys", file, *options)["keys"]
    assert (date["hottestChunk"], own["hottestChunk"]) == (1, 1)
    assert date["warnings"][0]["message"].startswith("If documents arrive in the order of created")
    assert (ids(spread["warnings"]), ids(spread["unchecked"])) == ([], ["inserts"])
    assert [key["verdict"] for key in (date, own, spread)] == ["tradeOff", "ruledOut", "notRuledOut"]
    output = program.output("keys", file, *options, "--order", "created")
    assert "{ created: 1 }: Ruled out" in output
    assert "Not checked for any key" in output


def readings(rng, days):
    """About 33 a day, from random devices."""
    minutes = sorted(rng.sample(range(days * 1440), days * 33))
    times = [START + datetime.timedelta(minutes=minute, seconds=rng.randrange(60)) for minute in minutes]
    return [
        {"at": time, "minute": time.replace(second=0), "month": f"{time:%Y-%m}", "week": (time - START).days // 7,
         "device": rng.randrange(500), "event": rng.randbytes(8).hex()}
        for time in times
    ]


@pytest.mark.slow
def test_a_verdict_does_not_depend_on_the_last_day_of_the_export(program, export, rng):
    bad = ["month,device", "week,device", "minute", '{ minute: "hashed" }', '{ month: "hashed", device: 1 }']
    good = ["device,at", '{ device: 1, month: 1, event: "hashed" }', '{ event: "hashed" }', '{ at: "hashed" }']
    documents = readings(rng, 91)
    for days in (91, rng.randint(75, 89), 64, 45):
        file = export([document for document in documents if (document["at"] - START).days < days])
        keys = program.json("keys", file, "--order=at", "--size=1GB", *(f"--key={key}" for key in bad + good))["keys"]
        assert [key["verdict"] for key in keys] == ["ruledOut"] * len(bad) + ["notRuledOut"] * len(good), days


@pytest.mark.slow
def test_a_hashed_minute_is_ruled_out_in_any_notation(program, export, rng):
    documents = [
        {"at": each["at"], "date": each["minute"], "text": f"{each['minute']:%Y-%m-%dT%H:%M}",
         "epoch": int(each["minute"].timestamp())}
        for each in readings(rng, 91)
    ]
    keys = [f'--key={{ {field}: "hashed" }}' for field in ("date", "text", "epoch")]
    output = program.output("keys", export(documents), "--order=at", *keys)
    assert output.count("Ruled out  no repeats     100 % x") == 3
    assert "every key is ruled out" in output
    assert "shardCollection" not in output


STATUS = '{ status: 1, number: "hashed" }'


@pytest.mark.slow
def test_a_status_is_questioned_and_not_proposed_first(program, export):
    file = export([order | {"status": "open" if n % 50 == 7 else "done"} for n, order in enumerate(orders())])
    keys = program.json("keys", file, '--query={ status: "open" }', "--size=5GB")["keys"]
    assert "status" not in keys[0]["key"]
    assert "Does status ever change?" in program.output("keys", file, "--key", STATUS)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("write", "verdict", "warnings"),
    [
        ('updateMany({ status: "open" }, { $set: { status: "paid" } })', "ruledOut", ["refusedUpdate"]),
        ('updateMany({ status: "open" }, [{ $unset: "number" }])', "ruledOut", ["refusedUpdate"]),
        ('updateMany({ status: "open" }, { $inc: { seen: 1 } }, { upsert: true })', "ruledOut", ["refusedUpdate"]),
        ('updateOne({ status: "open", number: 7 }, { $set: { status: "paid" } })', "tradeOff", ["changingKey"]),
        ('updateOne({ status: "open", number: 7 }, { $set: { status: "open", seen: 1 } })', "notRuledOut", []),
        ("deleteMany({ tenant: 7 })", "tradeOff", ["scatterGather"]),
    ],
)
def test_writes_count_for_targeting_and_show_what_changes(program, export, write, verdict, warnings):
    (key,) = program.json("keys", export(), "--key", STATUS, f"--query=db.orders.{write}")["keys"]
    assert key["verdict"] == verdict
    assert ids(key["warnings"])[-1:] == warnings


@pytest.mark.slow
def test_a_rising_key_is_found_in_a_small_file(program, export):
    (key,) = program.json("keys", export(orders()[:100]), "--key", "number")["keys"]
    assert (key["hottestChunk"], ids(key["warnings"])) == (None, ["monotonic"])


@pytest.mark.slow
def test_open_questions_name_their_options(program, export):
    file = export([{"city": order["to"]["city"]} for order in orders()])
    (key,) = program.json("keys", file, "--key", "city")["keys"]
    assert [question["option"] for question in key["unchecked"]] == ["--size", "--order", "--query"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "options", "question"),
    [
        (lambda n: {"a": f"c{n * 7 % 2990}"}, ["--size=90TB"], "splitting"),
        (lambda n: {"_id": ObjectId(f"{1_700_000_000 + n:08x}{n:016x}")}, [], "inserts"),
        (lambda n: {"_id": n, "a": n * 1237 % 3000}, [], "inserts"),
        (lambda n: {}, ['--query=[{ $match: { a: "c7" } }, { $unionWith: "orders" }]'], "queries"),
        (lambda n: {}, ["--query={ a: { $gt: 0 } }"], "queries"),
        (lambda n: {"a": f"['{n * 1237 % 3000}']"}, [], "acceptance"),
    ],
    ids=["rare repeats", "slow import", "counter", "union", "wrong type", "array as text"],
)
def test_a_doubt_is_reported(program, export, change, options, question):
    file = export([order | {"a": f"c{n * 1237 % 3000}"} | change(n) for n, order in enumerate(orders())])
    (key,) = program.json("keys", file, "--key=a", '--query={ a: "$$doc.a" }', *options)["keys"]
    assert ids(key["unchecked"]) == [question]


@pytest.mark.slow
def test_proposals_have_no_prose_or_arrays(program, export):
    keys = program.json("keys", export(), "--query", '{ note: "$$doc.note", tags: "a", tenant: 7 }')["keys"]
    assert next(iter(keys[0]["key"])) == "tenant"
    assert not {"note", "tags", "status"} & {field for key in keys for field in key["key"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "query", "shards", "asked", "is_weak"),
    [
        ("to.city", '{ "to.city": /^city7$/i }', 4, (4, 4), True),
        ("to.city", '{ "to.city": { $in: ["City77"] } }', 4, (1, 1), False),
        ('{ status: 1, number: "hashed" }', '{ tenant: 7, status: "open" }', 4, (4, 4), True),
        (SOUND, TENANT, 8, (1, 8), False),
    ],
)
def test_shards_asked(program, export, key, query, shards, asked, is_weak):
    (report,) = program.json("keys", export(), "--key", key, "--query", query, "--shards", shards)["keys"]
    assert (report["queries"][0]["shards"], report["queries"][0]["shardsForLargest"]) == asked
    assert ("scatterGather" in ids(report["warnings"])) == is_weak


@pytest.mark.parametrize(
    ("queries", "indexes"),
    [
        (["db.orders.find({ number: { $gt: 9 }, tenant: 7 }).sort({ created: -1 })"], ["tenant -created number"]),
        (["{ tenant: 7 }", TENANT, '{ tenant: 7, created: { $lt: "$$doc.created" } }'], ["tenant -created"]),
        (['{ status: "open", tenant: 7 }', "db.orders.countDocuments({ tenant: 7 })"], ["tenant status"]),
        (["db.orders.aggregate([{ $sort: { number: -1 } }, { $limit: 3 }])"], ["-number"]),
        (['{ "items.sku": "$$doc.items.sku", tags: "a" }'], ["items.sku"]),
        (["{ $or: [{ tenant: 7 }, { number: 7 }] }"], ["tenant", "number"]),
        (['db.orders.findOne({ _id: "$$doc._id" })', "{ number: { $gte: 0 } }", "{}"], []),
    ],
)
def test_indexes(program, export, queries, indexes):
    found = program.json("keys", export(), "--key", "tenant", *(f"--query={query}" for query in queries))["indexes"]
    assert [" ".join("-" * (sign < 0) + name for name, sign in index["key"].items()) for index in found] == indexes


def test_proposes_an_index_that_only_a_large_tenant_needs(program, export):
    options = ["--key=tenant", "--unique=tenant,number", f"--query={TENANT}"]
    (index,) = program.json("keys", export(), *options)["indexes"]
    assert index["key"] == {"tenant": 1, "created": -1}
    assert index["queries"][0]["examined"] == 20


@pytest.mark.slow
def test_the_shell_agrees(program, export):
    expected = program.json("keys", export(), "--query", TENANT, "--query", TENANT, "--size", "9GiB", "--shards", 6)
    options = f"{{ queries: [{TENANT}, '{TENANT}'], size: '9GiB', shards: 6 }}"
    script = f"print(EJSON.stringify(cluster.compareKeys('test.orders', {options})))"
    output = program.output("shell", "--load", "orders.json", "--script", "-", input=script)
    assert [json.loads(line) for line in output.splitlines() if line.startswith("{")] == [expected]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("db.c.drop()", "cannot be compared for drop"),
        ("db.c.updateOne({})", "needs a filter and an update"),
        ("db.c.updateOne({}, { $sett: { a: 1 } })", "$sett"),
        ("db.c.updateMany({}, { a: 1 })", "needs operators"),
        ("db.c.updateMany({}, [{ $replaceWith: { a: 1 } }])", "$replaceWith does not show"),
        ('db.c.aggregate([{ $out: "d" }])', "$out writes"),
        ('[{ $merge: "d" }]', "$merge writes"),
        ("db.c.find({ a: db.c.drop() })", "must be values"),
        ("{ a: db.c.insertOne({}) }", "must not run commands"),
        ("db.c.find(); db.c.drop()", "Cannot read"),
        ("while (true) {}", "Cannot read"),
        ("{ a: (() => { while (true) {} })() }", "steps"),
        ("db.c.find().tailable()", "with tailable"),
        ('{ $expr: { $in: [-1, { $range: ["$a", 900000] }] } }', "take too long"),
    ],
)
def test_a_query_that_is_not_valid_or_never_ends_is_refused(program, query, message):
    result = program.run("keys", "-", "--query", query, input='{"a": 1}\n' * 2000)
    assert (result.returncode, result.stdout) == (2, "")
    assert message in result.stderr


@pytest.mark.slow
def test_odd_names_stay_text_in_commands(program, export):
    name = 'a": 1 }); quit(3) // `\n\x1b'
    file = export([{name: n, "2024": n} for n in range(50)])
    pattern = {name: 1, "2024": 1}
    (key,) = program.json("keys", file, "--key", json.dumps(pattern), "--query", json.dumps({name: 3}))["keys"]
    check = f"print('first:', db.orders.getIndexes().at(-1).name == {json.dumps(name + '_1_2024_1')})"
    output = program.output("shell", "--load", file, "--script", "-", input="\n".join([*key["commands"], check]))
    assert "collectionsharded" in output
    assert "first: true" in output


@pytest.mark.slow
def test_proposes_a_key_that_a_compound_unique_index_allows(program, export):
    counts = collections.defaultdict(itertools.count)
    file = export([order | {"number": next(counts[order["tenant"]])} for order in orders()])
    first = program.json("keys", file, "--unique", "tenant,number")["keys"][0]
    assert (first["key"], first["verdict"]) == ({"tenant": 1, "number": "hashed"}, "notRuledOut")


@pytest.mark.slow
def test_without_options_it_names_a_frequent_value_and_recommends_nothing(program, export):
    output = program.output("keys", export())
    assert "41 % of the documents have tenant 0. If your queries" in output
    assert "shardCollection" not in output


@pytest.mark.slow
def test_nothing_is_repeated_for_several_queries(program, export):
    output = program.output("keys", export(), "--key", SOUND, *['--query={ tenant: "$$doc.tenant" }'] * 3)
    assert output.count("createIndex") == output.count("are spread") == 1


@pytest.mark.slow
def test_reads_an_export_beyond_the_limit_of_a_lab(program, export):
    file = export([{"n": n, "text": "x" * 2**20} for n in range(130)])
    assert program.json("keys", file, "--key=n")["documents"] == 130


def test_a_rehearsal_compares_the_balancer_with_resharding(program, export):
    options = ["--key=tenant", "--size=20GB", "--shards=3", "--copy-speed=200", "--query", TENANT, "--rehearse"]
    rehearsal = program.json("keys", export(), *options)["rehearsal"]
    balancer, resharding = rehearsal["balancer"], rehearsal["resharding"]
    for method in (balancer, resharding):
        sizes = [shard["bytes"] / 2**30 for shard in method["shards"]]
        assert sum(sizes) == pytest.approx(20)
        assert max(sizes) == pytest.approx(0.41 * 20, rel=0.03)
        assert not method["even"]
        assert method["jumboBytes"] / 2**30 == pytest.approx(max(sizes), rel=0.03)
        assert method["jumboChunks"][0]["value"] == {"tenant": 0}
        assert method["queries"][0]["p95MeanwhileMs"] > 0
    # Each of about 100 migrations copies for 0.6 s, and takes another 1.5 s.
    assert balancer["seconds"] == pytest.approx(210, rel=0.2)
    assert resharding["shards"][0]["peakDiskBytes"] > balancer["shards"][0]["peakDiskBytes"] > 20 * 2**30


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "options", "message"),
    [
        (3000, "--size=9GB", "exactly one --key"),
        (3000, "--key=tenant", "Give it in --size"),
        (3000, "--key=tenant --size=1kB", "Give the size of the whole collection"),
        (1999, "--key=tenant --size=9GB", "Export at least 2000 documents."),
        (3000, "--key=tags --size=9GB", "Choose another"),
        (3000, "--key=tenant --size=9GB --shards=21", "at most 20 shards"),
        (3000, "--key=tenant --size=9GB --rate=0", "from 1 to 1,000,000"),
        (3000, "--key=tenant --size=9GB --copy-speed=fast", "from 1 to 10,000"),
        (3000, "--key=tenant --size=90TB", "at least 79 MB/s"),
        (3000, "--key=tenant --size=9GB --unique=tenant", "unique indexes"),
    ],
)
def test_a_rehearsal_says_what_to_correct(program, export, count, options, message):
    result = program.run("keys", export(orders()[:count]), "--rehearse", *options.split())
    assert (result.returncode, result.stdout) == (2, "")
    assert message in result.stderr
