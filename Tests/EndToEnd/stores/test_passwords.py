"""No message repeats a password, however the URL is mistyped or misplaced."""

import json
import os
import pty
import select

import pytest
from support.learners import LAB, SOLUTION
from support.postgres import PASSWORD
from support.waiting import TIMEOUT

from .commands import without_password

# In these templates, "alpha" and "omega" are the two halves of a password.
HOST = "127.0.0.1:{port}"
MISTYPED = f"postgress://me:alpha@{HOST}/db"
MALFORMED = [
    *(f"postgres://me:alpha{sign}omega@{HOST}/db" for sign in ("@", "/", "?", "%", "%00", "\n", "/x?y=")),
    "postgres://127.0.0.1:alpha", "postgres://[::1:alpha/db", f"postgres://{HOST}/db?password=alpha&omega",
    f"postgres://{HOST}/db?password=alpha@omega", f"postgres://{HOST}/db?password=alpha=omega",
    MISTYPED, f"postgres:/me:alpha@{HOST}/db", f"jdbc:postgresql://{HOST}/db?password=alpha",
    f"env:postgres://me:alpha@{HOST}/db", "host=127.0.0.1 port={port} password=alpha",
]
UNREACHABLE = [
    f"postgres://me:alpha%40omega@{HOST}/db", f"postgresql://{HOST}/db?password=alpha",
    f"postgres://{HOST}/db?sslmode=disable&%70assword=alpha&sslpassword=omega",
]


def refusal_without_password(program, *arguments, env=None):
    result = program.run(*arguments, env=env)
    assert result.returncode == 2, (arguments, result.stderr)
    for half in ("alpha", "omega"):
        assert half not in result.stdout + result.stderr, arguments
    return result.stderr


def commands(command, words=()):
    """The words and the options of each command, from the parser's description of itself."""
    if subcommands := command.get("subcommands"):
        for child in subcommands:
            yield from commands(child, (*words, child["commandName"]))
    else:
        yield words, {name["name"] for argument in command["arguments"] for name in argument.get("names", [])}


def test_usage_errors_of_all_commands(program, closed_port):
    urls = [template.format(port=closed_port) for template in [*UNREACHABLE, MISTYPED]]
    for words, options in commands(json.loads(program.output("--experimental-dump-help"))["command"]):
        # `store copy` takes its stores as arguments.
        if "data-dir" in options and words != ("store", "copy"):
            assert "store" in options, words
        # These two accept any words.
        if words not in [("help",), ("docs",)]:
            refusal_without_password(program, *words, *urls)


@pytest.mark.parametrize("template", MALFORMED + UNREACHABLE)
def test_unusable_url(program, closed_port, template):
    url = template.format(port=closed_port)
    error = refusal_without_password(program, "progress", "--store", url)
    assert ("Cannot reach" in error) == (template in UNREACHABLE), error
    refusal_without_password(program, "progress", "--json", env={"SHARDLAB_STORE": url})
    refusal_without_password(program, "version", url)


def test_url_in_the_wrong_place(program, closed_port):
    program.solve("Ada", "--data-dir", "data")
    for url in (UNREACHABLE[0].format(port=closed_port), MISTYPED.format(port=closed_port)):
        for arguments in (
            [url], ["run", url], ["add", url], ["verify", url], ["verify", "data", url], ["serve", "--port", url],
            ["run", LAB, "--data-dir", url], ["store", "copy", "data", url], ["store", "copy", url, "new"],
        ):
            refusal_without_password(program, *arguments)
    refusal_without_password(program, "store", "copy", "data", f"me:alpha@127.0.0.1:{closed_port}/db")
    assert set(os.listdir(program.folder)) <= {".local", "data", "labs"}


def test_terminal_asks_for_a_missing_password_and_has_history(program, start, url, request):
    main, terminal = pty.openpty()
    request.addfinalizer(lambda: os.close(main))
    process = start(
        "run", LAB, "--learner", "Ada", "--store", without_password(url), env={"TERM": "xterm"},
        stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True)
    os.close(terminal)
    shown = ""
    for prompt, line in (("Password for", PASSWORD), ("shop>", SOLUTION), ("acknowledged", ":quit")):
        while prompt not in shown:
            assert select.select([main], [], [], TIMEOUT)[0], f"timed out waiting for {prompt}: {shown}"
            shown += os.read(main, 1 << 16).decode(errors="replace")
        os.write(main, line.encode() + b"\n")
    process.wait(TIMEOUT)
    assert PASSWORD not in shown
    [history] = program.default_data_folder.iterdir()
    assert SOLUTION in history.read_text()
    program.output("learners", "delete", "Ada", "--store", url)
    assert not history.exists()
