"""The quick program gives the same results as the full one, and says what it is."""

import json

import pytest
from support.paths import LAB_IDS, QUICK_BUILD
from support.program import Program
from support.server import Server
from support.visitor import Visitor

STEP = ":solution run\n:check\n:next\n"
WARNING = "This is a quick build"

# Only `make test-all` makes both builds.
pytestmark = pytest.mark.slow


@pytest.fixture
def quick(tmp_path):
    return Program(QUICK_BUILD / "shardlab", tmp_path)


def play(program, lab, steps, data):
    program.run("run", lab, "--learner", "typist", "--script", "-", "--data-dir", data, input=STEP * steps)


def submit(program, lab, data):
    file = program.folder / f"{data}.submission"
    program.output("submit", lab, "--learner", "typist", "--data-dir", data, "-o", file)
    return file


def journal(file):
    """Without what depends on the wall clock."""
    lines = [json.loads(line) for line in file.read_text().splitlines()]
    return [{key: line[key] for key in line.keys() - {"clock"}} for line in lines if "input" in line]


@pytest.mark.parametrize("lab", LAB_IDS)
def test_journals_are_identical(program, quick, lab):
    steps = next(entry["steps"] for entry in program.json("list") if entry["id"] == lab)
    play(program, lab, steps, "full")
    play(quick, lab, steps, "quick")
    expected = journal(submit(program, lab, "full"))
    assert len(expected) >= 2 * steps
    assert journal(submit(quick, lab, "quick")) == expected


def test_work_continues_with_the_other_program_and_is_verified_by_either(program, quick):
    lab = "scale-out/overview"
    for each in (quick, program, quick):
        play(each, lab, 1, "data")
    file = submit(quick, lab, "data")
    results = [each.json("verify", file)[0]["result"] for each in (program, quick)]
    assert results[0] == results[1]
    assert [step["passed"] for step in results[0]["steps"]] == [True] * 3


def test_version_and_bench_name_the_quick_build(program, quick):
    for each, build in ((program, "release"), (quick, "quick")):
        assert each.json("version")["build"] == build
        assert ("(quick build)" in each.output("version")) == (each is quick)
        bench = each.run("bench", "run", "proof07", "--json")
        assert bench.returncode == 0 and f"{build} build" in bench.stdout
        assert (WARNING in bench.stderr) == (each is quick)


def test_serve_warns_only_on_a_public_address(program, quick):
    public = ["--public-url", "https://labs.example.org/"]
    for each, options, warns in ((quick, public, True), (quick, [], False), (program, public, False)):
        with Server(each, "serve", "--host", "127.0.0.1", "--workers", 1, *options) as server:
            assert (WARNING in server.log) == warns


def nested(start, middle, end, depth):
    return start * depth + middle + end * depth


DEEP_INPUTS = [
    "let a = [], o = {}; for (let i = 0; i < 20000; i++) { a = [a]; o = { o } }; 1",
    "const wrap = (n, f, v) => { while (n--) v = f(v); return v }",
    "JSON.stringify(a)", "String(a)", "a.flat(Infinity)", "same(a, [a])", "o", "db.t.insertOne({ a })",
    "const f = () => f(); f()", "const g = () => [1].map(g); g()",
    "JSON.parse('['.repeat(100000))", "EJSON.parse('{\"a\":'.repeat(100000))",
    *(f"'a'.match(new RegExp('('.repeat({depth}) + ')'.repeat({depth}))).length" for depth in (95, 240, 100_000)),
    *(nested(start, "1", end, depth) for start, end in ("()", "[]", ("Math.abs(", ")")) for depth in (95, 195, 500)),
    "db.t.insertOne({ _id: 1, v: wrap(95, v => ({ v }), 1) })",
    "db.t.find(wrap(48, v => ({ $nor: [v] }), { _id: 1 })).itcount()",
    "db.t.aggregate([{ $project: { v: wrap(90, v => ({ $abs: v }), '$_id') } }])",
    "db.t.aggregate(Array(999).fill({ $set: { n: 1 } })).itcount()",
    "db.t.aggregate(Array(300).fill({ $set: { v: ['$v'] } })).itcount()",
]


def test_deep_nesting_does_not_overflow_the_larger_stack_frames(program, quick):
    results = [each.run("shell", "--script", "-", input="\n".join(DEEP_INPUTS) + "\n") for each in (program, quick)]
    assert "Maximum call stack size exceeded" in results[0].stdout
    assert (results[1].returncode, results[1].stdout) == (results[0].returncode, results[0].stdout)
    with Server(quick, "serve", "--host", "127.0.0.1", "--workers", 1) as server:
        visitor = Visitor(server.port).sign_in(server.instructor_link[server.instructor_link.index("/me/"):])
        for number, line in enumerate(DEEP_INPUTS):
            assert f'data-version="{number}"' in visitor.get("/sandbox")
            visitor.post("/sandbox", {"do": "line", "line": line, "n": number})
