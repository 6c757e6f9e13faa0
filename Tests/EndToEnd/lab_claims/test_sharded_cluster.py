"""mongodb/sharded-cluster: command lines, `servers` and the lab's Compose file all build the same cluster."""

import re

import pytest
from support.paths import ROOT

from .downloads import play

pytestmark = pytest.mark.slow

LAB = ROOT / "labs/mongodb/sharded-cluster.md"
DESCRIBE = """
for (const s of servers.list()) print("process", s.host, s.port, s.role, s.state, s.set, s.member, s.shard, s.auth)
"""
WITH_SERVERS = """
const launch = (host, line) => servers.start(host, line + " --bind_ip_all --keyFile /etc/mongo.key")
function initiate(name, set, port) {
  const config = { _id: set, configsvr: set == "cfg", members: membersOf(name, port) }
  connect(name + "-1:" + port + "/admin").runCommand({ replSetInitiate: config })
  wait("20s")
}
servers.write(servers.hosts(), "/etc/mongo.key", "bW9iaWxlYXBw")
for (const n of [1, 2, 3]) launch("cfg-" + n, "mongod --configsvr --replSet cfg")
initiate("cfg", "cfg", 27019)
:check
:next
for (const n of [1, 2]) launch("router-" + n, "mongos --configdb cfg/cfg-1:27019,cfg-2:27019,cfg-3:27019")
db = connect("router-1:27017/admin")
db.createUser({ user: "admin", pwd: adminPassword, roles: ["root"] })
:check
:next
db.getSiblingDB("admin").auth("admin", adminPassword)
const hosts = ["a-1", "a-2", "a-3"]
servers.write(hosts, "/etc/mongod.conf", servers.read("b-1", "/etc/mongod.conf").replace("rs-b", "rs-a"))
servers.write(hosts, "/etc/mongo.key", "bW9iaWxlYXBw")
for (const host of hosts) servers.stop(host)
wait("20s")
for (const host of hosts) servers.start(host, "mongod -f /etc/mongod.conf")
initiate("a", "rs-a", 27018)
const primary = connect("a-1:27018/admin").hello().primary
connect(primary + "/admin").createUser({ user: "ops", pwd: opsPassword, roles: ["root"] })
for (const name of ["a", "b"]) sh.addShard("rs-" + name + "/" + name + "-1:27018")
:check
:next
use mobileapp
db.createUser({ user: "app", pwd: appPassword, roles: ["readWrite", { role: "read", db: "billing" }] })
:check
:next
sh.shardCollection("mobileapp.users", { name: "hashed" })
db.users.insertMany(users)
:check
"""


def processes(output):
    return sorted(
        re.findall(r"^process .*", re.sub("PRIMARY|SECONDARY", "member", output), re.M)
    )


@pytest.fixture
def built_in_lab(program):
    script = (
        ":solution run\n:check\n:next\n" * 4 + ":solution run" + DESCRIBE + ":check\n"
    )
    built = processes(
        program.output("run", LAB, "--learner", "lines", "--script", "-", input=script)
    )
    assert len(built) == 11
    return built


def test_servers_earns_all_points(program, built_in_lab):
    output = program.output(
        "run",
        LAB,
        "--learner",
        "servers",
        "--script",
        "-",
        input=WITH_SERVERS + DESCRIBE,
    )
    assert "45 of 45 points" in output
    assert processes(output) == built_in_lab


def test_compose_file_builds_the_same_cluster(program, built_in_lab):
    [compose] = play(program, "mongodb/sharded-cluster", 5, [":file compose.yaml"])
    (program.folder / "compose.yaml").write_text(compose)
    (program.folder / "mongo.key").write_text("bW9iaWxlYXBw\n")
    (program.folder / "mongo.key").chmod(0o400)
    lines = []
    for name, port in [
        ("cfg", 27019),
        ("rs-a", 27018),
        ("rs-b", 27018),
    ]:
        prefix = name.removeprefix("rs-")
        members = [{"_id": n, "host": f"{prefix}-{n + 1}:{port}"} for n in range(3)]
        lines += [
            f"docker compose exec {prefix}-1 mongosh --port {port}",
            f"rs.initiate({{ _id: '{name}', members: {members} }})",
            "exit",
        ]
    lines += [
        "sleep 20",
        "docker compose exec router-1 mongosh admin",
        'db.createUser({ user: "admin", pwd: "secret", roles: ["root"] })',
        "exit",
        "mongosh --port 27117 admin -u admin -p secret",
        *(f'sh.addShard("rs-{name}/{name}-1:27018")' for name in "ab"),
    ]
    output = program.output(
        "shell",
        "--compose",
        "compose.yaml",
        "--script",
        "-",
        input="\n".join(lines) + DESCRIBE,
    )
    # Compose calls a container PROJECT-SERVICE-1.
    assert processes(re.sub(r"mobileapp-(\S+)-1 ", r"\1 ", output)) == built_in_lab
