"""Stopping and starting servers. The expected times were measured on MongoDB 8.0."""

import re

import pytest
from support.hosts import HostShell

LOG = "/var/log/mongod.log"
CONFIG = f"""\
replication:
  replSetName: shop
  oplogSizeMB: 990
sharding:
  clusterRole: shardsvr
net:
  bindIpAll: true
processManagement:
  fork: true
systemLog:
  destination: file
  path: {LOG}
"""
SHOP = f"""\
servers.write(["a", "b", "c"], "/etc/mongod.conf", {CONFIG!r})
for h in a b c; do ssh $h 'mkdir /data/db; systemctl start mongod'; done
servers.start("app", "mongod --configsvr --replSet cfg --bind_ip_all")
connect("app:27019/admin").runCommand({{ replSetInitiate: {{}} }})
const members = ["a", "b", "c"].map((host, _id) => ({{ _id, host: host + ":27018", priority: _id ? 1 : 2 }}))
connect("a:27018/admin").runCommand({{ replSetInitiate: {{ _id: "shop", members }} }})
sleep 15
servers.start("app", "mongos --configdb cfg/app:27019 --bind_ip_all")
connect("app:27017/admin").runCommand({{ addShard: "shop/a:27018" }})
load.start({{ namespace: "shop.orders", batch: 10, thinkTime: "500ms" }})
const server = host => servers.list().find(server => server.host == host)
const events = name => cluster.events().filter(event => event.event == name)
"""
# Leaves b a secondary that needs half a minute to catch up.
FALL_BEHIND = """\
ssh b systemctl stop mongod
load.start({ name: "import", namespace: "shop.products", batch: 20000, documentBytes: 1000, thinkTime: "1s" })
while (cluster.shard("shop").bytes < 800e6) wait("1s")
load.stop("import")
sleep 5
ssh b systemctl start mongod
sleep 4
"""


def each(hosts, line):
    return f"for h in {hosts}; do ssh $h '{line}'; done"


RESTART = "systemctl restart mongod"
# The least and the most seconds that the longest write takes.
ROUTINES = {
    "careful": (each("c b a", f"{RESTART}; sleep 10"), 0, 1),
    "shutdown and fork": (each("c b a", "mongod -f /etc/mongod.conf --shutdown; mongod -f /etc/mongod.conf"), 0, 1),
    "primary first, its successor last": (each("a c b", RESTART), 0, 1),
    "primary last": (each("c b a", RESTART), 9, 13),
    "its successor next": (each("a b c", RESTART), 9, 13),
    "one member behind": (FALL_BEHIND + each("c b a", RESTART), 10, 23),
    "one member behind, waiting for SECONDARY": (FALL_BEHIND + each("c b a", f"{RESTART}; sleep 4"), 2, 6),
    "all at once": (f"for h in a b c; do ssh $h {RESTART} & done", 25, 31),
}


@pytest.fixture
def shell(program):
    with HostShell.in_lab(program, hosts=["a", "b", "c", "app"]) as shell:
        yield shell


@pytest.fixture
def shop(shell):
    shell.output(SHOP)
    assert shell.value('server("a").member') == "PRIMARY"
    return shell


@pytest.mark.parametrize("name", ROUTINES)
def test_the_longest_write_of_a_routine(shop, name):
    routine, least, most = ROUTINES[name]
    *preparation, restarts = routine.splitlines()
    shop.output("\n".join([*preparation, "const began = cluster.time()", restarts, "sleep 35"]))
    assert least <= shop.value("load.max({ since: began })") <= most
    assert shop.value("load.failed") == 0


@pytest.mark.slow
@pytest.mark.parametrize("line", ["pkill mongod; mongod -f /etc/mongod.conf", f"rm /etc/mongod.conf; {RESTART}"])
def test_a_loop_whose_starts_fail_takes_the_set_down(shop, line):
    shop.type(each("a b c", line))
    shop.output("sleep 50")
    assert shop.value('["a", "b", "c"].map(host => server(host).state)') == ["stopped"] * 3
    assert shop.value("load.failed") > 0


@pytest.mark.slow
def test_a_stopping_member_looks_healthy_but_takes_no_clients_and_keeps_its_port(shop):
    shop.output("ssh b pkill mongod; sleep 12")
    assert shop.value('[server("b").state, server("b").lagSeconds]') == ["stopping", 0]
    assert shop.value('connect("a:27018/admin").runCommand({ replSetGetStatus: 1 }).members[1].health') == 1
    assert "quiesce mode" in shop.error("mongosh b:27018 --eval 1")
    assert "exited with code 48" in shop.error("ssh b mongod --port 27018")
    assert "deactivating" in shop.output("ssh b systemctl status mongod")
    shop.output("sleep 3")
    assert "inactive (dead)" in shop.output("ssh b systemctl status mongod")


@pytest.mark.slow
def test_a_member_catches_up_by_the_byte(shop):
    shop.output(FALL_BEHIND)
    lags = []
    for _ in range(3):
        assert shop.value('server("b").member') == "SECONDARY"
        lags.append(shop.value('server("b").lagSeconds'))
        shop.output("sleep 20")
    assert lags[1] > 2
    assert lags[2] == 0


@pytest.mark.slow
def test_the_events_tell_how_a_member_ended(shop):
    shop.output("ssh a pkill mongod; ssh b pkill -9 mongod; ssh c 'rm -rf /data/db/*'")
    ends = shop.value('["member stopping", "member killed", "data removed"].flatMap(events)')
    assert [(end["host"], end["state"], end["notReady"]) for end in ends] == [
        ("a:27018", "PRIMARY", []),
        ("b:27018", "SECONDARY", ["a:27018"]),
        ("c:27018", "SECONDARY", ["a:27018", "b:27018"]),
    ]
    assert "signal=KILL" in shop.output("ssh b systemctl status mongod")


@pytest.mark.slow
def test_the_log_tells_of_an_election(shop):
    shop.output("ssh a systemctl stop mongod; sleep 3")
    expected = {
        "a": "SIGTERM.*Stepping down.*PRIMARY to SECONDARY.*quiesce mode.*exit code 0",
        "b": "step up request.*Election succeeded.*SECONDARY to PRIMARY.*a:27018 is in new state DOWN",
    }
    for host, pattern in expected.items():
        assert re.search(pattern, shop.output(f"ssh {host} tail {LOG}"), re.DOTALL)


def test_status_or_the_log_tells_why_a_start_failed(shell):
    shell.output(f'servers.write("a", "/etc/mongod.conf", {CONFIG!r})\nssh a')
    assert shell.output("systemctl start mongod") == ""
    assert re.search(r"failed \(Result: exit-code\).*status=100\)$", shell.output("systemctl status mongod"), re.DOTALL)
    log = shell.output(f"cat {LOG}")
    assert "Data directory /data/db not found" in log

    shell.output("mkdir /data/db; cp /etc/mongod.conf good; echo 'prot: 1' >> /etc/mongod.conf; systemctl start mongod")
    assert re.search(r"status=2\).*Unrecognized option: prot", shell.output("systemctl status mongod"), re.DOTALL)
    assert shell.output(f"cat {LOG}") == log

    shell.output("cp good /etc/mongod.conf; sudo systemctl start mongod.service")
    assert "active (running)" in shell.output("systemctl status mongod")
    assert "ECONNREFUSED" in shell.error("mongosh --port 27018 --eval 1")
    shell.output("sleep 1; mongosh --port 27018 --eval 1")
    assert shell.output(f"cat {LOG}").startswith(log)


@pytest.mark.slow
def test_a_failed_fork_leaves_its_cause_in_the_log(shell):
    output = shell.error("mongod --dbpath missing --fork --logpath log")
    assert "ERROR: child process failed, exited with 1" in output
    assert "NonExistentPath" not in output
    assert "The cause is in its log" in output
    assert "NonExistentPath" in shell.output("cat log")
    shell.output(":undo")
    assert shell.output("ls") == ""


@pytest.mark.slow
def test_systemctl_controls_only_the_server_that_it_started(shell):
    shell.output("mkdir /data/db; mongod --replSet r --wiredTigerCacheSizeGB 0.25 --fork --logpath log")
    assert "does not control it" in shell.output("systemctl stop mongod; sleep 20")
    assert shell.value('connect("localhost").serverStatus().wiredTiger.cache["maximum bytes configured"]') == 2**28
    assert "nginx is not simulated" in shell.error("systemctl start nginx")


@pytest.mark.slow
def test_a_limit_of_the_sandbox_is_not_an_exit_of_mongod(shell):
    ports = " ".join(str(port) for port in range(30000, 30065))
    output = shell.error(f"for p in {ports}; do mkdir $p; mongod --port $p --dbpath $p --fork --logpath log; done")
    assert "at most 64 processes" in output
    assert "exited" not in output


@pytest.mark.slow
def test_settle_says_when_its_wait_saved_a_start(program):
    start = "mongod --replSet r --fork --logpath log"
    with HostShell.in_lab(program, hosts=["a"], settle="15s") as shell:
        shell.output(f"mkdir /data/db; {start}")
        assert "only because" in shell.output(f"pkill mongod; {start}")
        for stop in ("mongod --shutdown", "pkill mongod; sleep 5", "mongosh admin --eval 'db.shutdownServer()'"):
            assert "only because" not in shell.output(f"{stop}; {start}"), stop


@pytest.mark.slow
def test_docker_kills_a_member_that_stops_too_slowly(shell):
    shell.output("for c in m1 m2; do docker run -d --name $c mongo --replSet r; done; docker run -d --name m3 mongo")
    config = '{ _id: "r", members: [{ _id: 0, host: "m1:27017" }, { _id: 1, host: "m2:27017" }] }'
    shell.output(f"docker exec m1 mongosh --eval 'rs.initiate({config})'; sleep 15; docker stop m2 m3")
    assert re.findall(r"Exited \((\d+)\)", shell.output("docker ps -a")) == ["137", "0"]


@pytest.mark.slow
def test_a_write_reaches_the_secondaries_before_mongosh_has_started(shop):
    shop.output("ssh c systemctl stop mongod")
    shop.output("mongosh a:27018/shop --eval 'db.notes.insertOne({}, { writeConcern: { w: 1 } })'")
    assert shop.output("mongosh b:27018/shop --quiet --eval 'db.notes.countDocuments()'") == "1"


@pytest.mark.slow
@pytest.mark.parametrize(("repair", "starts"), [
    ("true", False),
    ("chown root /data/db", False),
    ("chown mongodb /data", False),
    ("rm -rf /data/db/*", False),
    ("mv /data/db /data/new && mv -T /data/new /data/db", False),
    ("chown mongodb:mongodb /data/db", True),
    ("chown -R mongod /data", True),
    ("chown --reference=/data/old /data/db && chmod --reference=/data/old /data/db", True),
])
def test_the_service_needs_to_own_its_data_directory(program, repair, starts):
    with HostShell.in_lab(program, hosts=["a"], fileOwners=True) as shell:
        shell.output('servers.write("a", "/etc/mongod.conf", "storage:\\n  dbPath: /data/db\\n")')
        shell.output("ssh a 'mkdir /data/db && chown mongodb /data/db && mv -T /data/db /data/old && mkdir /data/db'")
        shell.output(f"ssh a '{repair}'; ssh a systemctl start mongod; sleep 5")
        status = shell.type("ssh a systemctl status mongod").text
        assert ("active (running)" in status) == starts
        assert ("Permission denied" in status) != starts
