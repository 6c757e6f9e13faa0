"""No message repeats a password, however the URL is mistyped or misplaced."""

import json
import os
import pty
import select
import socket

from case import LIMIT_SECONDS, SOLUTION, StoreCase, without_password
from postgres import PASSWORD

# It is bound but does not listen, so connections to it are refused.
RESERVED = socket.socket()
RESERVED.bind(("127.0.0.1", 0))
PORT = RESERVED.getsockname()[1]
CLOSED = f"127.0.0.1:{PORT}"

# The two halves of a password.
FIRST, SECOND = "alpha", "omega"
MALFORMED = [
    *(f"postgres://me:{FIRST}{sign}{SECOND}@{CLOSED}/db" for sign in ("@", "/", "?", "%", "%00", "\n", "/x?y=")),
    f"postgres://127.0.0.1:{FIRST}", f"postgres://[::1:{FIRST}/db", f"postgres://{CLOSED}/db?password={FIRST}&{SECOND}",
    f"postgres://{CLOSED}/db?password={FIRST}@{SECOND}", f"postgres://{CLOSED}/db?password={FIRST}={SECOND}",
    f"postgress://me:{FIRST}@{CLOSED}/db", f"postgres:/me:{FIRST}@{CLOSED}/db",
    f"jdbc:postgresql://{CLOSED}/db?password={FIRST}", f"env:postgres://me:{FIRST}@{CLOSED}/db",
    f"host=127.0.0.1 port={PORT} password={FIRST}",
]
UNREACHABLE = [
    f"postgres://me:{FIRST}%40{SECOND}@{CLOSED}/db", f"postgresql://{CLOSED}/db?password={FIRST}",
    f"postgres://{CLOSED}/db?sslmode=disable&%70assword={FIRST}&sslpassword={SECOND}",
]


def commands(command: dict, words: tuple = ()):
    """The words and the options of each command, from the parser's description of itself."""
    if subcommands := command.get("subcommands"):
        for child in subcommands:
            yield from commands(child, (*words, child["commandName"]))
    else:
        yield words, {name["name"] for argument in command["arguments"] for name in argument.get("names", [])}


class Passwords(StoreCase):
    def check(self, *words, **options) -> str:
        result = self.call(*words, **options)
        self.assertNotRegex(result.stdout + result.stderr, f"{FIRST}|{SECOND}", words)
        return result.stderr

    def test_usage_errors_of_all_commands(self):
        described = json.loads(self.call("--experimental-dump-help").stdout)["command"]
        for words, options in commands(described):
            if "data-dir" in options:
                self.assertIn("store", options, words)
            if words != ("help",):
                self.check(*words, *UNREACHABLE, f"postgress://me:{FIRST}@{CLOSED}/db", status=2)

    def test_malformed_urls(self):
        for url in MALFORMED + UNREACHABLE:
            with self.subTest(url):
                error = self.check("progress", "--store", url, status=2)
                self.assertEqual("Cannot reach" in error, url in UNREACHABLE, error)
                self.check("progress", "--json", env={"SHARDLAB_STORE": url}, status=2)
                self.check("version", url, status=2)

    def test_urls_in_the_wrong_place(self):
        self.solve("Ada", "--data-dir", "data")
        for url in (UNREACHABLE[0], f"postgress://me:{FIRST}@{CLOSED}/db"):
            for words in (
                [url], ["run", url], ["add", url], ["verify", url], ["verify", "data", url], ["serve", "--port", url],
                ["run", "sample/item", "--data-dir", url], ["store", "copy", "data", url], ["store", "copy", url, "new"],
            ):
                self.check(*words, status=2)
        self.check("store", "copy", "data", f"me:{FIRST}@{CLOSED}/db", status=2)
        self.assertEqual(sorted(os.listdir(self.folder)), ["data", "home", "labs"])

    def test_terminal_asks_for_a_missing_password_and_has_history(self):
        main, terminal = pty.openpty()
        self.addCleanup(os.close, main)
        words = ["run", "sample/item", "--learner", "Ada", "--store", without_password(self.url)]
        process = self.start(
            *words, env={"TERM": "xterm"}, stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True)
        os.close(terminal)
        shown = ""
        for prompt, line in (("Password for", PASSWORD), ("shop>", SOLUTION), ("acknowledged", ":quit")):
            while prompt not in shown:
                self.assertTrue(select.select([main], [], [], LIMIT_SECONDS)[0], shown)
                shown += os.read(main, 1 << 16).decode(errors="replace")
            os.write(main, line.encode() + b"\n")
        process.wait(LIMIT_SECONDS)
        self.assertNotIn(PASSWORD, shown)
        [history] = self.default_folder.iterdir()
        self.assertIn(SOLUTION, history.read_text())
        self.call("learners", "forget", "Ada", "--store", self.url)
        self.assertFalse(history.exists())
