"""Runs translated tests in a lab, with one process per test file."""

import json
from dataclasses import dataclass, field

from support.program import Program

from . import matching
from .translation import Line, NotApplicable, Translation

LAB = """---
title: Driver tests
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 2, replicas: 3 }
---

## Try

```step
minutes: 5
points: 0
```

The tests are played here.
"""

# Each answer is one printed line: the mark, the line's position, and a result or an error.
MARK = "@@"
PRELUDE = [
    "function tell(id, answer) { print('@@' + id + ' ' + EJSON.stringify(answer)) }",
    "function told(id, f) { const result = f(); tell(id, result === undefined ? {} : { result }); return result }",
    "function details(e) { const d = { name: e.name, message: e.message }; "
    "for (const key of ['code', 'codeName', 'errorLabels', 'errorResponse', 'result', 'partialResult', 'writeErrors', "
    "'writeConcernErrors']) "
    "{ if (e[key] !== undefined) d[key] = e[key] } return { error: d } }",
    "function nested(id, f) { try { return told(id, f) } catch (e) { tell(id, details(e)); throw e } }",
    "function indexNames(c) { try { return c.getIndexes().map(index => index.name) } catch (e) { return [] } }",
    "function play(id, f) { try { told(id, f) } catch (e) { tell(id, details(e)) } }",
]
VERSION = (8, 0)


@dataclass
class Verdict:
    """The result of a test."""

    name: str
    outcome: str
    """passed, failed or not applicable."""
    reason: str = ""
    details: list[str] = field(default_factory=list)
    """The lines that were sent, with the expected and the actual values."""


def requirement(file: dict, test: dict) -> str | None:
    """The reason why a test does not apply to this deployment, or None if it applies."""
    for requirements in (file.get("runOnRequirements"), test.get("runOnRequirements")):
        if requirements and all(unmet(one) for one in requirements):
            return unmet(requirements[0])
    return test.get("skipReason")


def unmet(one: dict) -> str | None:
    if "sharded" not in one.get("topologies", ["sharded"]):
        return "does not apply to a sharded cluster"
    if version(one.get("minServerVersion", "0")) > VERSION or version(one.get("maxServerVersion", "99")) < VERSION:
        return "does not apply to server version 8.0"
    for key in ("auth", "csfle", "serverParameters"):
        if one.get(key):
            return f"needs a server with {key}"
    return "needs a serverless instance" if one.get("serverless") == "require" else None


def version(text: str) -> tuple[int, ...]:
    return tuple(map(int, text.split(".")[:2]))


def play(program: Program, name: str, file: dict) -> list[Verdict]:
    """Runs all tests in a file."""
    verdicts: list[Verdict] = []
    planned: list[tuple[str, list[Line]]] = []
    for test in file["tests"]:
        title = f"{name}: {test['description']}"
        reason = requirement(file, test)
        try:
            if reason:
                raise NotApplicable(reason)
            planned.append((title, Translation(file, test).lines))
        except NotApplicable as error:
            verdicts.append(Verdict(title, "not applicable", str(error)))
    answers = run(program, [lines for _, lines in planned]) if planned else {}
    return verdicts + [judge(title, lines, answers.get(i, {})) for i, (title, lines) in enumerate(planned)]


def run(program: Program, tests: list[list[Line]]) -> dict[int, dict[int, list[dict]]]:
    """Sends all lines to one process; returns the answers by test and line."""
    script = list(PRELUDE)
    for number, lines in enumerate(tests):
        script.append(f"print('{MARK}test {number}')")
        script += [sent(i, line) for i, line in enumerate(lines) if line.kind != "nested"]
    (program.folder / "drivers.md").write_text(LAB)
    (program.folder / "script").write_text("\n".join(script) + "\n")
    output = program.run("run", "drivers.md", "--plain", "--script", "script", "--data-dir", "data").stdout
    answers: dict[int, dict[int, list[dict]]] = {}
    number = -1
    for line in output.splitlines():
        if not line.startswith(MARK):
            continue
        key, _, text = line[len(MARK):].partition(" ")
        if key == "test":
            number = int(text)
            answers[number] = {}
        else:
            answers[number].setdefault(int(key), []).append(json.loads(text))
    return answers


def sent(index: int, line: Line) -> str:
    if line.text.startswith("var "):
        return line.text
    body = line.text if not line.text.startswith("if ") else f"{{ {line.text} }}"
    return f"play({index}, () => {body})"


def judge(title: str, lines: list[Line], answers: dict[int, list[dict]]) -> Verdict:
    """Compares all answers of a test with what it expects."""
    verdict = Verdict(title, "passed")
    for index, line in enumerate(lines):
        problems = []
        for answer in answers.get(index, [{}] if line.kind == "nested" or line.text.startswith("var ") else [None]):
            problems += judged(line, answer)
        if line.kind == "fail point" and problems:
            return Verdict(title, "not applicable", "needs the fail point " + fail_point(line))
        verdict.details.append(line.text)
        verdict.details += [f"    {problem}" for problem in problems]
        if problems and verdict.outcome == "passed":
            verdict.outcome, verdict.reason = "failed", problems[0]
    return verdict


def is_about_the_line(error: dict) -> bool:
    """Whether the error is about an unknown method, option or name. No test expects such an error."""
    return error["name"] in ("ReferenceError", "TypeError") or " has no " in error["message"] and "code" not in error


def fail_point(line: Line) -> str:
    return line.expected["arguments"]["failPoint"]["configureFailPoint"]


def judged(line: Line, answer: dict | None) -> list[str]:
    """The mismatches between one answer and the expected result."""
    if answer is None:
        return ["the shell did not answer"]
    if line.kind == "cleanup" or line.expected.get("ignoreResultAndError"):
        return []
    error = answer.get("error")
    if error and is_about_the_line(error):
        return [f"the shell does not support the line: {error['name']}: {error['message']}"]
    if "expectError" in line.expected:
        if not error:
            return [f"expected an error, got {matching.shown(answer.get('result', matching.MISSING))}"]
        return matching.error_differences(line.expected["expectError"], error)
    if error:
        return [f"{error['name']}: {error['message']}"]
    if "expectResult" not in line.expected:
        return []
    expected = matching.mongosh_result(line.expected["expectResult"])
    return matching.differences(expected, answer.get("result", matching.MISSING), "", line.kind != "outcome")
