"""`shardlab sandbox --control`: the admin command on standard input."""

import json
import subprocess

import pytest
from support.waiting import TIMEOUT

SANDBOX = ("sandbox", "--port", 0, "--control")


def replies(program, lines, *options):
    """The sandbox must exit with status 0 at the end of the input."""
    output = program.output(*SANDBOX, "--json", *options, input="".join(f"{line}\n" for line in lines))
    return [json.loads(line) for line in output.splitlines()[1:]]


def command(method, *arguments):
    return json.dumps({"shardlab": method, "arguments": arguments})


@pytest.mark.parametrize("options", [[], ["--web"], ["--user", "ann", "--password", "secret"]], ids=" ".join)
def test_commands_work_while_the_only_router_is_down(program, options):
    lines = [command("faults.kill", "mongos"), command("wait", "48h"), command("faults.list")]
    killed, waited, listed = replies(program, lines, "--date", "2030-05-06", *options)
    assert waited["now"]["$date"].startswith("2030-05-08T")
    assert listed["result"] == [killed["result"]]


@pytest.mark.slow
def test_a_bad_line_gets_an_error_and_the_next_one_runs(program):
    bad = ["", "wait 5s", "[]", '{"ping": 1}', "[" * 5000, command("save", "x" * 2_000_000)]
    *errors, last = replies(program, [*bad, command("faults.list")])
    assert [error["codeName"] for error in errors] == ["FailedToParse"] * len(bad)
    assert last["result"] == []


@pytest.mark.slow
def test_exits_on_a_signal_while_the_input_is_open(program):
    with program.start(*SANDBOX, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        print(command("faults.list"), file=process.stdin, flush=True)
        assert process.stdout.readline().startswith("mongodb://")
        assert json.loads(process.stdout.readline())["ok"] == 1
        process.terminate()
        assert process.wait(TIMEOUT) == 0
