"""Each answer of operations/migration harms a pymongo application on real MongoDB as it harms `app` in the sandbox.

Both sides play the lab's own lines, and then the incident of its check. The real side interprets the command lines:
the lab's hosts are ports on loopback, and no line reaches a shell.
"""

import contextlib
import itertools
import json
import random
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pymongo
import pytest
import yaml
from bson import MaxKey, ObjectId
from pymongo.errors import ConnectionFailure, PyMongoError
from support.hosts import HostShell
from support.mongodb import FAST_RESHARDING, RealCluster, addresses, connect
from support.paths import ROOT
from support.ports import free_ports
from support.waiting import eventually

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

LAB = ROOT / "labs/operations/migration.md"
MEMBERS = ["db-1", "db-2", "db-3"]
ROUTERS = ["router-1", "router-2"]
HOST = r"\b((?:db|router|new)-\d)(:\d+)?"
TIMEOUT_SECONDS = 5
# Timing decides which of these a request gets when its server goes away, so they all count as "unavailable".
UNAVAILABLE = {"ServerSelectionTimeoutError", 89, 11602}
ROOT_URI = "mongodb://admin:${adminPassword}@router-1,router-2/saas?authSource=admin"
# Whether the lesson of a step holds, as an expression for a router.
LESSONS = {
    3: """(counts => counts.length == 2 && 2 * Math.min(...counts) >= Math.max(...counts))(
        sh.getShardedDataDistribution().toArray().find(c => c.ns == "saas.tickets").shards
            .map(shard => Number(shard.numOwnedDocuments)))""",
    4: """(asked => ({
        isHot: db.events.find({ tenant: "${giant}", ticket: { $gte: 9000 } }).explain("executionStats")
            .executionStats.executionStages.shards.some(shard => shard.nReturned > 140),
        targetsHistory: asked({ tenant: "${giant}", ticket: 7 }) == 1,
    }))(filter => db.events.find(filter).explain().queryPlanner.winningPlan.shards.length)""",
}
IMPORT = """db.events.insertMany(Array.from({ length: 200 }, (_, n) =>
    ({ tenant: "${giant}", ticket: 9000 + n, at: new Date() }))).acknowledged"""


def answers():
    for file in (LAB, LAB.with_suffix(".test.md")):
        for step, text in enumerate(re.split(r"^## ", file.read_text(), flags=re.M)[1:], 1):
            for title, lines in re.findall(r'^```shell (?:solution|wrong)(?: "(.*?)")?.*\n((?s:.*?))^```', text, re.M):
                yield pytest.param(step, lines, file == LAB, id=f"{step}-{title or 'solution'}")


class Sandbox:
    def __init__(self, shell):
        self.shell = shell
        self.variables = {name: shell.value(name) for name in ("adminPassword", "deskPassword", "giant")}
        self.began = shell.value("cluster.time().getTime()")

    def fill(self, text):
        return re.sub(r"\$\{(\w+)\}", lambda name: self.variables[name[1]], text)

    def play(self, lines):
        for line in self.fill(lines).splitlines():
            reply = self.shell.type(line)
            assert reply.failed == ("fails:" in line), reply.text

    def evaluate(self, expression):
        self.play(f'mongosh "{ROOT_URI}"')
        return self.shell.value(self.fill(expression))

    def uri_of(self, name):
        return self.shell.value(f'app.figures("{name}").uri')

    def start_reader(self, name, uri, collection):
        options = {"name": name, "uri": self.fill(uri), "collection": collection, "timeout": f"{TIMEOUT_SECONDS}s"}
        options["requests"] = [{"name": "Read", "rate": 2, "find": {"_id": "$$doc._id"}}]
        self.shell.output(f"app.start({json.dumps(options)})")

    def elect(self, host):
        login = "-u admin -p ${adminPassword}"
        self.play(f"mongosh {host}/admin {login} --eval 'db.adminCommand({{ replSetStepUp: 1 }})'")

    def kill_router(self, host):
        self.play(f"ssh {host} pkill -9 mongos")

    def is_shard(self):
        return self.shell.value("cluster.shards().length > 0")

    def has_failed(self):
        return bool(self.harm())

    def harm(self):
        harm, window = set(), f"{{ since: new Date({self.began}) }}"
        for figures in self.shell.value(f"app.list().map(a => app.figures(a.name, {window}))"):
            causes = {error["code"] or error["codeName"] for error in figures["errors"]}
            harm |= {(figures["name"], "unavailable" if cause in UNAVAILABLE else cause) for cause in causes}
            harm |= {(figures["name"], "lost")} if figures["lostWrites"] else set()
        return harm

    def documents(self, collection):
        """Without the padding, which is more than an input may print."""
        hosts = "router-1" if self.is_shard() else "db-1,db-2,db-3"
        source = f'connect("mongodb://admin:${{adminPassword}}@{hosts}/saas?authSource=admin")'
        return self.shell.value(self.fill(f"{source}.{collection}.find({{}}, {{ text: 0, marks: 0 }}).toArray()"))


class Application:
    """Sends each of its requests twice a second, for documents like the stored ones."""

    numbers = itertools.count(10_000)

    def __init__(self, uri, collection, documents, requests):
        self.uri, self.client, self.collection, self.documents = uri, pymongo.MongoClient(uri), collection, documents
        self.causes, self.acknowledged, self.is_done, self.lock = set(), set(), threading.Event(), threading.Lock()
        self.thread = threading.Thread(target=self.run, args=[requests])
        self.thread.start()

    def restart(self, uri):
        with self.lock:
            self.client.close()
            self.uri, self.client = uri, pymongo.MongoClient(uri)

    def stop(self):
        self.is_done.set()
        self.thread.join()
        self.client.close()

    def run(self, requests):
        database, name = self.collection.split(".")
        for request in itertools.cycle(requests):
            if self.is_done.wait(0.5 / len(requests)):
                return
            try:
                with self.lock, pymongo.timeout(TIMEOUT_SECONDS):
                    if not request(self, self.client[database][name], random.choice(self.documents)):
                        self.causes.add("DocumentMissed")
            except PyMongoError as error:
                code = getattr(error, "code", None)
                is_unavailable = error.timeout or code in UNAVAILABLE or isinstance(error, ConnectionFailure)
                self.causes.add("unavailable" if is_unavailable else code)

    def find(self, collection, document):
        return collection.find_one(identity(document))

    def update(self, collection, document):
        return collection.update_one(identity(document), {"$inc": {"edits": 1}}).matched_count

    def insert(self, collection, document):
        new = {"number": next(self.numbers)} if "number" in document else {"at": datetime.now(UTC)}
        self.acknowledged.add(collection.insert_one(document | new | {"_id": ObjectId()}).inserted_id)
        return True


def identity(document):
    return {field: document[field] for field in ("_id", "tenant", "number", "ticket") if field in document}


class Real(RealCluster):
    """The start of a step. To save time, only the set of step 1 has three members."""

    def __init__(self, step, sandbox, program):
        super().__init__(shards=0, routers=2, auth=True)
        self.step, self.fill, self.program, self.applications = step, sandbox.fill, program, {}
        self.members = MEMBERS if step == 1 else MEMBERS[:1]
        self.ports = dict(zip([*ROUTERS, *MEMBERS, "new-1"], self.router_ports + free_ports(4), strict=True))
        self.tickets = [ticket | {"text": "Padding. " * 900} for ticket in sandbox.documents("tickets")]
        self.events = sandbox.documents("events") if step == 4 else []
        self.file = sandbox.shell.output("cat mongod.conf") + "\n"
        self.files, self.shell_uri, self.background = {}, None, ThreadPoolExecutor()

    def _start(self):
        (self.folder / "key").touch(0o600)
        (self.folder / "key").write_text("keyOfThisTest")
        sets = {"config": [self.config_port], "rs0": [self.ports[host] for host in self.members]}
        sets |= {"rs1": [self.ports["new-1"]]} if self.step > 1 else {}
        for name, ports in sets.items():
            role = ["--configsvr"] if name == "config" else ["--shardsvr"] * (self.step > 1)
            for port in ports:
                self.start_mongod(port, port, "--replSet", name, *role)
        list(self.background.map(self.initiate, sets, sets.values()))
        for port in self.router_ports:
            self._spawn("mongos", port, {}, "--configdb", f"config/{addresses([self.config_port])}")
        for port in self.router_ports:
            self._wait_for(port, "to start")
        for port in (self.port, self.ports["db-1"]):
            with connect(port) as client:
                client.admin.command("createUser", "admin", pwd=self.fill("${adminPassword}"), roles=["root"])
        self.router = self._cleanup.enter_context(pymongo.MongoClient(self.translate(ROOT_URI)))
        self.set = self._cleanup.enter_context(pymongo.MongoClient(self.set_uri("admin")))
        self._cleanup.callback(self.stop_applications)
        self.prepare_step()

    def start_mongod(self, folder, port, *options):
        data = self.folder / str(folder)
        data.mkdir(exist_ok=True)
        parameters = FAST_RESHARDING | {"diagnosticDataCollectionEnabled": "false"}
        self._spawn("mongod", port, parameters, "--dbpath", data, "--wiredTigerCacheSizeGB", "0.25", *options)

    def initiate(self, name, ports):
        """With the default election timeout, as in the lab."""
        for port in ports:
            self._wait_for(port, "to start")
        members = [{"_id": index, "host": addresses([port])} for index, port in enumerate(ports)]
        with connect(ports[0]) as client:
            client.admin.command("replSetInitiate", {"_id": name, "configsvr": name == "config", "members": members})
            self._wait_for(ports[0], "to find a primary", lambda hello: "primary" in hello)
            eventually(lambda: self.step_up(client), "the first member to be primary", interval=0.5)

    def prepare_step(self):
        roles = [{"role": "readWrite", "db": "saas"}, {"role": "read", "db": "billing"}]
        self.set.admin.command("createUser", "desk", pwd=self.fill("${deskPassword}"), roles=roles)
        self.set.billing.plans.insert_one({"_id": "basic"})
        self.set.saas.tickets.create_index(["tenant", "number"], unique=True)
        self.set.saas.tickets.insert_many(self.tickets)
        self.router.config.settings.insert_one({"_id": "chunksize", "value": 1})
        uri = self.set_uri("desk")
        if self.step > 1:
            self.router.admin.command("addShard", self.translate("rs0/db-1"))
            # The first step leaves the shell logged in at a router.
            self.shell_uri = self.translate("mongodb://admin:${adminPassword}@router-1/admin?directConnection=true")
        if self.step > 2:
            self.router.admin.command("createUser", "desk", pwd=self.fill("${deskPassword}"), roles=roles)
            uri = self.translate(ROOT_URI.replace("admin:${admin", "desk:${desk"))
        if self.step == 4:
            self.router.admin.command("addShard", self.translate("rs1/new-1"))
            events = self.router.saas.events
            events.create_indexes([pymongo.IndexModel("at"), pymongo.IndexModel(["tenant", "ticket"])])
            events.insert_many(self.events)
            self.router.admin.command("shardCollection", "saas.events", key={"at": 1})
            newer = {"min": {"at": sorted(event["at"] for event in self.events)[750]}, "max": {"at": MaxKey()}}
            self.router.admin.command("moveRange", "saas.events", toShard="rs1", **newer)
            self.start("feed", uri, "saas.events", self.events, Application.find, Application.insert)
            return
        self.start("desk", uri, "saas.tickets", self.tickets, Application.find, Application.insert, Application.update)
        if self.step == 3:
            self.start("importer", self.set_uri("admin"), "saas.tickets", self.tickets, Application.insert)

    def translate(self, text):
        """Fills in the variables, and replaces the lab's hosts with addresses on loopback."""
        return re.sub(HOST, lambda host: addresses([self.ports[host[1]]]), self.fill(text))

    def set_uri(self, user):
        return self.translate(f"mongodb://{user}:${{{user}Password}}@{','.join(self.members)}/?replicaSet=rs0")

    def play(self, lines):
        for line in self.fill(lines).splitlines():
            line = re.sub(r" +(#|//) .*", "", line)
            if loop := re.fullmatch(r"for h in (.*?); do (.*); done", line):
                line = "; ".join(loop[2].replace("$h", host) for host in loop[1].split())
            for command in line.split("; "):
                self.run(command)

    def run(self, command):
        if match := re.fullmatch(r"sleep (\d+)", command):
            time.sleep(int(match[1]))
        elif match := re.fullmatch(r'echo "(.*)" >> mongod.conf', command):
            self.file += match[1] + "\n"
        elif match := re.fullmatch(r"scp mongod.conf (\S+):/etc/mongod.conf", command):
            self.files[match[1]] = yaml.safe_load(self.file)
        elif match := re.fullmatch(r"ssh (\S+) systemctl (start|stop|restart) mongod", command):
            self.systemctl(*match.groups())
        elif match := re.fullmatch(r'app.restart\("(\w+)", \{ uri: "(.*)" \}\)', command):
            self.applications[match[1]].restart(self.translate(match[2]))
        elif match := re.fullmatch(r"mongosh (\S+) -u (\S+) -p (\S+)(?: --auth\w+ admin)?(?: --eval '(.*)')?", command):
            uri = self.translate(f"mongodb://{match[2]}:{match[3]}@{match[1]}?authSource=admin&directConnection=true")
            if match[4]:
                self.run_script(match[4], uri)
            else:
                self.shell_uri = uri
        else:
            assert re.match(r"(db|sh)\.", command), f"This test cannot play {command}."
            self.run_script(self.translate(command), self.shell_uri)

    def run_script(self, script, uri):
        """ShardLab's shell stands in for mongosh."""
        assert set(re.findall(r"[@,]([\w.-]+)", uri)) == {"127.0.0.1"}
        return self.program.output("shell", "--uri", uri, "--script", "-", input=script, timeout=600)

    def systemctl(self, host, action):
        """Unlike the real one, it waits for the start, which a busy machine makes slow."""
        port = self.ports[host]
        if action != "start":
            self.processes[port].terminate()
            self.processes[port].wait()
        if action != "stop":
            file = self.files[host]
            # A free port stands in for 27018.
            [listening] = [port] if file["net"].get("port") == 27017 else free_ports(1)
            role = "--" + file["sharding"]["clusterRole"]
            self.start_mongod(port, listening, "--replSet", file["replication"]["replSetName"], role)
            self._wait_for(listening, "to start")

    def evaluate(self, expression):
        output = self.run_script(f"print(EJSON.stringify({self.fill(expression)}))", self.translate(ROOT_URI))
        return json.loads(output.splitlines()[-1])

    def uri_of(self, name):
        return self.applications[name].uri

    def start(self, name, uri, collection, documents, *requests):
        self.applications[name] = Application(uri, collection, documents, requests)

    def start_reader(self, name, uri, collection):
        documents = self.tickets if collection == "saas.tickets" else [{"_id": "basic"}]
        self.start(name, self.translate(uri), collection, documents, Application.find)

    @staticmethod
    def step_up(client):
        is_primary = client.admin.command("hello")["isWritablePrimary"]
        return is_primary or client.admin.command("replSetStepUp", check=False)["ok"]

    def elect(self, host):
        uri = self.translate(f"mongodb://admin:${{adminPassword}}@{host}/?directConnection=true")
        with pymongo.MongoClient(uri) as client:
            eventually(lambda: self.step_up(client), f"{host} to be primary", interval=0.5)

    def kill_router(self, host):
        self.processes[self.ports[host]].kill()

    def is_shard(self):
        return bool(self.router.admin.command("listShards")["shards"])

    def has_failed(self):
        return any(application.causes for application in self.applications.values())

    def stop_applications(self):
        list(self.background.map(Application.stop, self.applications.values()))

    def harm(self):
        self.stop_applications()
        harm, owner = set(), self.router if self.step > 2 else self.set
        for name, application in self.applications.items():
            stored = owner.saas[application.collection.split(".")[1]].find({}, ["_id"])
            is_lost = application.acknowledged - {document["_id"] for document in stored}
            # After a failed login, pymongo does not use that server again until its next heartbeat.
            causes = application.causes - ({"unavailable"} if 18 in application.causes else set())
            harm |= {(name, cause) for cause in causes | ({"lost"} if is_lost else set())}
        return harm


def outcome(side, step, lines):
    """Plays an answer and the step's incident. Returns what the applications suffered, and the state of the lesson."""
    side.play(lines)
    if step == 1 and side.is_shard():
        side.start_reader("test", ROOT_URI, "saas.tickets")
        for host in MEMBERS:
            side.elect(host)
            side.play("sleep 7")
    elif step == 2:
        side.start_reader("billing", side.uri_of("desk"), "billing.plans")
        side.play("sleep 3")
        if not side.has_failed():
            side.kill_router("router-1")
    elif step == 4:
        side.evaluate(IMPORT)
    side.play(f"sleep {TIMEOUT_SECONDS + 2}")
    return side.harm(), side.evaluate(LESSONS[step]) if step in LESSONS else None


@pytest.mark.parametrize(("step", "lines", "is_solution"), list(answers()))
def test_mongodb_agrees(step, lines, is_solution, program):
    with contextlib.ExitStack() as stack:
        sandbox = Sandbox(stack.enter_context(HostShell(program, "run", LAB, "--learner", "operator", "--step", step)))
        real = Real(step, sandbox, program)
        expected = outcome(sandbox, step, lines)
        assert outcome(stack.enter_context(real), step, lines) == expected
    assert not (is_solution and expected[0])
