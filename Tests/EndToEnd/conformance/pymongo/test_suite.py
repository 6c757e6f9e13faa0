#!/usr/bin/env python3
"""Runs pymongo's own test suite against `shardlab sandbox`. See README.md."""

import argparse
import collections
import fnmatch
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PYTHON = ROOT / ".build/tools/python/bin/python"
SUITE = ROOT / ".build/tools/pymongo-tests"
MODULES = [
    "test_crud_unified", "test_crud_v1", "test_collection", "test_cursor", "test_bulk", "test_client_bulk_write",
    "test_session", "test_sessions_unified", "test_transactions", "test_transactions_unified",
    "test_retryable_reads", "test_retryable_reads_unified", "test_retryable_writes", "test_retryable_writes_unified",
    "test_change_stream", "test_causal_consistency", "test_read_concern", "test_read_write_concern_spec",
    "test_database", "test_run_command", "test_comment", "test_collation", "test_command_monitoring",
    "test_gridfs_bucket", "test_gridfs_spec",
]
SAMPLE = 150
REQUIRED_PERCENT = 98


def namespace_command() -> list[str] | None:
    """The prefix that runs a program in a new network namespace; prints why if there is none."""
    for command in (["unshare", "--net"], ["unshare", "--net", "--map-root-user"]):
        try:
            attempt = subprocess.run([*command, "true"], capture_output=True, text=True)
        except OSError as error:
            reason = str(error)
            break
        if attempt.returncode == 0:
            return command
        reason = attempt.stderr.strip()
    print(f"pymongo's suite: skipped, because no network namespace can be created ({reason})")
    return None


def run_workers(namespace: list[str], job: dict, workers: int, log: Path) -> list[dict]:
    """The results of all tests of a job, sorted by name. They are appended to `log` as they finish."""
    log.write_text("")
    # The suite reads its servers, credentials and options from the environment.
    environment = {name: os.environ[name] for name in ("PATH", "TMPDIR", "LD_LIBRARY_PATH") if name in os.environ}
    environment |= {"DB_IP": "localhost", "DB_PORT": "27017", "PYTHONDONTWRITEBYTECODE": "1"}
    with tempfile.TemporaryFile("w+") as output:
        processes = []
        try:
            for worker in range(workers):
                call = [*namespace, PYTHON, HERE / "worker.py"]
                process = subprocess.Popen(
                    call, cwd=SUITE, env=environment, stdin=subprocess.PIPE, stdout=output, stderr=output, text=True
                )
                processes.append(process)
                with process.stdin:
                    json.dump(job | {"worker": worker, "workers": workers, "results": str(log)}, process.stdin)
            codes = [process.wait() for process in processes]
        finally:
            for process in processes:
                process.terminate()
                process.wait()
        if any(codes):
            output.seek(0)
            sys.exit(f"{output.read()[-6000:]}\nA worker failed.")
    return sorted(map(json.loads, log.read_text().splitlines()), key=lambda result: result["name"])


def listed(section: str) -> dict[str, str]:
    """Reasons by the pattern of the tests' names."""
    reasons = json.loads((HERE / "known-failures.json").read_text())[section]
    return {pattern: reason for reason, patterns in reasons.items() for pattern in patterns}


def matches(name: str, patterns) -> bool:
    return any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)


def show(result: dict, label: str, is_verbose: bool):
    reason = result["reason"].strip()
    lines = reason.splitlines() if is_verbose else reason.splitlines()[-1:]
    print(f"{label}: {result['name']}", *(f"    {line if is_verbose else line[:300]}" for line in lines), sep="\n")


def report(results: list[dict], on_real: list[dict] | None, is_whole: bool, is_verbose: bool) -> bool:
    """Prints what is unexpected and a summary; false if the run has failed."""
    known, also_real = listed("pass on a real router"), listed("fail on a real router too")
    passing_there = {result["name"] for result in on_real or [] if result["outcome"] == "passed"}
    counts = collections.Counter(result["outcome"] for result in results)
    unexpected = missed = 0
    for result in results:
        name, outcome = result["name"], result["outcome"]
        if outcome == "passed":
            if matches(name, known):
                print(f"Listed in known-failures.json, but passed: {name}")
            continue
        if on_real is None:
            passes_there = matches(name, known) or outcome == "failed" and not matches(name, also_real)
        else:
            passes_there = name in passing_there
        missed += passes_there
        if not matches(name, known) and (passes_there or outcome == "failed" and not matches(name, also_real)):
            unexpected += 1
            show(result, outcome.upper() + ("" if passes_there else ", and does not pass on a real router"), is_verbose)
    percent = 100 * counts["passed"] / max(1, counts["passed"] + missed)
    print(
        f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped, {unexpected} unexpected; "
        f"{percent:.1f} % of the {counts['passed'] + missed} that pass here or on a real router"
    )
    return counts["passed"] > 0 and not unexpected and (percent >= REQUIRED_PERCENT or not is_whole)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("filters", nargs="*", metavar="TEXT", help="run all tests whose names contain one of these")
    parser.add_argument("--all", action="store_true", help=f"run every test instead of a sample of {SAMPLE}")
    parser.add_argument("--seed", type=int, default=1, help="chooses the sample")
    parser.add_argument("--real", action="store_true", help="run the tests that fail or are skipped again on MongoDB")
    parser.add_argument("--jobs", type=int, default=min(4, 2 * os.cpu_count()), help="sandboxes that run at once")
    parser.add_argument("--program", default=os.environ.get("SHARDLAB", ROOT / ".build/release/shardlab"))
    parser.add_argument("--verbose", action="store_true", help="print whole tracebacks")
    options = parser.parse_args()
    if not (SUITE / "installed").exists():
        sys.exit("pymongo's tests are not installed. Run .ci/setup test.")
    if not (namespace := namespace_command()):
        return 0
    logs = ROOT / ".build/logs"
    logs.mkdir(parents=True, exist_ok=True)
    # A filter that starts with a module's name saves loading the others.
    modules = [module for module in MODULES if any(text.startswith(module + ".") for text in options.filters)]
    is_narrow = options.filters and all(text.partition(".")[0] in modules for text in options.filters)
    job = {
        "program": str(Path(options.program).resolve()), "real": False, "modules": modules if is_narrow else MODULES,
        "filters": options.filters or [""], "names": None, "seed": options.seed,
        "sample": None if options.all or options.filters else SAMPLE,
    }
    results = run_workers(namespace, job, options.jobs, logs / "pymongo-sandbox.jsonl")
    on_real = None
    if options.real:
        names = [result["name"] for result in results if result["outcome"] != "passed"]
        on_real = run_workers(namespace, job | {"real": True, "names": names, "sample": None}, 1, logs / "pymongo-real.jsonl")
    return 0 if report(results, on_real, options.all and not options.filters, options.verbose) else 1


if __name__ == "__main__":
    sys.exit(main())
