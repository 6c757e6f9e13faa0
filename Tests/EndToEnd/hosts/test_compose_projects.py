"""Compose projects with their scripts, health checks and variables."""

import json

import pytest
from support.hosts import HostShell, write_files
from support.program import Program

INITIATE = "rs.initiate({ _id: 'r', members: [{ _id: 0, host: 'db:27017' }] })"
MEMBER = {"image": "mongo", "container_name": "db", "command": "--replSet r"}
ROOT = {"MONGO_INITDB_ROOT_USERNAME": "root", "MONGO_INITDB_ROOT_PASSWORD": "it's"}
LOGIN = "-u root -p \"it's\" --authenticationDatabase admin"
KEY = "c2VjcmV0a2V5\n"


@pytest.fixture
def program(program_path, tmp_path):
    (tmp_path / "shop").mkdir()
    return Program(program_path, tmp_path / "shop")


def project(program, services, files=None, *options):
    write_files(program.folder, {"compose.yaml": json.dumps({"services": services}), **(files or {})})
    return HostShell(program, "shell", "--compose", "compose.yaml", *options)


def evaluate(shell, code, options=""):
    return shell.output(f'docker exec db mongosh --quiet {options} --eval "{code}"')


@pytest.mark.slow
def test_the_shell_opens_and_lists_each_container_although_one_fails(program):
    services = {"db": MEMBER, "bad": {"image": "mongo", "command": "--no\x1b[2Jsuch"}, "web": {"image": "nginx"}}
    with project(program, services) as shell:
        assert "shop-bad-1 exited with code 2" in shell.greeting.text
        assert "`web` is left out" in shell.greeting.text
        assert [row.split()[2] for row in shell.greeting.text.splitlines() if " mongo " in row] == ["Up", "Exited"]
    result = program.run("shell", "--compose", "compose.yaml", input="echo ran\n")
    assert result.returncode == 2
    assert "\nran\n" in result.stdout
    assert "\x1b" not in result.stdout + result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("lines", ["\u00a0\u00a0db: { image: mongo }", "  db: { image: mongo }\n\u00a0\u00a0web: {}"])
def test_an_invisible_character_is_named(program, lines):
    write_files(program.folder, {"compose.yaml": f"services:\n{lines}\n"})
    result = program.run("shell", "--compose", "compose.yaml", input="")
    assert "A no-break space is not allowed here" in " ".join((result.stdout + result.stderr).split())


def test_the_shell_sees_scripts_but_no_hidden_or_outside_files(program, tmp_path):
    files = {"scripts/init.js": INITIATE, ".secret.js": "1", "node_modules/a/b.js": "1", "large.sh": "#" * 70_000}
    write_files(tmp_path, {"outside.js": "1"})
    (program.folder / "link.js").symlink_to(tmp_path / "outside.js")
    with project(program, {"db": MEMBER}, files) as shell:
        assert "`large.sh`" in shell.greeting.text
        assert shell.output("ls -a").split() == ["compose.yaml", "scripts"]
        shell.output("docker exec -i db mongosh < scripts/init.js; sleep 15")
        assert evaluate(shell, "db.hello().isWritablePrimary") == "true"


@pytest.mark.slow
def test_a_mounted_folder_with_many_files_is_no_error(program):
    files = {f"src/{n}.txt": "text" for n in range(100)}
    with project(program, {"db": MEMBER | {"volumes": ["./src:/src"]}}, files) as shell:
        assert not shell.greeting.failed
        assert "is not read" in shell.greeting.text


@pytest.mark.parametrize("test", [
    f'mongosh --quiet --eval "try {{ rs.status() }} catch (e) {{ {INITIATE} }}; db.hello()" | grep -q "Primary: true" || exit 1',
    ["CMD", "bash", "/check.sh"],
], ids=["line", "file"])
def test_a_job_waits_for_a_health_check_that_initiates_the_set(program, test):
    check = "\ufeffset -e\r\nmongosh --eval 'db.adminCommand({ replSetInitiate: {} })' || true\r\n"
    check += "mongosh --eval 'quit(db.hello().isWritablePrimary ? 0 : 1)'\r\n"
    services = {
        "seed": {"image": "mongo", "depends_on": {"db": {"condition": "service_healthy"}}, "environment": {"N": "${N}"},
                 "command": ["mongosh", "--host", "db", "--eval", "db.c.insertOne({ n: process.env.N })"]},
        "db": MEMBER | {"healthcheck": {"test": test}, "volumes": ["./check.sh:/check.sh"]},
    }
    with project(program, services, {"check.sh": check, ".env.dev": "\ufeffN=7\r\n"}, "--env-file", ".env.dev") as shell:
        assert evaluate(shell, "db.c.findOne().n") == "7"
        shell.output("docker compose --env-file .env.dev up -d")
        assert "shardlab shell" in shell.error("docker compose --env-file other up -d")


@pytest.mark.slow
def test_a_health_check_that_cannot_run_says_so(program):
    test = f'test $$(echo "{INITIATE}.ok" | mongosh --quiet) -eq 1'
    with project(program, {"db": MEMBER | {"healthcheck": {"test": test}}}) as shell:
        assert "health check of db cannot run in the sandbox" in shell.greeting.text


@pytest.mark.slow
def test_a_failed_job_with_a_restart_policy_runs_again(program):
    job = {"image": "mongo", "restart": "on-failure", "command": ["mongosh", "--host", "db", "--eval", "db.c.insertOne({})"]}
    services = {"db": MEMBER, "seed": job, "init": job | {"command": ["mongosh", "--host", "db", "--eval", INITIATE]}}
    with project(program, services) as shell:
        assert not shell.greeting.failed
        assert evaluate(shell, "db.c.countDocuments()") == "1"


@pytest.mark.slow
def test_the_first_start_creates_the_root_user_and_runs_the_scripts_once(program):
    files = {
        "init/1.js": "load('/docker-entrypoint-initdb.d/more/seed.js')", "init/more/seed.js": "db.c.insertOne({})",
        "init/2.sh": "mongosh $MONGO_INITDB_DATABASE <<EOF\ndb.c.insertOne({})\nEOF\n", "init/3.sh": "if true; then :; fi\n",
    }
    service = {"image": "mongo", "container_name": "db", "environment": ROOT | {"MONGO_INITDB_DATABASE": "shop"},
               "volumes": ["./init:/docker-entrypoint-initdb.d"]}
    with project(program, {"db": service}, files) as shell:
        assert "3.sh: line 1" in shell.greeting.text
        assert "requires authentication" in shell.error("docker exec db mongosh --eval 'db.c.insertOne({})'")
        shell.output("docker restart db")
        assert evaluate(shell, "db.c.countDocuments()", f"shop {LOGIN}") == "2"


@pytest.mark.slow
@pytest.mark.parametrize(("change", "message"), [
    ({}, "security.keyFile is required"),
    ({"environment": {"MONGO_INITDB_ROOT_USERNAME": "root"}}, "MONGO_INITDB_ROOT_PASSWORD"),
    ({"command": "--shardsvr --replSet r"}, "as a standalone"),
])
def test_a_container_exits_where_the_image_does(program, change, message):
    with project(program, {"db": MEMBER | {"environment": ROOT} | change}) as shell:
        assert message in shell.greeting.text
        assert "Exited" in shell.output("docker ps -a")


@pytest.mark.slow
@pytest.mark.parametrize("change", [
    {"command": "--replSet r --keyFile /key"},
    {"command": "mongod --replSet r --keyFile /tmp/key", "entrypoint": [
        "bash", "-c", "cp /key /tmp/key\nchmod 400 /tmp/key\nchown 999:999 /tmp/key\nexec docker-entrypoint.sh $$@"]},
], ids=["command", "entrypoint"])
def test_the_root_user_initiates_a_set_with_a_key_file(program, change):
    with project(program, {"db": MEMBER | {"environment": ROOT, "volumes": ["./key:/key"]} | change}, {"key": KEY}) as shell:
        evaluate(shell, INITIATE, LOGIN)
        shell.output("sleep 15")
        assert evaluate(shell, "db.c.insertOne({}).acknowledged", LOGIN) == "true"


@pytest.mark.slow
def test_instructions_can_create_a_mounted_key_file_after_the_shell_has_opened(program):
    with project(program, {"db": MEMBER | {"command": "--replSet r --keyFile /key", "volumes": ["./key:/key"]}}) as shell:
        assert "`key` is not read, because it does not exist" in shell.greeting.text
        shell.output("openssl rand -base64 756 > ${PWD}/key && chmod 400 key && docker compose up -d")
        assert "Up" in shell.output("docker ps")


@pytest.mark.slow
@pytest.mark.parametrize(("mount", "count"), [("./kept:/data", "0"), ("C:/mongo/data:/data/db", "1")])
def test_only_a_mount_at_the_data_directory_keeps_data(program, mount, count):
    with project(program, {"db": {"image": "mongo", "container_name": "db", "volumes": [mount]}}) as shell:
        evaluate(shell, "db.c.insertOne({})")
        shell.output("docker compose down && docker compose up -d")
        assert evaluate(shell, "db.c.countDocuments()") == count


VARIABLES = "APP_KEY=private\nMONGO_NAME=shop\nGREETING=it's\nSET=r\n"
SHOW_VARIABLES = "docker exec db mongosh --quiet --eval 'JSON.stringify(process.env)'"


@pytest.mark.parametrize("name", [".env", "app.env"])
def test_learners_cannot_read_a_labs_private_variables(program, name):
    service = MEMBER | {"env_file": name, "volumes": [".:/app", f"./{name}:/mounted"]}
    write_files(program.folder, {"compose.yaml": json.dumps({"services": {"db": service}}), name: VARIABLES, "example": "APP_KEY=\n"})
    with HostShell.in_lab(program, compose="compose.yaml") as shell:
        shell.output("docker compose up -d")
        assert json.loads(shell.output(SHOW_VARIABLES)) == {"HOSTNAME": "db"}
        for line in (f"cat {name}", f"docker exec db cat /app/{name}", "docker exec db cat /mounted"):
            assert "private" not in shell.error(line)
