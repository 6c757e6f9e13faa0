"""Gives a real MongoDB what the bundled labs present as its commands and settings, in `commands:` and `real:`.

The labs' host names are replaced by loopback addresses. If a new command needs data, add it to `PREPARATIONS`.
"""

import re
import shlex
import subprocess
import warnings

import pymongo
import pytest
import yaml
from support.mongodb import RealCluster, connect
from support.paths import DOCUMENTS
from support.tools import require
from support.waiting import eventually

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

SOFTWARE = {"MongoDB", "Node.js"}
SHELL = r"(db|sh|rs|client)\.\w|session( = |\.\w+\()"
CONNECTION = r"mongosh |mongodb://|new MongoClient|\w+=\S*$"
PROGRAM = r"(mongod|mongos|mongoimport) "
WRITE_OPTION = r"writeConcern: "
HOST = r"[\w.-]+:\d{4,5}"
# Commands for a replica set go to this shard, so that they do not disturb the data on the other.
REPLICA_SET = "shard-02"

PLACEHOLDERS = """
var filter = { _id: 1 }, query = { id: 7 }, update = { $inc: { balance: 1 } }, order = { item: "tea" }
var namespace = "test.events", key = { id: 1 }, min = { id: 0 }, max = { id: 10 }, shard = "shard-01", zone = "EU"
var collection = "events", client = db.getMongo(), session = client.startSession(), passwordPrompt = () => "secret"
var megabytes = 16000, hours = 24
var callback = () => session.getDatabase("test").events.insertOne({ id: 1 })
"""
SHARDED = "sh.shardCollection(namespace, key)"
PREPARATIONS = {
    "commitTransaction|abortTransaction": "session.startTransaction(); callback()",
    "getShardDistribution|moveRange|Balancing|balancerCollectionStatus|clearJumboFlag": SHARDED,
    r"orders\.getShardDistribution": 'sh.shardCollection("test.orders", key)',
    "updateZoneKeyRange": f"{SHARDED}; sh.addShardToZone(shard, zone)",
    "reshardCollection": f'{SHARDED}; key = {{ id: "hashed" }}; '
    "db.events.insertMany(Array.from({ length: 2000 }, (_, id) => ({ id })))",
    "analyzeShardKey": "db.events.createIndex({ deviceId: 1 }); "
    "db.events.insertMany(Array.from({ length: 2000 }, (_, deviceId) => ({ deviceId })))",
    r"post\.parcels": 'sh.shardCollection("post.parcels", { depot: 1 }); '
    'db.getSiblingDB("post").parcels.createIndex({ depot: 1, parcel: 1 })',
    r"post\.rates|movePrimary": 'sh.enableSharding("post", "shard-02"); db.getSiblingDB("post").rates.insertOne({})',
    r"orders\.(hideIndex|unhideIndex|getIndexes)|\$indexStats": "db.orders.createIndex({ parcel: 1 })",
    r"\bconf\b": "var conf = rs.conf()",
}


def settings_of(control):
    """The `real:` values of a control: those of its choices, and its own with each choice or end of its slider."""
    choices = control.get("choice", [])
    values = [choice["value"] for choice in choices] or ["true"]
    if slider := control.get("slider"):
        values = [slider["min"], slider["max"]]
    for part in (control, *choices):
        for software in SOFTWARE & part.get("real", {}).keys():
            yield from (part["real"][software].replace(f"${{{control['name']}}}", value) for value in values)


def entries():
    found = set()
    for file in DOCUMENTS:
        text = file.read_text()
        for entry in yaml.load(text.split("---\n")[1], yaml.BaseLoader).get("commands", []):
            is_mongodb = re.match(f"{SHELL}|{CONNECTION}|{PROGRAM}", entry["command"])
            if is_mongodb or entry["means"].startswith("MongoDB"):
                found.add(entry["command"])
        for block in re.findall(r"^```controls\n(.*?)^```", text, re.M | re.S):
            for control in yaml.load(block, yaml.BaseLoader)["settings"]:
                found.update(settings_of(control))
    return sorted(found)


@pytest.fixture(scope="module")
def cluster():
    """Not the shared one: the commands add and remove shards, and change defaults."""
    with RealCluster(shards=2, members=3) as cluster:
        yield cluster


@pytest.fixture
def router(cluster):
    with pymongo.MongoClient(cluster.uri) as router:
        for name in set(router.list_database_names()) - {"admin", "config"}:
            router.drop_database(name)
        router.admin.command("enableSharding", "test", primaryShard="shard-01")
        yield router


def primary_of(cluster):
    """The address of the replica set's primary, once the members that have stepped down can be elected again."""

    def primary():
        found = None
        for port in cluster.shard_ports[REPLICA_SET]:
            with connect(port) as member:
                member.admin.command("replSetFreeze", 0, check=False)
                if member.admin.command("hello")["isWritablePrimary"]:
                    found = f"127.0.0.1:{port}"
        return found

    return eventually(primary, "a primary", 120)


def secondary_with_events(cluster, router):
    """The address of a secondary that has the collection test.events."""
    router.test.get_collection("events", write_concern=pymongo.WriteConcern(3)).insert_one({})
    for port in cluster.shard_ports["shard-01"]:
        with connect(port) as member:
            if member.admin.command("hello")["secondary"]:
                return f"127.0.0.1:{port}"
    pytest.fail("The shard has no secondary.")


def run_in_shell(command, cluster, router, program):
    """ShardLab's shell stands in for mongosh: it turns the helpers into commands, which the server judges."""
    lines = [line for pattern, line in PREPARATIONS.items() if re.search(pattern, command)]
    server = f"127.0.0.1:{cluster.port}"
    command = command.replace("(host)", '("spare:27018")')
    if name := re.search(r'addShard\("([\w-]+)/', command):
        command = re.sub(HOST, cluster.start_spare(name[1], initiate=True), command)
    elif name := re.search(r'removeShard: "([\w-]+)"', command):
        router.admin.command("addShard", f"{name[1]}/{cluster.start_spare(name[1], initiate=True)}")
    elif name := re.search(r'rs\.initiate\(\{ _id: "([\w-]+)"', command):
        command = re.sub(HOST, lambda _: cluster.start_spare(name[1]), command)
        server = re.search(HOST, command)[0]
    elif "compact:" in command:
        # Routers and primaries refuse it.
        server = secondary_with_events(cluster, router)
    elif re.search(r"^rs\.|replSet|serverStatus|setProfilingLevel", command):
        server = primary_of(cluster)
        if re.search(HOST, command):
            spare = cluster.start_spare(REPLICA_SET)
            command = re.sub(HOST, spare, command)
            if command.startswith("rs.remove"):
                lines.append(f'rs.add({{ host: "{spare}", votes: 0, priority: 0 }})')
    if re.search(rf"{HOST}|addShard\(|rs\.add|host:", command):
        assert {host.partition(":")[0] for host in re.findall(HOST, command)} == {"127.0.0.1"}, "it needs a spare host"
    if not command.endswith(")"):
        command = f'if ({command} === undefined) throw new Error("there is no such field")'
    script = "\n".join([PLACEHOLDERS, *lines, command])
    uri = f"mongodb://{server}/test?directConnection=true"
    program.output("shell", "--uri", uri, "--script", "-", input=script, timeout=600)


def connect_with(entry, cluster):
    """Reads and writes with the options of a connection string or of Node.js's client, which have the same names."""
    if entry.startswith("new MongoClient"):
        options = "&".join(f"{name}={value}" for name, value in re.findall(r'(\w+): "?(\w+)', entry))
    else:
        options = entry.rpartition("?")[2].rstrip('"')
    if re.search("readPreferenceTags|maxStalenessSeconds", options) and "readPreference=" not in options:
        options += "&readPreference=nearest"
    with warnings.catch_warnings():
        # pymongo only warns about an option that it does not know.
        warnings.simplefilter("error", UserWarning)
        with pymongo.MongoClient(f"{cluster.uri}?{options}") as client:
            client.test.events.insert_one({})
            client.test.events.find_one()


def run_program(entry, cluster, folder):
    name, *arguments = shlex.split(re.sub(HOST, f"127.0.0.1:{cluster.config_port}", entry))
    if name == "mongoimport":
        (folder / arguments[-1]).write_text('{ "id": 1 }\n')
        arguments += ["--host", f"127.0.0.1:{cluster.port}"]
    else:
        # The server reads its options and exits. Otherwise it would listen on all interfaces.
        arguments.append("--outputConfig")
    call = [require(name), *arguments]
    result = subprocess.run(call, cwd=folder, capture_output=True, text=True, timeout=120, check=False)
    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize("entry", entries())
def test_mongodb_accepts(entry, cluster, router, program, tmp_path):
    if re.match(SHELL, entry):
        run_in_shell(entry, cluster, router, program)
    elif re.match(WRITE_OPTION, entry):
        run_in_shell(f"db.orders.insertOne(order, {{ {entry} }})", cluster, router, program)
    elif re.match(CONNECTION, entry):
        connect_with(entry, cluster)
    elif re.match(PROGRAM, entry):
        run_program(entry, cluster, tmp_path)
    else:
        pytest.fail("This test does not know how to give this to MongoDB.")


@pytest.mark.parametrize(
    "entry",
    [
        'db.adminCommand({ movePrimary: "post", toShard: "shard-01" })',
        "db.serverStatus().cache",
        "writeConcern: { w: 9 }",
        "maxStalenessSeconds=5",
        "poolSize=5",
        "mongod --shardServer",
    ],
)
def test_a_mistake_is_noticed(entry, cluster, router, program, tmp_path):
    with pytest.raises((AssertionError, UserWarning, pymongo.errors.PyMongoError)):
        test_mongodb_accepts(entry, cluster, router, program, tmp_path)
