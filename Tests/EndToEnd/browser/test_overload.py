"""A server that has more long inputs than cores."""

import concurrent.futures
import os

import pytest
from support.browser import LEARNER
from support.learners import Learner
from support.waiting import eventually

from .samples import ENDLESS, SHARED, TRAFFIC, serve


def open_sandboxes(server, count):
    """A page that is requested while the first input is still creating the sandbox waits for that input to end."""
    others = [Learner(f"Other {number}", "sandbox").enter(server) for number in range(count)]
    for other in others:
        other.page()
    return others


def test_queued_input_is_announced(learner):
    person = learner()
    person.open("/sandbox")
    assert person.page.request.get("/sandbox/queue").text() == ""
    held = []
    person.page.route("**/sandbox?start=*", lambda route: held.append(route))
    person.page.route("**/sandbox/queue?*", lambda route: route.fulfill(body="Your input is queued."))
    person.field("Command").fill("6 * 7")
    person.button("Run").last.click()
    person.page.wait_for_selector("#status.shown:has-text('is queued')")
    held[0].continue_()
    person.wait()
    assert "42" in person.status


@pytest.mark.slow
def test_playback_is_offered_when_the_server_is_busy(browser, program):
    """The learner sees the result at once, and the playback waits its turn when they ask for it."""
    count = max(4, len(os.sched_getaffinity(0)))
    with concurrent.futures.ThreadPoolExecutor(count) as pool, serve(program, *SHARED, workers=1) as server:
        person = browser.person(server.address, LEARNER, reduced_motion="no-preference")
        person.open("/sandbox")
        others = open_sandboxes(server, count)
        inputs = [pool.submit(other.press, "line", status=None, line=ENDLESS) for other in others]
        eventually(lambda: all(other.has_running_input() for other in others), "the endless inputs to run")

        person.type('wait("1m")')
        person.page.get_by_text("The server is busy. Press Play").wait_for()
        assert person.clock == "0:16:00"
        assert not person.page.locator("#sandbox[data-unfinished]").count(), "The result is hidden."
        person.button("Play").click()
        slider = person.page.get_by_role("slider", name="Time")
        eventually(lambda: person.page.request.get("/sandbox/queue").text() or slider.count(), "the playback's request")

        for other in others:
            other.press("stop", status=200)
        assert [stopped.result().status for stopped in inputs] == [409] * count
        slider.wait_for()


@pytest.mark.slow
def test_queued_input_runs_once_when_the_overload_ends(browser, program):
    count = 3 * len(os.sched_getaffinity(0)) + 2
    with concurrent.futures.ThreadPoolExecutor(count) as pool, serve(program, *SHARED, workers=1) as server:
        person = browser.person(server.address, LEARNER, reduced_motion="reduce")
        person.open("/sandbox")
        others = open_sandboxes(server, count)
        inputs = [pool.submit(other.press, "line", status=None, line=ENDLESS) for other in others]
        eventually(lambda: any(other.page("/queue") for other in others), "an input to be queued")

        person.type("6 * 7")
        assert "42" in person.status and person.clock == "0:15:00"
        person.field("Command").fill(f'{TRAFFIC}; wait("2h")')
        person.button("Run").last.click()
        person.page.wait_for_selector("#status.shown:has-text('is queued')")

        # On a fast machine, the first inputs can reach the shell's limit on steps before they are stopped.
        stops = [other.press("stop", status=None).status for other in others]
        outcomes = {(stop, sent.result().status) for stop, sent in zip(stops, inputs)}
        assert outcomes - {(303, 303)} == {(200, 409)}
        person.wait()
        assert len(person.answers) == 2 and person.clock == "2:15:00"
        assert "is queued" not in person.status
