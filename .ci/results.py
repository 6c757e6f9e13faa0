"""Reads the output of a suite, and prints the summary of a run."""

import re
from collections import Counter
from dataclasses import dataclass, field
from enum import Enum

SKIPPED_IN_PYTEST = re.compile(r"SKIPPED \[(?P<count>\d+)\] \S+: (?P<reason>.*)")
SKIPPED_IN_SWIFT = re.compile(r'➜ Test .*? skipped(?:\.|: "(?P<reason>.*)")$')
# pytest's summary, Swift Testing, and `shardlab test`.
FAILED_TEST = re.compile(r"(FAILED|ERROR) \S+::|✘ |.* \d+ of [\d,]+ tests? failed")
PASSED_OR_SKIPPED_TEST = re.compile(r"[✔➜] ")
# The arguments of a test case can span several lines.
STARTED_TEST = re.compile(r"^◇ .*? started\.$", re.DOTALL | re.MULTILINE)
STARTED_SWIFT_TEST = re.compile(r"^◇ Test (?!run |case )(.*) started\.$", re.MULTILINE)
ENDED_SWIFT_TEST = re.compile(
    r"^\S+ Test (?!run )(.*?)(?: with \d+ test cases?)? (?:passed|failed) after \d", re.MULTILINE)
PASSED_IN_PYTEST = re.compile(r"\b\d+ passed\b")
# The summary repeats this many lines about the failed tests of a suite, because a log may be cut to its end.
MAX_REPEATED_FAILURES = 4


class Status(Enum):
    PASSED = "ok"
    FAILED = "FAILED"
    SKIPPED = "skipped"


@dataclass(frozen=True)
class Result:
    name: str
    status: Status
    summary: str
    seconds: float | None = None
    cpu_seconds: float = 0
    skipped_tests: Counter[str] = field(default_factory=Counter)
    failed_tests: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        times = "" if self.seconds is None else f"{self.seconds:.0f} s {self.cpu_seconds:5.0f} s CPU"
        return f"{self.status.value:<8}  {self.name:<18} {times:>18}  {self.summary[:110]}".rstrip()


class Output:
    def __init__(self, text: str) -> None:
        self.text: str = text
        self.lines: list[str] = [line for line in STARTED_TEST.sub("", text).splitlines() if line.strip()]

    @property
    def summary(self) -> str:
        return "".join(self.lines[-1:])

    @property
    def failed_tests(self) -> list[str]:
        return [line for line in self.lines if FAILED_TEST.match(line)]

    @property
    def has_only_skipped(self) -> bool:
        has_run = ENDED_SWIFT_TEST.search(self.text) or PASSED_IN_PYTEST.search(self.text)
        return bool(self.skipped_tests) and not has_run

    @property
    def unfinished_tests(self) -> list[str]:
        """The Swift tests that have started and not ended. pytest names its running test when it is stopped."""
        return list(Counter(STARTED_SWIFT_TEST.findall(self.text)) - Counter(ENDED_SWIFT_TEST.findall(self.text)))

    @property
    def failures(self) -> list[str]:
        return [line for line in self.lines if not PASSED_OR_SKIPPED_TEST.match(line)][-200:]

    @property
    def skipped_tests(self) -> Counter[str]:
        """The number of skipped tests for each reason."""
        counts: Counter[str] = Counter()
        for line in self.lines:
            if match := SKIPPED_IN_PYTEST.match(line):
                counts[match["reason"]] += int(match["count"])
            elif match := SKIPPED_IN_SWIFT.match(line):
                counts[match["reason"] or "no reason given"] += 1
        return counts


def print_summary(results: list[Result], seconds: float) -> None:
    print()
    for reason, count in sum((result.skipped_tests for result in results), Counter()).most_common():
        print(f"Skipped {count} {'test' if count == 1 else 'tests'}: {reason}")
    for result in results:
        print(result)
        for line in result.failed_tests[:MAX_REPEATED_FAILURES]:
            print(f"{'':10}{line[:200]}")
    names = {status: [result.name for result in results if result.status == status] for status in Status}
    passed = names.pop(Status.PASSED)
    parts = [f"{len(passed)} of {len(results)} passed"]
    parts += [f"{status.value.lower()}: {' '.join(names[status])}" for status in names if names[status]]
    cpu_seconds = sum(result.cpu_seconds for result in results)
    total = Result("total", Status.FAILED if names[Status.FAILED] else Status.PASSED, "", seconds, cpu_seconds)
    print(f"{total}  {'; '.join(parts)}", flush=True)
