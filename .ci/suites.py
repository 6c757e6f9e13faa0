"""The test suites of each level, longest first."""

import os
from dataclasses import dataclass, field
from pathlib import Path

PROGRAM = ".build/release/shardlab"
SWIFT_TESTS = ".build/release/ShardLabPackageTests.xctest"
# `shardlab test` only warns of this.
UNACCEPTED_RISK = r'(?m)^.*: risk ".*'
# `make test` proves these labs, and `make test-integration` the others.
QUICK_LABS = [
    "scale-out/overview", "scale-up/overview", "mongodb/documents", "mongodb/removing-a-shard", "patterns/cap",
    "elastic/transactions",
]
# `make test-integration` tests these with a second seed.
RESEEDED_LABS = ["scale-out/overview", "mongodb/queries", "patterns/caching"]


@dataclass(frozen=True)
class Suite:
    """The first word of `command` is a path in the checkout, or a tool that may be missing."""

    name: str
    command: list[str]
    environment: dict[str, str] = field(default_factory=dict)
    # A regular expression for a line of output that fails the suite, whatever its exit code.
    forbidden: str | None = None


def scripts(interpreter: str) -> list[str]:
    """Scripts have no extension, so they are found by their shebang line."""
    found: list[str] = []
    for path in sorted([*Path(".ci").rglob("*"), *Path("Tests").rglob("*")]):
        if path.is_file() and os.access(path, os.X_OK):
            first = path.read_bytes().partition(b"\n")[0]
            if first.startswith(b"#!") and first.endswith(interpreter.encode()):
                found.append(str(path))
    return found


def other_labs() -> list[str]:
    files = [file for file in sorted(Path("labs").glob("*/*.md")) if file.parent.name != "courses"]
    names = [f"{file.parent.name}/{file.stem}" for file in files]
    return [name for name in names if name not in QUICK_LABS and not name.endswith((".test", "/enhancements"))]


def pytest(name: str, *arguments: str) -> Suite:
    """Arguments that start with a slash are paths in Tests/EndToEnd."""
    words = [f"Tests/EndToEnd{word}" if word.startswith("/") else word for word in arguments]
    return Suite(name, ["pytest", "--quiet", "--durations=10", *words])


def seeded(name: str, variable: str, default: int, *command: str) -> Suite:
    return Suite(name, [PROGRAM, *command, "--seeds", os.environ.get(variable, str(default))])


def lint() -> list[Suite]:
    return [
        Suite("swift-format", "swift format lint --strict --recursive --parallel Package.swift Sources Tests".split()),
        Suite("ruff", ["ruff", "check", "--no-cache", ".ci", "Sources/Python", "Tests", *scripts("python3")]),
        Suite("mypy", "mypy --strict --python-version 3.10 --cache-dir .build/mypy Sources/Python/shardlab".split()),
        Suite("bundle", [".ci/bundle", "--check"]),
        Suite("shellcheck", ["shellcheck", *scripts("sh")]),
        Suite("oxlint", ["oxlint", "--deny-warnings", "Sources", "Tests"]),
        Suite("biome", ["biome", "format"]),
    ]


def strict(name: str, *labs: str) -> Suite:
    return Suite(name, [PROGRAM, "test", *labs, "--strict"], forbidden=UNACCEPTED_RISK)


def swift_and_labs(*labs: str, **environment: str) -> list[Suite]:
    return [
        Suite("swift", [SWIFT_TESTS, "--testing-library", "swift-testing"], environment),
        strict("labs", *labs),
        Suite("labs-lint", [PROGRAM, "lint", "labs"]),
    ]


def simulation(labs: list[str], per_lab: int, swarm: int, elastic: int, fuzz: int) -> list[Suite]:
    """The integers are numbers of seeds."""
    return [
        seeded("labs-seeds", "LAB_SEEDS", per_lab, "test", *labs),
        seeded("swarm", "SWARM_SEEDS", swarm, "bench", "swarm"),
        seeded("elastic-swarm", "ELASTIC_SEEDS", elastic, "bench", "elastic-swarm"),
        seeded("fuzz", "FUZZ_SEEDS", fuzz, "bench", "fuzz"),
    ]


def quick() -> list[Suite]:
    # Collecting the other folders needs the packages of the integration tests.
    folders = ["/wire", "/wheel", "/durability", "/editors", "/release", "/manual", "/tooling"]
    folders += ["/authoring", "/exercises", "/lessons/test_on_call.py"]
    return [*swift_and_labs(*QUICK_LABS), pytest("end-to-end", "-m", "quick", *folders), *lint()]


def integration() -> list[Suite]:
    folders = "browser release lti stores conformance package durability servers wheel wire editors".split()
    return [
        strict("labs-other", *other_labs()),
        *(pytest(name, f"/{name}", "-m", "not quick") for name in folders),
        *simulation(RESEEDED_LABS, 2, 100, 15, 150),
    ]


def everything() -> list[Suite]:
    folders = "stores lti wire servers package wheel durability editors release manual lessons tooling".split()
    folders += ["authoring", "exercises"]
    return [
        *swift_and_labs("labs", SHARDLAB_TEST_ALL="1"),
        pytest("browser-steps", "/browser", "--all", "-k", "every_step"),
        pytest("browser-cards", "/browser", "--all", "-k", "every_card"),
        pytest("browser", "/browser", "--all", "-k", "not every_step and not every_card"),
        *(pytest(name, f"/{name}", "--all") for name in folders),
        pytest("mongodb-generated", "/conformance/mongodb", "--all", "-k", "generated"),
        pytest("mongodb-scenarios", "/conformance/mongodb", "--all", "-k", "not generated"),
        *(pytest(f"pymongo-{part}", "/conformance/pymongo", "--all", "-k", f"part{part}") for part in (1, 2, 3)),
        pytest("applications", "/conformance/applications", "--all"),
        pytest("drivers", "/conformance/drivers", "--all"),
        *simulation(["labs"], 20, 2000, 500, 2000),
        *lint(),
    ]


LEVELS = {"lint": lint, "quick": quick, "integration": integration, "all": everything}
