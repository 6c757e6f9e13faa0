"""Docker and Compose on simulated hosts."""

import json
import re
import shlex
import subprocess

import pytest
from support.hosts import HostShell, write_files
from support.program import Program
from support.tools import require
from support.waiting import TIMEOUT

ANCHORS = """
x-image: &image { image: "mongo:8.0", command: mongod --replSet overridden }
x-member: &member
  command: &command mongod --replSet "rs0" --bind_ip_all
services:
  one: { <<: [*member, *image], ports: ["27101:27017"] }
  two: { <<: *image, command: *command, container_name: Second, ports: ["127.0.0.1:27102:27017/tcp"] }
  three:
    command: >
      mongod --replSet 'rs0'
      --port=27018 --bind_ip_all
    <<: *image
    ports:
      - { target: 27018, published: "27103", protocol: tcp }
      - 27104:27018
"""
VARIABLES = """
name: ${PROJECT:-shop}
services:
  one:
    image: mongo:${VERSION-8.0}
    command: [mongod, --replSet, $SET, --port, "${PORT:?is required}", --bind_ip_all]
    ports: ["${EMPTY:-27101}:${PORT}"]
  two:
    image: mongo
    container_name: ${UNSET:-${SET}-two}${EMPTY-unused}
    entrypoint: [mongod, --bind_ip_all]
    command: --replSet ${SET} ${PORT:+--quiet} --logpath /tmp/$$log
    ports: [{ target: 27017, published: 27102 }]
"""
DOT_ENV = '# Settings\nSET="rs1"\nBASE=27\nexport PORT=${BASE}018 # of a shard\nEMPTY=\n'
TWO_SETS = """
services:
  kept: { image: mongo, command: --replSet kept, volumes: ["data:/data/db"] }
  lost: { image: mongo, command: --replSet lost }
volumes: { data: {} }
"""
CLUSTER = """
services:
  init:
    image: mongo
    depends_on: [config, shard, router]
    volumes: ["./scripts:/scripts:ro"]
    command: bash /scripts/init.sh
  config: { image: mongo, command: mongod --configsvr --replSet cfg }
  shard: { image: mongo, command: mongod --shardsvr --replSet a }
  router: { image: mongo, command: "mongos --configdb cfg/config:27019 --bind_ip_all", ports: ["27100:27017"] }
"""
INIT = """#!/bin/bash
mongosh config:27019 --eval 'rs.initiate({ _id: "cfg", members: [{ _id: 0, host: "config:27019" }] })'
mongosh shard:27018 --eval 'rs.initiate({ _id: "a", members: [{ _id: 0, host: "shard:27018" }] })'
sleep 30
mongosh --host router --eval 'sh.addShard("a/shard:27018")'
"""
EXPANDING = "x-0: &a0 [x]\n" + "".join(f"x-{n + 1}: &a{n + 1} [*a{n}, *a{n}, *a{n}]\n" for n in range(40))
BAD_FILES = {
    "aliases": (EXPANDING + TWO_SETS, "aliases expanded, the file exceeds the limit"),
    "recursive alias": ("services: &all\n  a: *all\n", "`*all`"),
    "services": ("services:\n" + "".join(f"  s{n}: {{ image: mongo }}\n" for n in range(2000)), "2000 services"),
    "cycle": ("services:\n  a: { image: mongo, depends_on: [a] }\n", "a -> a"),
    "volume": ("services:\n  a: { image: mongo, volumes: ['data:/data/db'] }\n", "`data` is not defined"),
    "variable": ("services:\n  a: { image: 'mongo:${VERSION:?}' }\n", "VERSION"),
    "tab": ("services:\n\ta: {}\n", "compose.yaml:2"),
    "empty": ("", "no `services`"),
}


@pytest.fixture
def program(program_path, tmp_path):
    (tmp_path / "My Shop").mkdir()
    return Program(program_path, tmp_path / "My Shop")


def compose(program, text, files=None):
    write_files(program.folder, {"compose.yaml": text, **(files or {})})
    return HostShell(program, "shell", "--compose", "compose.yaml")


def running(shell):
    return shell.value('servers.list().filter(server => server.state == "running").map(server => server.set).sort()')


@pytest.mark.slow
@pytest.mark.parametrize("text", [ANCHORS, VARIABLES], ids=["anchors", "variables"])
def test_names_commands_and_ports_agree_with_docker_compose(program, text):
    with compose(program, text, {".env": DOT_ENV}) as shell:
        config = json.loads(subprocess.check_output(
            [require("docker-compose"), "config", "--format", "json"],
            cwd=program.folder, env={"HOME": str(program.folder)}, timeout=TIMEOUT))
        rows = shell.output("docker ps").splitlines()[1:]
        assert len(rows) == len(config["services"])
        for key, service in config["services"].items():
            name = service.get("container_name", f"{config['name']}-{key}-1")
            [row] = [row for row in rows if name in row.split()]
            assert service["image"] in row.split()
            ports = [(port["published"], str(port["target"])) for port in service["ports"]]
            assert re.findall(r"(\d+)->(\d+)", row) == ports
            # The output of `config` is again a Compose file, with its dollar signs escaped.
            words = [word.replace("$$", "$") for word in (service["entrypoint"] or []) + service["command"]]
            assert shlex.split(re.search(r"mongod .*", shell.output(f"docker compose exec {key} ps"))[0]) == words


def test_an_init_job_builds_a_cluster_behind_a_published_port(program):
    with compose(program, CLUSTER, {"scripts/init.sh": INIT}) as shell:
        shell.output("mongosh --port 27100")
        assert shell.value("db.adminCommand({ listShards: 1 }).shards.map(shard => shard.host)") == ["a/shard:27018"]
        assert "ECONNREFUSED" in shell.error("mongosh --port 27018")
        assert "init-1 exited with code 0" in shell.output("docker compose up -d")


@pytest.mark.slow
def test_a_dump_travels_between_containers(program):
    routes = [
        "docker exec $a mongodump && docker cp $a:/dump saved && docker cp saved/. $b:/tmp"
        " && docker exec $b mongorestore /tmp",
        "docker exec $a mongodump --archive=/tmp/a && docker compose cp kept:/tmp/a . && docker compose cp a lost:/"
        " && docker exec $b mongorestore --archive=a",
        "docker exec $a sh -c 'mongodump --archive --gzip' > b && docker exec -i $b mongorestore --archive --gzip < b",
        "docker compose exec -T kept mongodump --archive | docker compose exec -T lost mongorestore --archive",
    ]
    with compose(program, TWO_SETS) as shell:
        shell.output("for s in kept lost; do docker compose exec $s mongosh --eval 'rs.initiate()'; done; sleep 15")
        shell.output("docker compose exec kept mongosh --eval 'db.orders.insertOne({})'")
        take = "docker compose exec lost mongosh --quiet --eval 'db.orders.deleteMany({}).deletedCount'"
        for route in routes:
            shell.output(route.replace("$a", "myshop-kept-1").replace("$b", "myshop-lost-1"))
            assert shell.output(take) == "1", route
        assert "leave out -t" in shell.error("docker exec -t myshop-kept-1 mongodump --archive > c")
        assert "No such container" in shell.error("docker cp other:/dump .")
        assert "must be in a container" in shell.error("docker cp saved copy")


@pytest.mark.slow
def test_data_survives_down_only_in_a_volume(program):
    def each(code):
        return f"for s in kept lost; do docker compose exec -T $s mongosh --quiet --eval '{code}'; done"

    write_files(program.folder, {"compose.yaml": TWO_SETS})
    with HostShell.in_lab(program, compose="compose.yaml") as shell:
        shell.output("docker-compose -f compose.yaml up -d")
        shell.output(each("rs.initiate()"))
        for line, primaries in [("restart", "true true"), ("down", "true false"), ("down -v", "false false")]:
            shell.output(f"sleep 20; docker compose {line} && docker compose up -d && sleep 20")
            assert shell.output(each("db.hello().isWritablePrimary")).split() == primaries.split(), line


@pytest.mark.slow
@pytest.mark.parametrize(("docker", "name"), [("docker", "myshop-lost-1"), ("docker compose", "lost")])
def test_containers_stop_and_start(program, docker, name):
    with compose(program, TWO_SETS) as shell:
        assert "Waiting for connections" in shell.output(f"{docker} logs {name}")
        pairs = [("stop", f"{docker} start {name}"), ("kill", f"{docker} restart {name}"), ("kill", ":undo")]
        for stop, start in pairs:
            shell.output(f"{docker} {stop} {name}")
            assert running(shell) == ["kept"]
            assert "lost" not in shell.output(f"{docker} ps")
            assert "Exited" in shell.output(f"{docker} ps -a")
            assert "not running" in shell.error(f"{docker} exec {name} ls")
            shell.output(start)
            assert running(shell) == ["kept", "lost"]
        assert "no such" in shell.error(f"{docker} stop other").lower()


@pytest.mark.slow
def test_docker_run_and_exec(program):
    with HostShell.in_lab(program, hosts=["localhost"]) as shell:
        shell.output("docker network create net; echo text > note")
        shell.output("docker run -d --name one --net net -p 27101:27017 -v ./note:/note mongo:8.0 --replSet r")
        assert "already in use" in shell.error("docker run -d --name one mongo --replSet r")
        assert "already allocated" in shell.error("docker run -d --name two -p 27101:27017 mongo --replSet r")
        assert "redis" in shell.error("docker run -d redis")
        assert shell.output("mongosh --quiet --port 27101 --eval 'db.hello().ok'") == "1"
        shell.output("docker exec -it one bash")
        assert shell.output("cat /note") == "text"
        shell.output("exit")
        assert "No such file" in shell.error("cat /note")


@pytest.mark.slow
def test_members_that_use_published_ports_rejoin(program):
    ports = (27101, 27102, 27103)
    services = {
        f"m{port}": {
            "image": "mongo", "command": "--replSet r", "ports": [f"{port}:27017"], "volumes": [f"./{port}:/data/db"]}
        for port in ports}
    members = [{"_id": index, "host": f"host.docker.internal:{port}"} for index, port in enumerate(ports)]
    with compose(program, json.dumps({"services": services})) as shell:
        shell.output(f'mongosh --port 27101\nrs.initiate({{ _id: "r", members: {members} }})\nexit\nsleep 30')
        for line in ("kill m27101", "down", "stop m27102 && rm -r 27102/*"):
            shell.output(f"docker compose {line} && sleep 15 && docker compose up -d && sleep 40")
            states = shell.value("servers.list().map(server => server.member).sort()")
            assert states == ["PRIMARY", "SECONDARY", "SECONDARY"], line


@pytest.mark.slow
def test_only_the_entrypoint_of_the_image_adds_bind_ip_all(program):
    text = """services:
      image: { image: mongo, command: mongod --replSet r, ports: ["27101:27017"] }
      own: { image: mongo, entrypoint: mongod --replSet r, ports: ["27102:27017"] }
      bound: { image: mongo, command: mongod --replSet r --bind_ip localhost, ports: ["27103:27017"] }
    """
    with compose(program, text) as shell:
        assert running(shell) == ["r"] * 3
        assert [shell.type(f"mongosh --port {port}").failed for port in (27101, 27102, 27103)] == [False, True, True]


@pytest.mark.slow
def test_what_is_left_out_is_reported(program):
    text = """services:
      db: { image: mongo, command: --replSet r, secrets: [key] }
      cache: { image: redis }
      app: { build: . }
    """
    with compose(program, text) as shell:
        assert running(shell) == ["r"]
        for name in ("secrets", "cache", "app"):
            assert re.search(f"{name}.* left out", shell.greeting.text)


@pytest.mark.parametrize("source", ["../outside/secret", "{outside}/secret", "./link", "./linked", "./folder"])
def test_a_mount_outside_the_folder_is_not_read(program, tmp_path, source):
    outside = tmp_path / "outside"
    write_files(outside, {"secret": "private text"})
    (program.folder / "folder").mkdir()
    for link, target in {"link": "secret", "linked": ".", "folder/secret": "secret"}.items():
        (program.folder / link).symlink_to(outside / target)
    service = {"image": "mongo", "command": "--replSet r", "volumes": [source.format(outside=outside) + ":/mounted"]}
    with compose(program, json.dumps({"services": {"db": service}})) as shell:
        assert "is not read" in shell.greeting.text
        assert running(shell) == ["r"]
        for path in ("/mounted", "/mounted/secret"):
            assert "private" not in shell.error(f"docker compose exec db cat {path}")


@pytest.mark.parametrize(("text", "message"), BAD_FILES.values(), ids=BAD_FILES)
def test_a_bad_file_is_refused(program, text, message):
    write_files(program.folder, {"compose.yaml": text})
    result = program.run("shell", "--compose", "compose.yaml")
    assert result.returncode > 0
    assert message in result.stderr
