"""The variables of a Compose project: how they are read, and which of them a lab gets."""

import json
import re
import subprocess
import zipfile

import pytest
from support.hosts import HostShell, write_files
from support.tools import require
from support.waiting import TIMEOUT

SHOW = "docker compose exec db mongosh --quiet --eval 'JSON.stringify(process.env)'"
QUOTING = r"""# A comment with a ' quote
QUOTE="pa\"ss"
LINES="one
two # three"
SINGLE='it\'s $QUOTE \n
more' # A comment
ESCAPES="a\\b\n\t\$QUOTE\q\0101"
PLAIN=a#b\n $QUOTE$$ # A comment
  export SPACED : x
EMPTY=
DOLLARS=$ $1 $é
JSON=${EMPTY:-{"a":1}}${QUOTE:-{"b":2}}
LAZY=${QUOTE:-${UNSET:?}}
ALONE
"""
PROJECTS = {
    "quoting": ({"env_file": ".env"}, {".env": QUOTING}),
    "order": (
        {"env_file": ["a.env", "b.env", {"path": "no.env", "required": False}], "environment": {"OWN": "own", "NONE": None}},
        {".env": "ROOT=dot\nBOTH=dot\n", "a.env": "A=1\nB=1\nOWN=a\nNONE=a\nBOTH=a\n",
         "b.env": "A=2\nC=$A$B$OWN$BOTH\nROOT\n"}),
    "raw": ({"env_file": [{"path": "a.env", "format": "raw"}]}, {"a.env": 'A="x" $B # c\n'}),
    "name": ({"environment": {"PROJECT": "$COMPOSE_PROJECT_NAME"}}, {}),
    "chosen name": ({}, {".env": "COMPOSE_PROJECT_NAME=shop\n"}),
    "invalid name": ({}, {".env": "COMPOSE_PROJECT_NAME=My.Shop\n"}),
    "unclosed quote": ({}, {".env": 'A=1\nB="private\n'}),
    "invalid line": ({"env_file": "a.env"}, {"a.env": "A B=private\n"}),
}


def compose_config(program):
    return subprocess.run(
        [require("docker-compose"), "config", "--format", "json"], cwd=program.folder, env={"HOME": str(program.folder)},
        capture_output=True, timeout=TIMEOUT, check=False)


@pytest.mark.parametrize(("service", "files"), PROJECTS.values(), ids=PROJECTS)
def test_variables_and_names_agree_with_docker_compose(program, service, files):
    compose = {"name": "own", "services": {"db": {"image": "mongo", **service}}}
    write_files(program.folder, {"compose.yaml": json.dumps(compose), **files})
    real = compose_config(program)
    if real.returncode != 0:
        result = program.run("shell", "--compose", "compose.yaml", input="")
        assert result.returncode == 2
        assert "compose.yaml" in result.stderr
        assert "private" not in result.stderr
        return
    config = json.loads(real.stdout)
    # The output of `config` is again a Compose file, with its dollar signs escaped.
    variables = config["services"]["db"].get("environment", {})
    expected = {name: value.replace("$$", "$") for name, value in variables.items() if value is not None}
    with HostShell(program, "shell", "--compose", "compose.yaml") as shell:
        assert "Warning" not in shell.greeting.text
        assert json.loads(shell.output(SHOW)) == expected | {"HOSTNAME": f"{config['name']}-db-1"}


def warnings(program):
    with HostShell(program, "shell", "--compose", "compose.yaml") as shell:
        return " ".join(shell.greeting.text.split())


def test_warns_of_the_unquoted_values_that_docker_compose_changes(program):
    values = "0123 1.10 True 1e3 0x1F 1_000 +5 089 2025-01-01 .5 1.0 0o17 1234567.5 0.00001 12 1.5 0 -3 yes false 1:30 8.0.1 0.05 e5"
    written = {f"V{index}": value for index, value in enumerate(values.split())}
    variables = "".join(f"      {name}: {value}\n" for name, value in written.items()) + '      QUOTED: "0123"\n'
    write_files(program.folder, {"compose.yaml": "services:\n  db:\n    image: mongo\n    environment:\n" + variables})
    real = json.loads(compose_config(program).stdout)["services"]["db"]["environment"]
    changed = [name for name, value in written.items() if real[name] != value]
    assert re.findall(r"changes the value of `(\w+)`", warnings(program)) == changed


@pytest.mark.parametrize(("entry", "encoding", "words"), [
    ("V = tea", "utf-8", "refuses the space in `V =`"), ("V=$A", "utf-16", "`.env` is in UTF-16")])
def test_warns_where_docker_compose_stops(program, entry, encoding, words):
    write_files(program.folder, {"compose.yaml": json.dumps({"services": {"db": {"image": "mongo", "environment": [entry]}}})})
    (program.folder / ".env").write_text("A=1\n", encoding=encoding)
    assert compose_config(program).returncode != 0
    assert words in warnings(program)


@pytest.mark.parametrize("entry", ["<<: defaults", r'A: "a\/b"', "A: { b: c }", "1: a"])
def test_refuses_the_yaml_that_docker_compose_refuses(program, entry):
    write_files(program.folder, {"compose.yaml": f"services:\n  db:\n    image: mongo\n    environment:\n      {entry}\n"})
    assert compose_config(program).returncode != 0
    assert "compose.yaml:5: " in program.run("shell", "--compose", "compose.yaml", input="").stderr


def convert(program, services, files, *commands):
    """Returns the report, and the texts of the lab's files."""
    initiate = "docker compose exec db mongosh --eval 'rs.initiate()'"
    lines = "\n".join(["docker compose up -d", initiate, *commands])
    compose = "# The app needs ${API_KEY}.\nservices: " + json.dumps(services) + "\n"
    notes = f"# A set\n\n```yaml\n{compose}```\n\n```sh\n{lines}\n```\n"
    write_files(program.folder / "book", {"compose.yaml": compose, "notes.md": notes, **files})
    report = program.output("new", "shop/a", "--from", "book/notes.md")
    return report, {file.name: file.read_text() for file in (program.folder / "labs/shop").iterdir()}


DB = {"image": "mongo", "command": "--replSet ${SET:-$API_KEY}"}
APP = {"image": "node", "env_file": ".env", "environment": {"KEY": "${API_KEY}", "URI": "${MONGO_URI}"}}
DOT_ENV = """API_KEY=private
MONGO_URI=mongodb://root:pa$private@db
SET=private
BASE=r # It was private.
SET=${BASE}s
GREETING="it's
\\"me\\""
"""


@pytest.mark.parametrize(("change", "copied"), [({}, "BASE, SET"), ({"env_file": ".env"}, "BASE, GREETING, SET")])
def test_a_converted_lab_and_its_pack_have_only_the_variables_that_it_reads(program, change, copied):
    commands = ["docker compose exec db sh -c 'echo \"$GREETING\"'", "curl -H \"Key: $API_KEY\" localhost",
                'mongosh "$MONGO_URI" --eval 1']
    report, copies = convert(program, {"db": DB | change, "app": APP}, {".env": DOT_ENV}, *commands)
    assert f"Variables copied into dot.env: {copied}\n" in report
    assert "no simulated service reads them: API_KEY, " in report
    assert "private" not in report + "".join(copies.values())
    assert "no simulated service reads" not in program.run("lint").stdout
    demo = program.output("run", "labs/shop/a.md", "--mode", "demo")
    assert "--replSet rs" in program.output(
        "run", "labs/shop/a.md", "--learner", "Ada", input="docker compose up -d\ndocker compose exec db ps\n")
    assert ("\nit's\n\"me\"\n" in demo) == bool(change)
    program.output("pack", "labs", "-o", "shop.zip")
    with zipfile.ZipFile(program.folder / "shop.zip") as pack:
        assert any(name.endswith("dot.env") for name in pack.namelist())
        assert not any(b"private" in pack.read(name) for name in pack.namelist())


@pytest.mark.parametrize("name", ["app.env", "dot.env"])
def test_pack_refuses_a_variable_that_no_service_reads(program, name):
    write_files(program.folder / "labs/shop", {
        "a.md": "---\ntitle: A\nsandbox: { compose: compose.yaml }\n---\n\n## Read {.reading}\n\nText.\n",
        "compose.yaml": json.dumps({"services": {"db": {"image": "mongo:${TAG:-8}", "env_file": "app.env"}}}),
        "app.env": "MONGO_INITDB_DATABASE=shop\n"})
    program.output("pack", "-o", "clean.labs")
    write_files(program.folder / "labs/shop", {name: "PAYMENT_KEY=private\n"})
    result = program.run("pack", "-o", "secret.labs")
    assert result.returncode == 1
    assert "PAYMENT_KEY" in result.stdout + result.stderr
    assert not (program.folder / "secret.labs").exists()


def test_a_name_that_two_files_have_is_copied_only_where_it_is_read(program):
    db = {"image": "mongo", "command": "--replSet r", "env_file": ["first.env", "db.env"], "volumes": ["./app.env:/app.env"]}
    files = {name: "MONGO_INITDB_DATABASE=private\n" for name in (".env", "first.env", "app.env", "other.env")}
    _, copies = convert(program, {"db": db}, files | {"db.env": "MONGO_INITDB_DATABASE=shop\n"}, "cat other.env")
    assert copies["db.env"] == "MONGO_INITDB_DATABASE=shop\n"
    assert "dot.env" not in copies
    assert "private" not in "".join(copies.values())


def test_a_conversion_keeps_the_projects_name_and_names_the_files_that_it_leaves_out(program):
    files = {".env": "COMPOSE_PROJECT_NAME=store\nCOMPOSE_FILE=compose.yaml:more.yaml\n", "compose.override.yaml": "services: {}\n"}
    report, copies = convert(program, {"db": {"image": "mongo", "command": "--replSet r"}}, files)
    assert copies["dot.env"] == "COMPOSE_PROJECT_NAME=store\n"
    assert "`compose.override.yaml` is left out" in report
    assert "COMPOSE_FILE is left out" in report
