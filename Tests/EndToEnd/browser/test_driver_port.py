"""A lab's page while a program sends commands to the driver port."""

import re
import socket
import struct

import pytest
from support.browser import LEARNER
from support.waiting import TIMEOUT

from .samples import serve

LAB = "/labs/mongodb/safe-writes"


def count_messages(port: int):
    """Sends {count: "inbox"} as an OP_MSG, and waits for the reply."""
    fields = b"".join(
        b"\x02" + key + b"\0" + struct.pack("<i", len(value) + 1) + value + b"\0"
        for key, value in [(b"count", b"inbox"), (b"$db", b"bank")])
    body = bytes(5) + struct.pack("<i", len(fields) + 5) + fields + b"\0"
    with socket.create_connection(("127.0.0.1", port), timeout=TIMEOUT) as connection:
        connection.sendall(struct.pack("<4i", len(body) + 16, 1, 0, 2013) + body)
        assert connection.recv(4), "The driver port closed the connection."


@pytest.mark.slow
def test_external_commands(browser, program):
    """A learner can see on the page what their own program has sent."""
    with serve(program, "--driver-port", "0") as site:
        person = browser.person(site.address, LEARNER)
        person.open(LAB)
        note = person.page.locator("#driver-port")
        assert person.sees(note), "The page does not show the connection string."
        port = int(re.search(r"mongodb://127\.0\.0\.1:(\d+)", note.inner_text())[1])
        person.field("Command").fill("audit(")
        for _ in range(3):
            count_messages(port)
        person.page.get_by_role("log").get_by_text("3 commands: 3 count.").wait_for()
        assert len(person.answers) == 1, f"The commands are not one entry: {person.answers}"
        assert person.field("Command").input_value() == "audit(", "The update has removed what was typed."
        person.type("audit()")
        assert "MISSING" in person.answers[-1], f"A typed command does not run: {person.status}"
        person.second_window().open("/sandbox")
        person.page.bring_to_front()
        note.get_by_text("another lab").wait_for()
