"""Reads the output of a suite, and prints the summary of a run."""

import re
from collections import Counter
from dataclasses import dataclass, field
from enum import Enum

SKIPPED_IN_PYTEST = re.compile(r"SKIPPED \[(?P<count>\d+)\] \S+: (?P<reason>.*)")
SKIPPED_IN_SWIFT = re.compile(r'➜ Test .*? skipped(?:\.|: "(?P<reason>.*)")$')
# pytest's summary, pytest's progress, and Swift Testing.
FAILED_TEST = re.compile(r"(FAILED|ERROR) \S+::|[.sxX]*[FE][.sxXFE]*( +\[ *\d+%\])?$|✘ ")
PASSED_OR_SKIPPED_TEST = re.compile(r"[✔➜] ")
# The arguments of a test case can span several lines.
STARTED_TEST = re.compile(r"^◇ .*? started\.$", re.DOTALL | re.MULTILINE)


class Status(Enum):
    PASSED = "ok"
    FAILED = "FAILED"
    SKIPPED = "skipped"
    # The deadline passed while the suite was running, or before it started.
    STOPPED = "stopped"
    LEFT_OUT = "left out"


@dataclass(frozen=True)
class Result:
    name: str
    status: Status
    summary: str
    seconds: float | None = None
    cpu_seconds: float = 0
    skipped_tests: Counter[str] = field(default_factory=Counter)

    def __str__(self) -> str:
        times = "" if self.seconds is None else f"{self.seconds:.0f} s {self.cpu_seconds:5.0f} s CPU"
        return f"{self.status.value:<8}  {self.name:<18} {times:>18}  {self.summary[:110]}".rstrip()


class Output:
    def __init__(self, text: str) -> None:
        self.lines: list[str] = [line for line in STARTED_TEST.sub("", text).splitlines() if line.strip()]

    @property
    def summary(self) -> str:
        return "".join(self.lines[-1:])

    @property
    def has_failed_test(self) -> bool:
        return any(FAILED_TEST.match(line) for line in self.lines)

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
    names = {status: [result.name for result in results if result.status == status] for status in Status}
    passed = names.pop(Status.PASSED)
    parts = [f"{len(passed)} of {len(results)} passed"]
    parts += [f"{status.value.lower()}: {' '.join(names[status])}" for status in names if names[status]]
    cpu_seconds = sum(result.cpu_seconds for result in results)
    total = Result("total", Status.FAILED if names[Status.FAILED] else Status.PASSED, "", seconds, cpu_seconds)
    print(f"{total}  {'; '.join(parts)}", flush=True)
