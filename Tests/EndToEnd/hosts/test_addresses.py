"""Why a client or a member cannot connect, and the cures. The messages are those of MongoDB 8.0."""

import json

import pytest
from support.hosts import HostShell, write_files

DOWN = "(not reachable/healthy)"
CREATE_USER = 'db.createUser({ user: "root", pwd: "secret", roles: ["root"] })'


@pytest.fixture
def shell(program):
    with HostShell.in_lab(program, hosts=["a", "b", "c"]) as shell:
        shell.output("for h in a b c; do ssh $h mkdir -p /data/db; done")
        yield shell


def containers(program, **services):
    for index, (name, service) in enumerate(services.items()):
        services[name] = {"image": "mongo", "ports": [f"{27017 + index}:27017"], **service}
    write_files(program.folder, {"compose.yaml": json.dumps({"services": services})})
    return HostShell(program, "shell", "--compose", "compose.yaml")


@pytest.fixture
def docker(program):
    with containers(program, m={"command": "--replSet r"}, m2={"command": "--replSet r"}) as shell:
        yield shell


def start(shell, host, options):
    return shell.output(f"ssh {host} mongod --fork --logpath log {options}")


def restart(shell, host, options):
    shell.output(f"ssh {host} mongod --shutdown")
    start(shell, host, options)
    shell.output("sleep 30")


def config(*hosts):
    return json.dumps({"_id": "r", "members": [{"_id": index, "host": host} for index, host in enumerate(hosts)]})


def on(host, code, options=""):
    """The command line that runs code in a local mongosh."""
    prefix = f"docker compose exec -T {host}" if host.startswith("m") else f"ssh {host}"
    return f"{prefix} mongosh --quiet {options} <<'EOF'\n{code}\nEOF"


def states(shell, host):
    return shell.output(on(host, 'rs.status().members.map(m => m.stateStr).join()')).split(",")


def write(address):
    return f"mongosh --quiet 'mongodb://{address}' --eval 'db.c.insertOne({{}}).acknowledged'"


@pytest.mark.slow
def test_a_member_that_is_restarted_on_loopback_stays_out_of_its_set(shell):
    for host in "abc":
        start(shell, host, "--replSet r --bind_ip_all")
    shell.output(on("a", f"rs.initiate({config('a', 'b', 'c')})") + "\nsleep 30")
    restart(shell, "a", "--replSet r")
    assert states(shell, "b")[0] == DOWN
    assert "PRIMARY" in states(shell, "b")
    assert "we are not a member of it" in shell.error(on("a", "rs.status()"))
    assert "not primary" in shell.error(on("a", "db.c.insertOne({})"))
    assert "does not have a valid entry for the current node" in shell.output("ssh a cat log")

    restart(shell, "b", "--replSet r --bind_ip_all")
    assert states(shell, "c")[1] != DOWN
    restart(shell, "a", "--replSet r --bind_ip localhost,a")
    assert sorted(states(shell, "c")) == ["PRIMARY", "SECONDARY", "SECONDARY"]


def test_a_set_on_loopback_is_opened_to_other_hosts(shell):
    start(shell, "a", "--replSet r")
    start(shell, "b", "--replSet r --bind_ip_all")
    assert "maps to this node" in shell.error(on("a", f"rs.initiate({config('a')})"))
    shell.output(on("a", "rs.initiate()") + "\nsleep 5")
    assert shell.output(on("a", "db.c.insertOne({}); rs.conf().members[0].host")).endswith("localhost:27017")
    rename = on("a", f"rs.reconfig({config('a')})")
    assert "maps to this node" in shell.error(rename)

    restart(shell, "a", "--replSet r --bind_ip_all")
    assert "must be localhost references" in shell.error(on("a", 'rs.add("b")'))
    assert "ECONNREFUSED localhost:27017" in shell.error(write("a/test?replicaSet=r"))
    shell.output(rename)
    shell.output(on("a", 'rs.add("b")') + "\nsleep 30")
    assert states(shell, "a") == ["PRIMARY", "SECONDARY"]
    assert shell.output("mongosh --quiet 'mongodb://b/test?replicaSet=r' --eval 'db.c.countDocuments()'") == "1"


@pytest.mark.slow
def test_a_forced_reconfiguration_brings_back_a_member_that_cannot_find_itself(shell):
    start(shell, "a", "--replSet r --bind_ip_all")
    shell.output(on("a", "rs.initiate()") + "\nsleep 5")
    restart(shell, "a", "--replSet r")
    shell.output(on("a", f"rs.reconfig({config('localhost')}, {{ force: true }})") + "\nsleep 15")
    assert states(shell, "a") == ["PRIMARY"]


@pytest.mark.slow
def test_voters_cannot_be_renamed_to_unknown_hosts(shell):
    for host in "ab":
        start(shell, host, "--replSet r --bind_ip_all")
    shell.output(on("a", f"rs.initiate({config('a', 'b')})") + "\nsleep 30")
    assert "Quorum check failed" in shell.error(on("a", f"rs.reconfig({config('a', 'typo')})"))
    assert states(shell, "a") == ["PRIMARY", "SECONDARY"]


@pytest.mark.slow
def test_a_member_joins_once_its_name_is_in_the_hosts_files(shell):
    for host in "ab":
        start(shell, host, "--replSet r --bind_ip_all")
    shell.output(on("a", "rs.initiate()") + "\nsleep 5")
    shell.output(on("a", 'rs.add({ host: "second:27017", priority: 0, votes: 0 })') + "\nsleep 20")
    assert states(shell, "a") == ["PRIMARY", DOWN]
    shell.output("for h in a b; do ssh $h 'echo 10.0.0.11 second >> /etc/hosts'; done; sleep 30")
    assert states(shell, "a") == ["PRIMARY", "SECONDARY"]
    assert "ENOTFOUND second" in shell.error("mongosh --host second")


@pytest.mark.slow
def test_a_default_configuration_has_the_hostname_of_its_container(program):
    with containers(program, m={"command": "--replSet r", "hostname": "alpha"}) as shell:
        shell.output("docker run -d --name other --hostname beta mongo --replSet s")
        for run, host in (("docker compose exec m", "alpha:27017"), ("docker exec other", "beta:27017")):
            assert shell.output(f"{run} mongosh --quiet --eval 'rs.initiate(); rs.conf().members[0].host'") == host
        shell.output('echo "127.0.0.1 alpha" >> /etc/hosts; sleep 5')
        assert shell.output(write("localhost:27017/t?replicaSet=r")) == "true"


@pytest.mark.slow
def test_a_process_that_does_not_listen_yet_says_why(shell):
    shell.output("for h in a b; do ssh $h mkdir /data/configdb; done")
    shell.output("ssh a 'mongod --configsvr --replSet cfg --bind_ip_all &'")
    assert "still starting" in shell.error("mongosh a:27019 --eval 1")
    start(shell, "b", "--configsvr --replSet cfg --bind_ip_all")
    shell.output("ssh c 'mongos --configdb cfg/a:27019 --bind_ip_all &'; sleep 2")
    members = "[{ _id: 0, host: 'a:27019' }, { _id: 1, host: 'b:27019' }]"
    shell.output(f"mongosh a:27019 --eval \"rs.initiate({{ _id: 'cfg', members: {members} }})\"")
    error = shell.error("mongosh --host c --eval 1")
    assert "waiting for its config servers to elect a primary" in error
    assert "sleep 15" in error
    shell.output("sleep 15; mongosh --host c --eval 1")
    assert "No process listens there" in shell.error("mongosh c:27020 --eval 1")


def test_a_driver_outside_docker_needs_the_name_of_the_container(docker):
    docker.output(on("m", f"rs.initiate({config('m:27017')})") + "\nsleep 5")
    assert "ENOTFOUND m." in docker.error(write("localhost:27017/t?replicaSet=r"))
    assert docker.output(write("localhost:27017/t?directConnection=true")) == "true"
    docker.output('echo "127.0.0.1 m m2" >> /etc/hosts')
    assert docker.output(write("localhost:27017/t?replicaSet=r")) == "true"

    # Both names now lead to the first published port, so the second member is out of reach.
    docker.output(on("m", 'rs.add({ host: "m2:27017", priority: 2 })') + "\nsleep 60")
    assert states(docker, "m") == ["SECONDARY", "PRIMARY"]
    assert "m2:27017 does not lead to that member" in docker.error(write("localhost:27017/t?replicaSet=r"))


@pytest.mark.slow
def test_a_set_on_localhost_works_through_its_port_but_not_from_other_containers(docker):
    docker.output(on("m", f"rs.initiate({config('localhost:27017')})") + "\nsleep 5")
    inside = "docker compose exec -T m2 " + write("m:27017/t?replicaSet=r")
    assert docker.output(write("localhost:27017/t?replicaSet=r")) == "true"
    assert "localhost:27017 does not lead to that member" in docker.error(inside)
    assert "must be localhost references" in docker.error(on("m", 'rs.add("m2:27017")'))
    docker.output(on("m", f"rs.reconfig({config('m:27017')})"))
    assert docker.output(inside) == "true"


@pytest.mark.slow
def test_a_router_follows_the_names_of_the_config_servers(shell):
    start(shell, "a", "--configsvr --replSet r --dbpath /data/db --bind_ip_all")
    shell.output(on("a", f"rs.initiate({config('localhost:27019')})", "--port 27019") + "\nsleep 5")
    shell.output("ssh b 'mongos --configdb r/a:27019 &'; sleep 10")
    assert "ECONNREFUSED" in shell.error(on("b", "db.hello().msg"))
    renamed = f"rs.reconfig({{ ...{config('a:27019')}, configsvr: true }})"
    shell.output(on("a", renamed, "--port 27019") + "\nsleep 10")
    assert shell.output(on("b", "db.hello().msg")) == "isdbgrid"


@pytest.mark.slow
@pytest.mark.parametrize(("settings", "options"), [
    ("net:\n  bindIp: localhost, a", ""),
    ("net:\n  bindIp: localhost\n  bindIpAll: true", ""),
    ("net:\n  bindIp: localhost", "--bind_ip_all"),
    ("", "--bind_ip localhost --bind_ip_all"),
])
def test_settings_that_admit_other_hosts(shell, settings, options):
    shell.output(f"ssh a \"echo '{settings}' > m.conf\"")
    start(shell, "a", f"-f m.conf {options}")
    assert shell.output(write("a/t")) == "true"


@pytest.mark.slow
def test_bind_ip_overrides_bind_ip_all_of_the_file(shell):
    shell.output("ssh a \"echo 'net:\n  bindIpAll: true' > m.conf\"")
    start(shell, "a", "-f m.conf --bind_ip localhost")
    assert "ECONNREFUSED" in shell.error(write("a/t"))


@pytest.mark.slow
def test_the_address_of_another_host_cannot_be_bound(shell):
    assert "Cannot assign requested address" in shell.error("ssh b mongod --bind_ip localhost,a")


@pytest.mark.slow
def test_limits_of_the_sandbox_are_not_errors_of_the_server(shell):
    start(shell, "a", "--replSet r")
    shell.output(on("a", "rs.initiate()") + "\nsleep 5; ssh a mongod --shutdown")
    shell.output("ssh a 'echo replSet=r > old.conf'")
    for options in ("", "--replSet other", "-f old.conf"):
        message = shell.error(f"ssh a mongod --fork --logpath log {options}")
        assert "the sandbox" in message
        assert "exited" not in message


@pytest.mark.slow
def test_a_container_without_a_command_keeps_its_data_in_a_volume(program):
    with containers(program, m={"volumes": ["./data:/data/db"]}) as shell:
        shell.output("mongosh\ndb.c.insertOne({})\nconst session = db.getMongo().startSession()")
        shell.output('session.getDatabase("test").c.insertOne({})')
        assert "test" in shell.output("show dbs")
        shell.output("session.startTransaction()")
        assert "only allowed on a replica set" in shell.error('session.getDatabase("test").c.insertOne({})')
        shell.output("exit")
        for line, count in [("restart", "2"), ("down", "2"), ("down && rm -r data", "0")]:
            shell.output(f"docker compose {line} && docker compose up -d")
            assert shell.output(on("m", "db.c.countDocuments()")) == count


@pytest.mark.slow
def test_the_users_of_a_standalone_guard_it_and_its_later_set(shell):
    login = "-u root -p secret --authenticationDatabase admin"
    start(shell, "a", "--auth")
    start(shell, "b", "--auth")
    shell.output(on("a", CREATE_USER, "admin"))
    assert "requires authentication" in shell.error(on("a", "db.c.insertOne({})"))
    assert "Authentication failed" in shell.error(on("b", "db.c.insertOne({})", login))
    shell.output(on("a", "db.c.createIndex({ n: 1 }, { unique: true }); db.c.insertOne({ n: 1 })", login))

    shell.output("ssh a 'echo c2VjcmV0 > key; chmod 400 key'")
    restart(shell, "a", "--replSet r --keyFile key")
    assert "requires authentication" in shell.error(on("a", "rs.initiate()"))
    shell.output(on("a", "rs.initiate()", login) + "\nsleep 5")
    assert "E11000" in shell.error(on("a", "db.c.insertOne({ n: 1 })", login))


@pytest.mark.slow
def test_a_standalone_becomes_a_shard_with_its_documents_and_views(shell):
    start(shell, "a", "")
    shell.output(on("a", 'db.c.insertMany([{ n: 1 }, { n: 2 }]); db.createView("v", "c", [{ $match: { n: 2 } }])'))
    restart(shell, "a", "--replSet r --shardsvr --bind_ip_all")
    start(shell, "b", "--replSet cfg --configsvr --dbpath /data/db --bind_ip_all")
    for host, port in [("a", 27018), ("b", 27019)]:
        shell.output(on(host, "rs.initiate()", f"--port {port}") + "\nsleep 5")
    shell.output("ssh c 'mongos --configdb cfg/b:27019 &'; sleep 5")
    shell.output(on("c", 'sh.addShard("r/a:27018")'))
    assert shell.output(on("c", "db.c.countDocuments(); db.v.countDocuments()")).split() == ["2", "1"]


@pytest.mark.slow
def test_a_member_with_another_key_stays_out_and_keeps_no_other_out(shell):
    options = "--replSet r --bind_ip_all --keyFile"
    for host in "abc":
        shell.output(f"ssh {host} 'echo c2VjcmV0 > key; echo b3RoZXIx > other; chmod 400 key other'")
        start(shell, host, f"{options} key")
    shell.output(on("a", f"rs.initiate({config('a', 'b', 'c')})") + "\nsleep 30")
    restart(shell, "a", f"{options} other")
    restart(shell, "b", f"{options} key")
    assert [state == DOWN for state in states(shell, "c")] == [True, False, False]
