"""On a new machine, each program that a level of tests requires is installed before that level runs."""

import ast
import re

import pytest
from support.paths import ROOT

from .machine import PACKAGES

# Every Debian has the first five. The Swift toolchain has the next two, and the setup refuses to go on without Python.
PRESENT = {"bash", "gzip", "script", "setpriv", "unshare", "clang", "swift", "python3"}
# The programs whose package has another name.
PACKAGE_OF = {
    "cc": "gcc", "dpkg-shlibdeps": "dpkg-dev", "man": "man-db", "mongod": "mongodb", "mongodump": "mongo-tools",
    "mongoexport": "mongo-tools", "mongoimport": "mongo-tools", "mongorestore": "mongo-tools", "mongos": "mongodb",
    "node": "nodejs", "promtool": "prometheus", "redis-cli": "redis-tools", "systemd-analyze": "systemd",
}
LEVELS = ["quick", "integration", "all"]

# The stand-ins record the names of the packages, and write the files that the setup unpacks.
APT_GET = """
printf 'installed %s\\n' "$@" >>"$MACHINE/calls"
[ "$1" != download ] || touch package.deb
exec "$MACHINE/apt-get" "$@"
"""
PYTHON = """
while [ $# -gt 0 ]; do
    case $1 in
    venv) install -D "$MACHINE/bin/python3" "$2/bin/python" ;;
    -r) sed -n 's/^\\(.*\\)==.*/installed \\1/p' "$2" >>"$MACHINE/calls" ;;
    --dest) install -D /dev/null "$2/pymongo-1.tar.gz" ;;
    esac
    shift
done
"""
MICROMAMBA = 'mkdir -p "$5"; echo "installed ${8%=*}" >>"$MACHINE/calls"'


def programs_of_swift_tests():
    """Yields the first level that needs a program, and the program."""
    quick = re.search(r"let testedInQuickBuild.*?\[(.*?)\]", (ROOT / "Package.swift").read_text(), re.S)[1]
    for target in ROOT.glob("Tests/*/*Tests"):
        for file in target.rglob("*.swift"):
            for program in re.findall(r'\.requires\("(.*?)"\)', file.read_text()):
                yield "quick" if f'"{target.name}"' in quick else "integration", program


def programs_of_python_tests():
    for file in ROOT.glob("Tests/EndToEnd/**/*.py"):
        text = file.read_text()
        for node in ast.walk(ast.parse(text)) if "require(" in text else ():
            match node:
                case ast.Call(ast.Name("require"), [ast.Constant(program), ast.Constant(level)]):
                    yield level, program
                case ast.Call(ast.Name("require"), [ast.Constant(program)]):
                    yield "quick" if re.search(r"mark\.quick", text) else "integration", program


@pytest.fixture
def new_machine(machine):
    machine.remove_packages(*PACKAGES)
    (machine.path / "bin/apt-get").rename(machine.path / "apt-get")
    stand_ins = {
        "id": "echo 0", "dpkg": "", "tar": "", "apt-get": APT_GET, "python3": PYTHON,
        "micromamba": MICROMAMBA}
    for name, body in stand_ins.items():
        machine.tool(name, body)
    machine.script(machine.checkout / ".ci/test", 'echo "level $1" >>"$MACHINE/calls"')
    return machine


@pytest.mark.parametrize(("command", "levels"), [
    (".ci/run", ["quick", "integration"]), ("make test-all", ["all"])], ids=["ci", "all"])
def test_programs_are_installed_before_their_level_runs(new_machine, suites, command, levels):
    required = {*programs_of_swift_tests(), *programs_of_python_tests()}
    assert {("quick", "cmark-gfm"), ("integration", "haproxy")} <= required
    result = new_machine.run(*command.split())
    assert result.returncode == 0, result.stdout
    calls = (new_machine.path / "calls").read_text().splitlines()
    for level in levels:
        programs = {program for first, program in required if LEVELS.index(first) <= LEVELS.index(level)}
        programs |= {suite.command[0] for suite in suites["LEVELS"][level]() if "/" not in suite.command[0]}
        earlier = calls[:calls.index(f"level {level}")]
        missing = {each for each in programs - PRESENT if f"installed {PACKAGE_OF.get(each, each)}" not in earlier}
        assert not missing, f"Add these to .ci/setup for the level {level}, or their packages to PACKAGE_OF."


def test_make_test_needs_no_root_outside_ci(new_machine):
    new_machine.make("setup")
    new_machine.tool("id", "echo 1000")
    new_machine.make("test")
    assert new_machine.calls("level") == ["level quick"] and not new_machine.calls("sudo")
