"""The first lab in Debian's Firefox."""

import pytest
from support.browser import LEARNER
from support.firefox import ENTER, Firefox, launch_firefox
from support.first_lab import PATH
from support.visitor import Visitor
from support.waiting import eventually

CARD = "#text [aria-current=step]"
MAX_PRESSES = 30


def wait(firefox: Firefox) -> None:
    eventually(lambda: firefox.find("body:not(.busy) #sandbox:not([data-state=loading])"), "the response")


def press(firefox: Firefox, selector: str) -> None:
    firefox.click(selector)
    wait(firefox)


def text(firefox: Firefox, selector: str) -> str:
    return firefox.evaluate("document.querySelector(arguments[0]).innerText", selector)


def follow_cards(firefox: Firefox) -> int:
    """Presses the cards' buttons until one asks for the learner's own work. Returns the number of presses."""
    buttons = f"{CARD} :is([data-card=continue], .line:not(.ran) [value=play]), #next-card button"
    for count in range(MAX_PRESSES):
        if not firefox.find(buttons):
            return count
        press(firefox, buttons)
    raise AssertionError(f"A card does not end: {text(firefox, CARD)}")


@pytest.mark.slow
def test_first_lab(site, tmp_path):
    """A learner can write a command of several lines in Firefox, follow the cards, and finish a lab."""
    Visitor(site.port).post("/name", {"name": LEARNER})
    with launch_firefox(tmp_path / "firefox") as firefox:
        firefox.send("SetWindowRect", width=1366, height=850)
        firefox.send("Navigate", url=site.address.rstrip("/") + PATH)
        firefox.evaluate(
            "window.faults = [], onerror = onunhandledrejection = e => { faults.push(`${e.reason ?? e}`) }, 0"
        )

        firefox.type("#command", f"Math.max({ENTER}41,{ENTER}42")
        assert firefox.evaluate("command.scrollHeight <= command.clientHeight + 1"), "The field hides some lines."
        firefox.type("#command", f"){ENTER}")
        wait(firefox)
        assert text(firefox, "#entries").split() == ["Math.max(", "41,", "42)", "42"]

        for step in (1, 2, 3):
            assert follow_cards(firefox) and firefox.find("#scene svg"), f"Step {step} has no cards or no scene."
            firefox.type("#command", f":restart{ENTER}:solution run{ENTER}")
            wait(firefox)
            press(firefox, "[value=check]")
            assert f"Step {step} passed" in text(firefox, "#status")
            if step < 3:
                press(firefox, "[value=next]")
        assert firefox.evaluate("faults") == []
        firefox.click("#tasks a[href*=finish]")
        assert "Lab complete" in text(firefox, "main")
