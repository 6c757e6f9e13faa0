"""No request fails during a rolling restart under load."""

import concurrent.futures
import random
import signal
import socket

from cluster import Cluster, Node, get
from hosted import expect, is_running, wait_until, working
from people import Person, one_in_each_place
from postgres import Postgres
from program import LIMIT_SECONDS, Program

DRAIN_SECONDS = "2"


def prove(program: Program, postgres: Postgres, _: random.Random) -> str:
    # With --all, the defaults are used for the drain time, the checks and the cookie that chooses a server.
    options = [] if program.is_thorough else ["--drain", DRAIN_SECONDS]
    settings = {"SHARDLAB_INTERVAL": "", "SHARDLAB_ALTERNATE": ""} if program.is_thorough else {}
    with Cluster(program, postgres, *options, **settings) as cluster:
        learners = one_in_each_place(cluster)
        with working(learners, 0.01) as errors:
            for node in cluster.nodes:
                wanted = [learner.acknowledged + 2 for learner in learners]
                wait_until(
                    lambda: errors or all(learner.acknowledged >= count for learner, count in zip(learners, wanted)),
                    "the learners get no answers")
                restart(node)
                cluster.wait_for_proxy()
        draining(cluster, cluster.nodes[0])
    return f"{sum(learner.acknowledged for learner in learners)} inputs meanwhile"


def restart(node: Node):
    workers = node.workers()
    node.process.terminate()
    expect(node.process.wait(LIMIT_SECONDS) == 0, f"{node.name} ends with exit code {node.process.returncode}")
    wait_until(lambda: not any(map(is_running, workers)), "workers outlive their server")
    node.start().wait_until_ready()


def draining(cluster: Cluster, node: Node):
    """Bypasses the proxy. The drain time is long, and Ctrl-C ends it."""
    node.kill()
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager, concurrent.futures.ThreadPoolExecutor(1) as pool:
        manager.bind(str(cluster.program.folder / "notify"))
        manager.settimeout(LIMIT_SECONDS)
        node.environment["NOTIFY_SOCKET"] = manager.getsockname()
        node.options += ["--drain", "600"]
        node.start().wait_until_ready()
        expect(manager.recv(100) == b"READY=1", "systemd is not told that the server is ready")
        learner = Person(cluster, "Learner 01")
        learner.port = node.port
        learner.join().insert()
        expect("Connection" not in learner.headers, "connections are closed before the server drains")

        node.process.terminate()
        expect(manager.recv(100) == b"STOPPING=1", "systemd is not told that the server is stopping")
        expect(get(node.port, "/readyz") == (503, "not ready: draining\n"), "a draining server is ready")
        expect(get(node.port, "/healthz")[0] == 200, "a draining server is not healthy")
        learner.insert()
        expect(learner.headers["Connection"] == "close", "a draining server keeps connections open")

        watcher = learner.second_window()
        running = pool.submit(learner.type, "for (let i = 0; i < 100000; i++) {}")
        wait_until(lambda: running.done() or 'data-running=""' not in watcher.get(), "the input does not start")
        node.process.send_signal(signal.SIGINT)
        running.result()
        expect(node.process.wait(LIMIT_SECONDS) == 0, f"Ctrl-C ends the server with {node.process.returncode}")
    learner.port = cluster.nodes[1].port
    learner.check()
