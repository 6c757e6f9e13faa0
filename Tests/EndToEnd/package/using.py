"""What a user does with an installed program, and what the tests of packages share."""

import contextlib
import http.cookiejar
import json
import subprocess
import sys
import time
import urllib.parse
import urllib.request
from pathlib import Path

SOURCES = Path(__file__).resolve().parent.parent.parent
LAB = "scale-out/overview"
PLAYED = ":next\n".join([":solution run\n:check\n"] * 3)
TIMEOUT_SECONDS = 120


def fail(message: str):
    sys.exit(f"package: FAILED, {message}")


def output(*command, **options) -> str:
    words = [str(word) for word in command]
    result = subprocess.run(words, capture_output=True, text=True, **options)
    if result.returncode != 0:
        fail(f"{' '.join(words)} exits with {result.returncode}:\n{result.stdout[-2000:]}{result.stderr[-2000:]}")
    return result.stdout


def expect(text: str, *parts: str):
    for part in parts:
        if part not in text:
            fail(f"\"{part}\" is missing in:\n{text}")


def play(run):
    """Solves a lab at the terminal, submits it and verifies it."""
    expect(run("shardlab", "list"), LAB)
    expect(run("shardlab", "run", LAB, "--learner", "ada", "--plain", typed=PLAYED), "The lab is done")
    run("shardlab", "submit", LAB, "--learner", "ada", "-o", "ada.submission")
    expect(run("shardlab", "verify", "ada.submission"), "3 of 3 steps passed")


@contextlib.contextmanager
def serving(command: list, url: str, **options):
    """Runs a server or a proxy that is ready at `url`, and stops it with SIGTERM."""
    process = subprocess.Popen([str(word) for word in command], stdout=subprocess.DEVNULL, **options)
    try:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not is_ready(url):
            if process.poll() is not None or time.monotonic() > deadline:
                fail(f"{url} does not become ready: {command}")
            time.sleep(0.1)
        yield process
    finally:
        process.terminate()
        process.wait(TIMEOUT_SECONDS)


def is_ready(url: str) -> bool:
    try:
        return browser().open(url + "readyz", timeout=TIMEOUT_SECONDS).status == 200
    except OSError:
        return False


def browser() -> urllib.request.OpenerDirector:
    cookies = urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar())
    return urllib.request.build_opener(urllib.request.ProxyHandler({}), cookies)


def visit(url: str):
    """Joins the class and enters a command, which needs a worker. The key set needs OpenSSL."""
    client = browser()

    def ask(path: str, **form: str) -> str:
        body = urllib.parse.urlencode(form).encode() if form else None
        return client.open(url + path, body, TIMEOUT_SECONDS).read().decode()

    ask("name", name="bo")
    ask(f"labs/{LAB}", n="0", do="line", line="1234 * 1001")
    expect(ask(f"labs/{LAB}"), "1235234")
    expect(json.loads(ask("lti/jwks"))["keys"][0]["alg"], "RS256")
