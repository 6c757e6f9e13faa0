"""The memory limit in patterns/caching, and the failover settings in platform/database-scaling."""

import contextlib
import signal
import subprocess

import pytest

from support.ports import free_ports
from support.tools import require
from support.waiting import TIMEOUT, eventually

from .peers import from_lab, running

pytestmark = pytest.mark.slow


class Redis:
    def __init__(self, stack, folder, settings, options):
        [self.port] = free_ports(1)
        self.log, config = folder / f"{self.port}.log", folder / f"{self.port}.conf"
        config.write_text("\n".join([
            "bind 127.0.0.1", f"port {self.port}", f"dir {folder}", f"logfile {self.log}", 'save ""',
            f"dbfilename {self.port}.rdb", "repl-diskless-sync-delay 0", *settings]))
        self.process = stack.enter_context(running(self.port, require("redis-server"), config, *options))

    def __call__(self, *commands):
        client = [require("redis-cli"), "-h", "127.0.0.1", "-p", str(self.port)]
        return subprocess.check_output(client, input="\n".join(commands), text=True, timeout=TIMEOUT).strip()


@pytest.fixture
def redis(tmp_path):
    with contextlib.ExitStack() as stack:
        yield lambda *settings, options=(): Redis(stack, tmp_path, settings, options)


@pytest.fixture
def pair(redis):
    """A primary and its replica."""
    primary = redis()
    replica = redis(f"replicaof 127.0.0.1 {primary.port}")
    eventually(lambda: primary("SET user:1 in", "WAIT 1 1000") == "OK\n1", "the replica to catch up")
    return primary, replica


def fill(cache):
    """Writes 200 entries of 100 kB."""
    return cache(*(f"SETRANGE product:{number} 99999 x" for number in range(200)))


def test_full_cache_refuses_writes_without_a_policy(redis):
    assert "OOM command not allowed" in fill(redis("maxmemory 10mb"))


def test_full_cache_evicts_with_the_labs_policy(redis):
    cache = redis("maxmemory 10mb", from_lab("patterns/caching", r"maxmemory-policy [\w-]+")[0])
    assert set(fill(cache).split()) == {"100000"}
    assert 0 < int(cache("DBSIZE")) <= 105


def test_primary_without_replicas_refuses_writes_only_with_the_labs_setting(pair):
    primary, replica = pair
    setting = from_lab("platform/database-scaling", r"min-replicas-to-write \d+")[0]
    assert primary(f"CONFIG SET {setting} min-replicas-max-lag 3", "SET user:2 in") == "OK\nOK"
    replica.process.send_signal(signal.SIGSTOP)
    eventually(lambda: "NOREPLICAS" in primary("SET user:2 in"), "a refused write", interval=0.2)
    assert primary("CONFIG SET min-replicas-to-write 0", "SET user:2 in") == "OK\nOK"


@pytest.mark.parametrize(("count", "quorum", "event", "role"), [
    (2, 1, "-failover-abort-not-elected", "slave"), (3, 2, "+switch-master", "master")])
def test_failover_needs_a_majority_of_the_sentinels(redis, pair, count, quorum, event, role):
    primary, replica = pair
    settings = [f"sentinel monitor sessions 127.0.0.1 {primary.port} {quorum}",
                "sentinel down-after-milliseconds sessions 2000", "sentinel failover-timeout sessions 4000"]
    sentinels = [redis(*settings, options=["--sentinel"]) for _ in range(count)]
    eventually(lambda: all(f"slaves=1,sentinels={count}" in sentinel("INFO sentinel") for sentinel in sentinels),
               "the Sentinels to find each other", interval=0.2)
    sentinels[0].process.kill()
    primary.process.kill()
    eventually(lambda: event in sentinels[1].log.read_text(), event)
    assert replica("ROLE").split()[0] == role
