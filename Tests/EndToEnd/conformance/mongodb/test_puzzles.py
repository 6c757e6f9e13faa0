"""MongoDB gives the same verdict as the sandbox on the right and wrong answers of `puzzles/one-index`."""

import json
import re
import string

import pytest
import yaml
from support.hosts import HostShell
from support.mongodb import RealCluster, connect
from support.paths import ROOT
from support.slow import slow_except

MAX_ENTRIES = 8
_, FRONT_MATTER, BODY = (ROOT / "labs/puzzles/one-index.md").read_text().split("---\n", 2)
SETTINGS = yaml.safe_load(FRONT_MATTER)
CASES = [case["id"] for case in SETTINGS["cases"]]
TESTS = (ROOT / "labs/puzzles/one-index.test.md").read_text()


@pytest.fixture(scope="module")
def real():
    with RealCluster(shards=0) as replica_set, connect(replica_set.port) as client:
        yield client.travel


def draw(variable, rng):
    if "pick" in variable:
        return rng.choice(variable["pick"])
    low, high = variable["int"]
    return rng.randrange(low, high + 1, variable.get("step", 1))


def blocks(text, kind, case):
    return re.findall(rf"^```{kind} [^\n]*case={case}\b[^\n]*\n(.*?)^```", text, re.MULTILINE | re.DOTALL)


def parse(literal):
    return json.loads(re.sub(r"([$\w]+):", r'"\1":', literal))


def shown_queries(pin):
    """The queries as the learner reads them, which the puzzle's check must agree with."""
    found = re.findall(r"find\((.*?)\)\.sort\((.*?)\)\.limit\((\d+)\)", pin.replace("`<br>\n`", ""))
    return [{"filter": parse(filter), "sort": parse(sort), "limit": int(limit)} for filter, sort, limit in found]


def passes_on_mongodb(collection, answer, queries):
    collection.drop_indexes()
    for key in re.findall(r"createIndex\((.*)\)", answer):
        collection.create_index(list(parse(key).items()))
    examined = []
    for query in queries:
        reply = collection.database.command("explain", {"find": collection.name} | query, verbosity="executionStats")
        examined += [reply["executionStats"]["totalKeysExamined"], reply["executionStats"]["totalDocsExamined"]]
    return len(collection.index_information()) <= 2 and max(examined) <= MAX_ENTRIES


def passes_in_sandbox(program, arguments, answer):
    result = program.run(*arguments, "--script", "-", "--json", input=answer + ":check\n")
    [verdicts] = [record["verdicts"] for record in map(json.loads, result.stdout.splitlines()) if "verdicts" in record]
    return all(verdict["holds"] for verdict in verdicts)


@pytest.mark.parametrize("case", slow_except(CASES, CASES[:1]))
def test_verdicts_agree_with_mongodb(program, real, rng, case):
    values = {name: draw(variable, rng) for name, variable in SETTINGS["variables"].items()}
    body, tests = (string.Template(text).safe_substitute(values) for text in (BODY, TESTS))
    settings = {key: value for key, value in SETTINGS.items() if key not in ("variables", "prerequisites")}
    (program.folder / "puzzle.md").write_text(f"---\n{yaml.safe_dump(settings)}---\n{body}")
    arguments = ("run", "puzzle.md", "--learner", "tester", "--case", case)

    collection = real[values["stays"]]
    collection.drop()
    with HostShell(program, *arguments) as shell:
        collection.insert_many(shell.value(f"db.{collection.name}.find().toArray()"))
    [pin] = blocks(body, "pin", case)
    queries = shown_queries(pin)
    [solution] = re.findall(rf"```shell solution case={case}\n(.*?)```", body, re.DOTALL)
    wrong_answers = blocks(tests, "shell wrong", case)
    assert len(wrong_answers) >= 2

    for answer in [solution, *wrong_answers]:
        assert passes_on_mongodb(collection, answer, queries) == (answer == solution), answer
        assert passes_in_sandbox(program, arguments, answer) == (answer == solution), answer
