"""The programs of simulated hosts, other than Docker. conformance/mongodb compares them with the real ones."""

import base64
import re

import pytest
from support.hosts import HostShell, write_files
from support.sandbox import Sandbox

CREATE_USER = """'db.createUser({ user: "root", pwd: "secret", roles: ["root"] })'"""
UNSUPPORTED = {
    "df -h": "db.stats()",
    "ssh a apt install mongodb": "apt",
    "bash -c 'less log'": "less",
    "docker build .": "docker build",
    "docker run --gpus all mongo": "--gpus",
    "mongosh --tls": "--tls",
    "kill -HUP 1001": "-HUP",
    "echo $(ls)": "Command substitution",
    "echo $NAME": "$NAME",
    "mkdir d{1,2}": "Brace expansion",
    "rm *.log": "*.log",
    "ls | rm x": "pipe",
    "if ls; then ls; fi": "if",
    "while [ 1 ]; do ls; done": "[",
    "ls && PORT=1": "Setting a variable",
    "echo $?": "$?",
    "f() { ls; }": "A function",
    "A=(x y)": "An array",
}

OTHER_PROGRAMS = {
    "df -h": "db.stats()",
    "top": "db.currentOp()",
    "mongostat": "db.serverStatus()",
    "k6 run --vus 10 script.js": 'help("traffic")',
    "kubectl get hpa": 'help("scaler")',
    "aws ec2 describe-instances --region eu-west-1": 'help("ec2")',
    "curl http://localhost:8080/health": "curl",
    "lsblk -f": "lsblk",
    "const n = 1\nmake deploy --jobs 2": "make",
}
TYPOS = {
    "dn": "Did you mean db?",
    "cosnt x": "Is a comma",
    "select name from orders": "db.orders.find()",
    "print x": "Is a comma",
    "const total = 1, tax = 1; totl -tax": "Did you mean total?",
    "totl -tax": "Did you mean total?",
    "db.orders.find({\nstatus paid })": "Is a comma",
}


@pytest.fixture
def shell(program):
    with HostShell.in_lab(program, hosts=["a", "b", "c"]) as shell:
        yield shell


def start_set(shell, hosts, options="--bind_ip_all"):
    shell.output(f"for h in {hosts}; do ssh $h 'mkdir -p /data/db && mongod --replSet r {options} &'; done; sleep 5")
    members = [{"_id": index, "host": f"{host}:27017"} for index, host in enumerate(hosts.split())]
    shell.output(f"ssh a mongosh <<EOF\nrs.initiate({{ _id: 'r', members: {members} }})\nEOF")
    shell.output("sleep 20")


def test_each_way_to_give_mongosh_its_commands(shell):
    start_set(shell, "a")
    shell.output("echo 'db.orders.insertOne({})' > add.js")
    lines = [
        "mongosh a/shop --eval 'db.orders.insertOne({})'",
        "mongo --quiet --host a --port 27017 shop add.js",
        "mongosh mongodb://a:27017/shop < add.js",
        "cat add.js | mongosh 'mongodb://A/shop?replicaSet=r'",
        "mongosh --host r/a:27017 <<EOF\nuse shop\ndb.orders.insertOne({\n})\nEOF",
        "scp add.js b:/tmp/ && ssh b sudo mongosh a/shop --file /tmp/add.js",
    ]
    for count, line in enumerate(lines, 1):
        shell.output(line)
        assert shell.output("mongosh a/shop --quiet --eval 'db.orders.countDocuments()'") == str(count), line


@pytest.mark.slow
def test_exit_leaves_mongosh_then_the_host_then_shardlab(shell):
    start_set(shell, "a")
    shell.output("echo here > place; ssh a 'echo there > place'")
    shell.output("ssh a")
    shell.output("mongosh")
    assert shell.value("db.hello().me") == "a:27017"
    shell.output("exit")
    assert shell.output("cat place") == "there"
    shell.output("exit")
    assert shell.output("cat place") == "here"
    assert "after" not in shell.process.communicate("exit\necho after\n")[0]


@pytest.mark.slow
def test_commands_after_a_failed_mongosh_reach_no_server(shell):
    start_set(shell, "a")
    shell.output("mongosh a/shop")
    assert "ECONNREFUSED" in shell.error("mongosh b/shop")
    shell.error("db.orders.insertOne({})")
    assert shell.value('connect("a:27017/shop").orders.countDocuments()') == 0


@pytest.mark.slow
def test_a_server_listens_only_on_its_own_host_by_default(shell):
    shell.output("ssh a 'mkdir d && mongod --replSet r --dbpath d'")
    assert "ECONNREFUSED" in shell.error("mongosh --host a --eval 'db.hello().ok'")
    assert shell.output("ssh a \"mongosh --quiet --eval 'db.hello().ok'\"") == "1"


@pytest.mark.slow
def test_only_a_client_on_the_same_host_creates_the_first_user(shell):
    shell.output("openssl rand -base64 756 > key && chmod 400 key && scp key a:/etc/key")
    assert len(base64.b64decode(shell.output("ssh a cat /etc/key"))) == 756
    start_set(shell, "a", "--bind_ip_all --keyFile /etc/key")
    assert "requires authentication" in shell.error(f"mongosh a/admin --eval {CREATE_USER}")
    shell.output(f"echo {CREATE_USER} | ssh a mongosh admin")
    insert = "--eval 'db.orders.insertOne({})'"
    assert "Authentication failed" in shell.error(f"mongosh a/admin -u root -p wrong {insert}")
    shell.output(f"mongosh a/shop -u root -p secret --authenticationDatabase admin {insert}")
    shell.output(f"mongosh 'mongodb://root:secret@a/shop?authSource=admin' {insert}")
    assert "requires authentication" in shell.error(f"mongosh a/shop {insert}")


@pytest.mark.slow
def test_a_client_of_the_set_waits_for_the_next_primary(shell):
    start_set(shell, "a b c")
    shell.output("mongosh 'mongodb://a,b,c/shop?replicaSet=r'")
    primary = shell.value("db.hello().me")
    host = primary.split(":")[0]
    pid = re.search(r"\d{4,}", shell.output(f"ssh {host} ps aux | grep mongod"))[0]
    assert "No such process" in shell.error(f"kill {pid}")
    shell.output(f"ssh {host} kill -9 {pid}")
    shell.output("db.orders.insertOne({})")
    assert shell.value("db.hello().me") != primary


@pytest.mark.slow
def test_a_forced_configuration_with_a_short_election_timeout_is_stable(shell):
    start_set(shell, "a b c")
    shell.output("mongosh --host a")
    config = '{ _id: "r", members: rs.conf().members, settings: { electionTimeoutMillis: 1000 } }'
    shell.output(f"rs.reconfig({config}, {{ force: true }})\nsleep 10")
    term = shell.value("rs.status().term")
    shell.output("sleep 60")
    assert shell.value("rs.status().term") == term


def test_undo_brings_back_files_data_and_processes(shell):
    start_set(shell, "a")
    shell.output("mongosh a/shop --eval 'db.orders.insertOne({})'; echo kept > note")
    for mistake in ("rm note", "ssh b", "cd /tmp", "ssh a pkill -9 mongod", "ssh a 'rm -rf /data/db/*'"):
        shell.output(mistake)
        shell.output(":undo")
        assert shell.output("cat note") == "kept", mistake
        assert shell.value('connect("a:27017/shop").orders.countDocuments()') == 1, mistake


@pytest.mark.slow
def test_undo_takes_back_a_restore_and_the_removal_of_a_dump(shell):
    start_set(shell, "a")
    shell.output("mongosh a/shop\ndb.orders.insertOne({})\nmongodump --host a\ndb.orders.insertOne({})")
    shell.output("rm -r dump\n:undo\nmongorestore --host a --drop")
    assert shell.value("db.orders.countDocuments()") == 1
    shell.output(":undo")
    assert shell.value("db.orders.countDocuments()") == 2


@pytest.mark.slow
def test_dumps_have_a_limit(shell):
    start_set(shell, "a")
    shell.output("""mongosh a/shop --eval 'for (let n = 0; n < 60; n++) db.c.insertOne({ text: "x".repeat(1e5) })'""")
    shell.output("mongodump --host a --out first && cp -r first second")
    for line in ("--out third", "--archive=third --gzip", "--archive > piped"):
        error = shell.error(f"mongodump --host a {line}")
        assert "The dumps of a sandbox can have at most 16 MiB" in error
        assert "Failed:" not in error
    assert "at most 16 MiB" in shell.error("cp -r first fourth")
    shell.output("rm -r second && mongodump --host a --out third")


@pytest.mark.slow
def test_a_member_copies_its_data_again_after_its_directory_is_moved_aside(shell):
    start_set(shell, "a b c", "--bind_ip_all --logpath mongod.log")
    shell.output("mongosh 'mongodb://a,b,c/shop?replicaSet=r' --eval 'db.orders.insertOne({})'")
    count = "mongosh c/shop --quiet --eval 'db.orders.countDocuments()'"
    start = "mongod --replSet r --bind_ip_all --logpath mongod.log --fork; sleep 30"
    shell.output("ssh c\npkill mongod; sleep 20; mv /data/db /data/old")
    assert "WiredTiger" in shell.output("ls /data/old")
    shell.error(start)
    assert "not found" in shell.output("tail mongod.log")
    assert "sandbox" in shell.error("mv /data/old/WiredTiger /tmp")
    assert "Directory not empty" in shell.error("mkdir -p /tmp/old/x; mv /data/old /tmp")
    assert "inside" in shell.error("mv /data /data/old")
    shell.output(f"mkdir /data/db; {start}; rm -r /data/old")
    assert shell.output(count) == "1"
    assert shell.output("tail -f mongod.log").endswith("run it again.")
    shell.output("mkdir /data/aside; mv /data/db/* /data/aside")
    assert "WT_PANIC" in shell.output("tail -3 mongod.log")
    assert shell.output("ls /data/db") == ""


@pytest.mark.slow
def test_the_documents_of_a_load_fill_a_realistic_oplog(program):
    with HostShell.in_lab(program, shards=1) as shell:
        shell.output('load.start({ namespace: "shop.orders", batch: 100, documentBytes: 4000, thinkTime: "1s" })')
        shell.output('wait("1m")')
        written = shell.value('db.getSiblingDB("shop").orders.countDocuments()') * 4000 / 2**20
        assert written > 10
        assert shell.value('connect("shard-01").getReplicationInfo().usedMB') == pytest.approx(written, rel=0.1)


def test_work_resumes_on_the_same_host_with_the_same_files(program):
    with HostShell.in_lab(program, hosts=["a", "b"]) as shell:
        start_set(shell, "a")
        key = shell.output("ssh a\nopenssl rand -base64 8 > key\nssh b\nexit\ncat key").splitlines()[-1]
    with HostShell.in_lab(program, hosts=["a", "b"]) as shell:
        assert shell.output("cat key") == key
        assert shell.output("mongosh --quiet --eval 'db.hello().primary'") == "a:27017"


@pytest.mark.slow
def test_time_passes_between_the_commands_of_a_script_with_settle(program):
    write_files(program.folder, {"setup.sh": """#!/bin/bash
        for port in 27001 27002; do mkdir $port; mongod --replSet r --port $port --dbpath $port & done
        mongosh --port 27001 --eval \\
            'rs.initiate({ _id: "r", members: [1, 2].map(n => ({ _id: n, host: "localhost:2700" + n })) })'
    """})
    with HostShell.in_lab(program, hosts=["localhost"], files=["setup.sh"], settle="15s") as shell:
        shell.output("bash setup.sh")
        assert shell.value("servers.list().map(server => server.member).sort()") == ["PRIMARY", "SECONDARY"]


@pytest.mark.slow
def test_a_declared_variable_wins_over_a_program(shell):
    shell.output("const mongos = 30, f = 10, kill = 10, df = 12, tail = 3")
    assert [shell.output(line) for line in ("mongos -f", "kill -9", "df -f", "tail -1")] == ["20", "1", "2", "2"]


@pytest.mark.slow
@pytest.mark.parametrize("sandbox", [{"hosts": ["a"]}, {"shards": 1}], ids=["hosts", "no hosts"])
def test_other_programs_are_refused_by_name_and_typos_keep_their_hints(program, sandbox):
    with HostShell.in_lab(program, **sandbox) as shell:
        for line, advice in OTHER_PROGRAMS.items():
            error = shell.error(line)
            assert re.search(r"The program \w+ is not supported|command line for \w+", error), line
            assert advice in error, line
        assert ("cat >" in shell.error("vi /etc/mongod.conf")) == ("hosts" in sandbox)
        for line, hint in TYPOS.items():
            assert hint in shell.error(line), line


@pytest.mark.slow
def test_what_is_unsupported_is_named_before_any_of_the_line_runs(shell):
    for line, name in UNSUPPORTED.items():
        assert name in shell.error(f"mkdir ran; {line}")
        assert shell.output("ls") == "", line


@pytest.mark.slow
def test_scripts_loops_and_files_have_limits(shell):
    assert "levels deep" in shell.error("echo 'bash self.sh; bash self.sh; bash self.sh' > self.sh; bash self.sh")
    assert "commands" in shell.error("for x in 1 2 3 4 5 6; do " * 8 + "ls" + "; done" * 8)
    assert "KiB" in shell.error("echo text > f; for x in " + "1 " * 40 + "; do cat f f > g && cat g > f; done")
    for line in ("sleep 1e300", "sleep nan", "openssl rand -base64 9999999999999", "kill 99999999999999999999"):
        shell.error(line)


def test_no_line_touches_the_real_machine(shell, tmp_path):
    (tmp_path / "real").write_text("private")
    assert "No such file" in shell.error(f"cat {tmp_path}/real")
    shell.output(f"rm -f real {tmp_path}/real; mkdir -p {tmp_path}/new; echo text > new")
    assert (tmp_path / "real").exists()
    assert not (tmp_path / "new").exists()


@pytest.mark.slow
def test_a_cluster_without_hosts_refuses_command_lines(program):
    with Sandbox(program) as sandbox:
        for options in ([], ["--uri", sandbox.uri, "--keep-going"]):
            with HostShell(program, "shell", *options) as shell:
                assert "command line" in shell.error("mongod --port 27000")
