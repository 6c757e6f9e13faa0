"""Scenes have the figure that decides a task, and it agrees with the shell."""

import re

import pytest

STORE = """
rebalancer.configure({ strategy: "ROUND_ROBIN", partitions: 60, bandwidth: 10 })
for (const name of ["n1", "n2"]) { nodes.add(name) }
rebalancer.insert({ keys: 6000, bytes: 2000000 })
"""
USERS = 'elastic.start({ load: { shape: "steady", rate: 3400 }, objective: { latency: "2s" }, rebalance: false })'
OVERLOAD = f'nodes.add("n3"); {USERS}; rebalancer.run(); wait("40s")'


@pytest.fixture
def scene(program):
    def scene(kind, parts, *lines, setup=STORE):
        lab = program.folder / "labs/store/first.md"
        lab.parent.mkdir(parents=True)
        lab.write_text(
            f"---\ntitle: A store\nsandbox: {{ shards: 0 }}\n---\n\n```shell setup\n{setup}```\n\n"
            f"## Look\n\n```step\npoints: 0\nscene: {kind}\nparts: [{parts}]\n```\n\nLook.\n"
        )
        result = program.run("run", "store/first", "--seed", 1, "--plain", input="\n".join([*lines, ":scene\n"]))
        return " ".join((result.stdout + result.stderr).split())

    return scene


def test_a_sending_node_has_less_capacity_and_a_queue(scene):
    text = scene("ring", "load", OVERLOAD)
    assert "and can answer 1,500 while it is" in text
    late = re.search(r"answered \(([\d,]+) late\), 0 failed", text)[1]
    assert f"Late requests: {late}" in text


@pytest.mark.slow
def test_an_empty_node_adds_no_usable_capacity(scene):
    text = scene("scalers", "nodes, usable", f'nodes.add("n3"); {USERS}; wait("20s")')
    assert 3600 < int(re.search(r"3 nodes can handle ([\d,]+)", text)[1].replace(",", "")) <= 2 * 1900


@pytest.mark.slow
def test_the_caption_sums_up_a_load_that_has_ended(scene):
    text = scene("scalers", "nodes, usable", OVERLOAD, "elastic.stop()")
    assert re.search(r"answered in time\. At \d+:\d\d: n\d is overloaded while data moves", text)


@pytest.mark.slow
def test_the_timeline_tells_a_pause_from_a_crash(scene):
    text = scene(
        "ring",
        "timeline, n1+n2",
        'nodes.configure({ timeout: "1s" })',
        'nodes.configure({ timeout: "12s" }); nodes.pause("n1"); nodes.kill("n2", "20s"); wait("13s")',
        'print("active:", nodes.status("n1").active); nodes.restart("n1"); wait("20s")',
    )
    assert "timeout must be from 6" in text
    assert "active: false" in text
    assert "only paused, but restarted after 13 s" in text
    assert "crashed, down for 25 s" in text


@pytest.mark.slow
def test_a_service_counts_the_messages_that_it_lost_in_the_step(scene):
    setup = """
traffic.service("web", { time: "1ms" })
traffic.service("mail", { time: "1s", queue: 2 })
traffic.call("web/mail", { mode: "async" })
traffic.start("users", { to: "web", rate: 5 })
wait("10s")
"""
    count = 'const lost = () => traffic.figures("web/mail").failed; print("lost:", lost() - start(lost))'
    text = scene("services", "errors", 'wait("10s")', count, setup=setup)
    lost = re.search(r"lost: (\d+)", text)[1]
    assert f"mail has lost {lost} messages" in text
