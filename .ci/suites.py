"""The test suites of each level, longest first."""

import os
import re
from dataclasses import dataclass, field, replace
from pathlib import Path

from batches import Batching
from discovery import END_TO_END, changed_labs, lab_ids, newest_release, pytest_files, scripts, swift_suites

FULL_BUILD = ".build/release"
QUICK_BUILD = ".build/quick/release"
PROGRAM = f"{FULL_BUILD}/shardlab"
# `shardlab test` only warns of this.
UNACCEPTED_RISK = r'(?m)^.*: risk ".*'
# `make test` proves these labs.
QUICK_LABS = ["mongodb/documents", "patterns/cap", "elastic/transactions"]
# `make test-integration` tests these with a second seed.
RESEEDED_LABS = ["scale-out/overview", "mongodb/queries", "patterns/caching"]
MAX_CHANGED_LABS = 2

# The required samples are regular expressions for the ids of tests. NEWEST stands for the newest release.
REQUIRED_SWIFT_TESTS = [
    "^ArchitectureTests", "^StorageTests", "^GradingTests", "/ReleasedTests/",
    "ReleasedLabsTests/", "RoleTests/",
    # Privacy
    "PrivacyTests/", "AccountTests/", "AuthorityTests/", r"\.LogTests/",
    # Access to exams and their answers
    "ExamTests/", "StartCodeTests/", "JoinTests/", "AnswerKeyTests/",
    # Grades
    "GradeModelTests/", "RegradeTests/", "WrittenPointsTests/",
]
# Each folder of Tests/EndToEnd is a suite.
REQUIRED_IN_FOLDER = {
    "browser": [
        "test_first_step.py", "test_dashboard.py", "test_privacy.py", "test_exam_release.py",
        "test_answers_that_nobody_saved", "test_a_visitor_solves_the_tour"],
    "release": ["NEWEST", "test_grades.py", "test_hosts.py", "test_work_continues_with_the_other_program"],
    "lti": ["NEWEST", "test_refusals.py", "test_grade_rises_with_each_step", "test_manual_grade"],
    "stores": ["test_commands.py"],
    "conformance": ["test_collations.py", "test_patterns.py"],
    "package": ["test_docs.py"],
    "durability": ["test_power.py"],
    "servers": ["test_journal.py"],
    "wheel": ["test_cluster.py"],
    "wire": ["test_protocol.py", "test_drivers.py"],
    "tooling": ["test_suites.py", "test_tools.py"],
    "manual": ["test_authoring.py", "test_examples.py"],
    "editors": ["test_workflow.py"],
    "authoring": ["test_converting.py"],
    "hosts": ["test_bash.py"],
    "exercise_blocks": ["test_class.py"],
    "puzzle_labs": ["test_class.py"],
    "lab_claims": [r"test_on_call\.py::test_(an_exam|a_harmful|time_spent|first_commands)"],
    "first_use": ["test_roles.py"],
}

# What a level prints after its summary.
NOT_RUN = {
    "quick": "Not run: the other Swift targets and labs, browsers, real databases, packages and swarms.\n"
    "`make test-integration` makes the full build and runs those. `make test-all` also runs the longest tests.",
}


@dataclass(frozen=True)
class Suite:
    """The first word of `command` is a path in the checkout, or a tool that may be missing."""

    name: str
    command: list[str]
    environment: dict[str, str] = field(default_factory=dict)
    # A regular expression for a line of output that fails the suite, whatever its exit code.
    forbidden: str | None = None
    # Without this, the whole suite is required.
    batching: Batching | None = None


def exactly(tests: list[str]) -> list[str]:
    return [f"^{re.escape(test)}$" for test in tests]


def pytest(name: str, *arguments: str) -> Suite:
    """Arguments that start with a slash are paths in Tests/EndToEnd."""
    words = [f"{END_TO_END}{word}" if word.startswith("/") else word for word in arguments]
    return Suite(name, ["pytest", "--quiet", "--durations=10", *words])


def pytest_folder(name: str, required: list[str]) -> Suite:
    patterns = [pattern.replace("NEWEST", re.escape(newest_release())) for pattern in required]
    batching = Batching(
        "tests", lambda: pytest_files(name), patterns, lambda tests: pytest(name, *tests).command, size=20,
        has_time_limits=True)
    return replace(pytest(name, f"/{name}"), batching=batching)


def swift(build: str, **environment: str) -> Suite:
    command = [f"{build}/ShardLabPackageTests.xctest", "--testing-library", "swift-testing"]
    batching = Batching(
        "tests", lambda: swift_suites(command), REQUIRED_SWIFT_TESTS,
        lambda tests: [*command, "--filter", f"^(?:{'|'.join(map(re.escape, tests))})"], size=250)
    return Suite("swift", command, environment, batching=batching)


def lab_tests(name: str, labs: list[str], required: list[str], *options: str) -> Suite:
    def command(some: list[str]) -> list[str]:
        return [PROGRAM, "test", *some, *options]

    batching = Batching("labs", lambda: [[lab] for lab in labs], exactly(required), command, size=1, is_silent=True)
    return Suite(name, command(labs), batching=batching)


def strict(labs: list[str]) -> Suite:
    required = changed_labs()[:MAX_CHANGED_LABS] or labs[:1]
    return replace(lab_tests("labs", labs, required, "--strict"), forbidden=UNACCEPTED_RISK)


def solutions(seeds: int) -> Suite:
    """Each rotation has seeds of its own."""
    first = int(os.environ.get("SHARDLAB_ROTATION", "0")) % 1_000_000 * 1000 + 1
    labs = lab_ids()
    return lab_tests("solutions", labs, labs[:1], "--solutions", "--seeds", str(seeds), "--from", str(first))


def seeded(name: str, variable: str, default: int) -> Suite:
    """A batch has a fifth of the seeds, up to 200. The first batch is required."""
    def command(some: list[str]) -> list[str]:
        return [PROGRAM, "bench", name, "--from", some[0], "--seeds", str(len(some))]

    seeds = [str(index + 1) for index in range(int(os.environ.get(variable, default)))]
    size = min(max(len(seeds) // 5, 1), 200)
    ranges = [seeds[start:start + size] for start in range(0, len(seeds), size)]
    batching = Batching("seeds", lambda: ranges, exactly(ranges[0]), command, size=1, is_silent=True)
    return Suite(name, command(seeds), batching=batching)


def simulation(labs: list[str], per_lab: int, swarm: int, elastic: int, fuzz: int) -> list[Suite]:
    """The integers are numbers of seeds."""
    return [
        lab_tests("labs-seeds", labs, labs[:1], "--seeds", os.environ.get("LAB_SEEDS", str(per_lab))),
        seeded("swarm", "SWARM_SEEDS", swarm),
        seeded("elastic-swarm", "ELASTIC_SEEDS", elastic),
        seeded("fuzz", "FUZZ_SEEDS", fuzz),
    ]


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


def quick() -> list[Suite]:
    program = f"{QUICK_BUILD}/shardlab"
    # Collecting the other files needs the packages of the integration tests.
    files = [str(file) for file in sorted(Path(END_TO_END).rglob("test_*.py")) if "mark.quick" in file.read_text()]
    return [
        replace(swift(QUICK_BUILD), batching=None),
        Suite("labs", [program, "test", *QUICK_LABS]),
        pytest("end-to-end", f"--program={program}", "-m", "quick and not rotating", *files),
        Suite("labs-lint", [program, "lint", "labs"]),
        *lint(),
    ]


def integration() -> list[Suite]:
    browser, *folders = (pytest_folder(name, required) for name, required in REQUIRED_IN_FOLDER.items())
    return [
        browser, swift(FULL_BUILD), strict(lab_ids()), *folders, solutions(1),
        *simulation(RESEEDED_LABS, 2, 100, 15, 150)]


def everything() -> list[Suite]:
    folders = [name for name in REQUIRED_IN_FOLDER if name not in ("browser", "conformance")]
    return [
        swift(FULL_BUILD, SHARDLAB_TEST_ALL="1"),
        strict(lab_ids()),
        Suite("labs-lint", [PROGRAM, "lint", "labs"]),
        pytest("browser-steps", "/browser", "--all", "-k", "every_step"),
        pytest("browser-cards", "/browser", "--all", "-k", "every_card"),
        pytest("browser", "/browser", "--all", "-k", "not every_step and not every_card"),
        *(pytest(name, f"/{name}", "--all") for name in folders),
        pytest("mongodb-generated", "/conformance/mongodb", "--all", "-k", "generated"),
        pytest("mongodb-scenarios", "/conformance/mongodb", "--all", "-k", "not generated"),
        *(pytest(f"pymongo-{part}", "/conformance/pymongo", "--all", "-k", f"part{part}") for part in (1, 2, 3)),
        pytest("applications", "/conformance/applications", "--all"),
        pytest("drivers", "/conformance/drivers", "--all"),
        solutions(20),
        *simulation(lab_ids(), 20, 2000, 500, 2000),
        *lint(),
    ]


LEVELS = {"lint": lint, "quick": quick, "integration": integration, "all": everything}
