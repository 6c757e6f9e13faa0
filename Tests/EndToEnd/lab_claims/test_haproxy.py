"""The haproxy.cfg files of patterns/load-balancing with traffic, and draining in patterns/statelessness."""

import concurrent.futures
import contextlib
import http.client
import re
import threading
import time

import pytest

from support.program import Program
from support.waiting import TIMEOUT, eventually

from .downloads import files_after, solved_file
from .haproxy import HAProxy, server_names
from .peers import from_lab, web_server

pytestmark = pytest.mark.slow

LAB = "patterns/load-balancing"
ALGORITHMS, ROUTES, CHECKS, SESSIONS = 1, 2, 3, 4
WEB = {"web-1", "web-2", "web-3", "web-4"}
# HAProxy's status for a request that its server did not answer in time.
TIMED_OUT = 504


class Site(HAProxy):
    """Each server of the file replies with its name, and hangs while its event in `awake` is cleared."""

    def __init__(self, stack, folder, config):
        self.awake = {name: threading.Event() for name in server_names(config)}
        addresses = {}
        for name, awake in self.awake.items():
            awake.set()
            addresses[name] = stack.enter_context(web_server(lambda name=name: self.awake[name].wait() and name))
            stack.callback(awake.set)
        super().__init__(stack, folder, config, addresses)

    def hang(self, server):
        eventually(lambda: self.status(server) == "UP", "a good check")
        self.awake[server].clear()

    def get(self, path="/", source="127.0.0.1", cookie=""):
        """The server's name or the status of a failure, and the cookie that the response sets."""
        client = http.client.HTTPConnection("127.0.0.1", self.port, TIMEOUT, (source, 0))
        with contextlib.closing(client):
            client.request("GET", path, headers={"Cookie": cookie} if cookie else {})
            response = client.getresponse()
            outcome = response.read().decode() if response.status == 200 else response.status
            return outcome, response.headers.get("Set-Cookie", "").partition(";")[0]

    def outcomes(self, **request):
        """What 16 simultaneous requests get."""
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            return set(pool.map(lambda _: self.get(**request)[0], range(16)))


@pytest.fixture
def site(tmp_path):
    with contextlib.ExitStack() as stack:
        yield lambda config: Site(stack, tmp_path, config)


@pytest.fixture(scope="module")
def solved_checks(program_path, tmp_path_factory):
    return solved_file(Program(program_path, tmp_path_factory.mktemp("solved")), LAB, CHECKS, "haproxy.cfg")


def with_duration(config, setting, duration):
    config, count = re.subn(rf"\b{setting} \d+\w+", f"{setting} {duration}", config)
    assert count == 1
    return config


@pytest.mark.parametrize(("algorithm", "expected"), [("leastConnections", 1), ("roundRobin", 4)])
def test_requests_that_wait_at_a_busy_server(program, site, algorithm, expected):
    """With least connections, only the request that keeps it busy."""
    [config] = files_after(program, LAB, ALGORITHMS, "haproxy.cfg", [f":try algorithm={algorithm} servers=10"])
    shop = site(config)

    def waiting():
        return int(shop.statistics("web-1")["scur"])

    def send(pool):
        before = waiting()
        request = pool.submit(shop.get)
        eventually(lambda: request.done() or waiting() > before, "the request to reach a server")

    shop.awake["web-1"].clear()
    with concurrent.futures.ThreadPoolExecutor(40) as pool:
        for _ in range(40):
            send(pool)
        count = waiting()
        shop.awake["web-1"].set()
    assert count == expected


def test_pages_avoid_busy_report_servers_only_with_their_own_group(program, site):
    route = 'traffic.configure("edge", {{ layer: 7, routes: [{{ path: report, to: "back" }}, {{ to: {} }}] }})'.format
    apart, shared = files_after(program, LAB, ROUTES, "haproxy.cfg", [route('"front"'), route('["front", "back"]')])
    report = re.search(r"path_beg (\S+)", apart)[1]

    def pages_while_back_is_busy(config):
        shop = site(with_duration(config, "timeout server", "2s"))
        back = {name for name in shop.awake if name.startswith("back-")}
        assert shop.outcomes(path=f"{report}/2026") <= back
        for name in back:
            shop.awake[name].clear()
        return shop.outcomes()

    assert pages_while_back_is_busy(apart) == {"front-1", "front-2"}
    assert TIMED_OUT in pages_while_back_is_busy(shared)


def test_a_hung_server_leaves_the_rotation_and_healthy_ones_stay(site, solved_checks):
    shop = site(solved_checks)
    assert shop.outcomes() == WEB
    shop.hang("web-2")
    assert TIMED_OUT in shop.outcomes()
    eventually(lambda: shop.status("web-2") == "DOWN", "web-2 to be taken out")
    assert shop.outcomes() == WEB - {"web-2"}
    shop.awake["web-2"].set()
    eventually(lambda: shop.status("web-2") == "UP", "web-2 to return")
    assert shop.outcomes() == WEB
    assert {name for name in WEB if shop.statistics(name)["chkdown"] != "0"} == {"web-2"}


def test_tcp_checks_miss_a_hung_server(program, site):
    [config] = files_after(program, LAB, CHECKS, "haproxy.cfg", [":try connect=true interval=1"])
    shop = site(config)
    shop.hang("web-2")
    # Each round takes the server timeout of 2 s, so HTTP checks would have failed three times.
    for _ in range(4):
        assert TIMED_OUT in shop.outcomes()
    assert shop.status("web-2") == "UP"


def test_tcp_checks_bring_an_ejected_server_back_while_it_hangs(program, site):
    eject = 'traffic.configure("web-lb", { eject: { failures: 3, for: "5m" } })'
    [config] = files_after(program, LAB, CHECKS, "haproxy.cfg", [eject])
    shop = site(with_duration(config, "inter", "1s"))
    shop.hang("web-2")
    eventually(lambda: shop.outcomes() and shop.statistics("web-2")["chkdown"] != "0", "web-2 to be taken out")
    eventually(lambda: shop.status("web-2") == "UP", "web-2 to return")
    assert TIMED_OUT in shop.outcomes()


def test_http_checks_keep_an_ejected_server_out_while_it_hangs(program, site):
    eject = from_lab(LAB, r"traffic\.configure\(.*check: .*eject: .*")[0]
    [config] = files_after(program, LAB, CHECKS, "haproxy.cfg", [eject])
    shop = site(with_duration(config, "inter", "1s"))
    shop.hang("web-2")
    eventually(lambda: shop.outcomes() and shop.statistics("web-2")["chkdown"] != "0", "web-2 to be taken out")
    # Two passed checks would have brought it back.
    for _ in range(3):
        assert shop.outcomes() == WEB - {"web-2"}
        time.sleep(1)
    assert shop.status("web-2") == "DOWN"


@pytest.mark.parametrize("timeout_ms", [None, 1500])
def test_each_failed_check_takes_the_interval_plus_the_timeout(site, solved_checks, timeout_ms):
    """Without `timeout check`, the timeout is the interval."""
    interval_ms = 500
    fall = int(re.search(r"fall (\d+)", solved_checks)[1])
    config = re.sub(r"timeout check \w+", f"timeout check {timeout_ms}" if timeout_ms else "", solved_checks)
    shop = site(with_duration(config, "inter", interval_ms))
    shop.hang("web-2")
    start = time.monotonic()
    eventually(lambda: shop.status("web-2") == "DOWN", "web-2 to be taken out")
    elapsed_ms = 1000 * (time.monotonic() - start)
    print(f"taken out after {elapsed_ms:.0f} ms")
    # The hang may begin just before a check, which saves one interval.
    assert elapsed_ms > 0.95 * (fall * (interval_ms + (timeout_ms or interval_ms)) - interval_ms)


@pytest.mark.parametrize(("settings", "lost"), [
    ('algorithm: "ipHash"', range(65, 96)),
    ('algorithm: "consistentHash"', range(5, 41)),
    ('algorithm: "leastConnections", affinity: true', range(1)),
], ids=["hash", "consistent", "cookie"])
def test_carts_lost_when_a_fifth_server_joins(program, site, settings, lost):
    configure = f'traffic.configure("cart-lb", {{ {settings} }})'
    grow = f'{configure}; traffic.add("carts"); wait("20s")'
    before, after = map(site, files_after(program, LAB, SESSIONS, "haproxy.cfg", [configure, grow]))
    customers = [f"127.0.1.{number}" for number in range(1, 101)]
    first = {source: before.get(source=source) for source in customers}
    moved = sum(after.get(source=source, cookie=cookie)[0] != server for source, (server, cookie) in first.items())
    print(f"{moved} of 100 carts lost")
    assert moved in lost
    assert "carts-5" in {after.get(source=f"127.0.2.{number}")[0] for number in range(1, 101)}


def test_draining_server_keeps_its_users_and_gets_no_new_ones(program, site):
    cookie = 'traffic.configure("cart-lb", { algorithm: "roundRobin", affinity: true })'
    [config] = files_after(program, LAB, SESSIONS, "haproxy.cfg", [cookie])
    shop = site(config)
    others = {"carts-2", "carts-3", "carts-4"}
    assert shop.outcomes() == {"carts-1", *others}
    drain = from_lab("patterns/statelessness", r"set server (\S+) state drain")
    shop.command(drain[0].replace(drain[1], "pool-1/carts-1"))
    assert shop.outcomes() == others
    assert shop.outcomes(cookie="SERVER=carts-1") == {"carts-1"}
    shop.command("set server pool-1/carts-1 state maint")
    assert shop.outcomes(cookie="SERVER=carts-1") == others
