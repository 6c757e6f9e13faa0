"""Translates the drivers' unified tests into lines of mongosh.

The format: https://github.com/mongodb/specifications/blob/master/source/unified-test-format/unified-test-format.md
"""

import json
import re
from dataclasses import dataclass, field


class NotApplicable(Exception):
    """A test that cannot run here; the message says why."""


@dataclass
class Line:
    """A line for the shell, and what the test says about its answer."""

    text: str
    expected: dict = field(default_factory=dict)
    """The operation with its expectResult or expectError; empty for lines that only have to succeed."""
    kind: str = "operation"
    """setup, operation, nested (within a function), fail point, outcome or cleanup."""


def literal(value) -> str:
    """An Extended JSON value as a learner would type it."""
    if isinstance(value, list):
        return "[" + ", ".join(map(literal, value)) + "]"
    if not isinstance(value, dict):
        return json.dumps(value)
    if len(value) == 1:
        (key, inner), = value.items()
        constructors = {
            "$oid": "ObjectId", "$numberLong": "Long", "$numberInt": "Int32", "$numberDouble": "Double",
            "$numberDecimal": "Decimal128", "$uuid": "UUID",
        }
        if key in constructors:
            return f"{constructors[key]}({json.dumps(inner)})"
        if key == "$date":
            return f"ISODate({json.dumps(inner)})" if isinstance(inner, str) else f"new Date({inner['$numberLong']})"
        if key == "$binary":
            return f"BinData({int(inner['subType'], 16)}, {json.dumps(inner['base64'])})"
        if key == "$timestamp":
            return f"Timestamp({inner['t']}, {inner['i']})"
    fields = (f"{name(key)}: {literal(inner)}" for key, inner in value.items())
    return "{ " + ", ".join(fields) + " }" if value else "{}"


def name(key: str) -> str:
    return key if re.fullmatch(r"[$A-Za-z_][$\w]*", key) else json.dumps(key)


# The positional arguments of collection methods; all others go into a trailing options document.
COLLECTION = {
    "aggregate": ["pipeline"],
    "bulkWrite": ["requests"],
    "count": ["filter"],
    "countDocuments": ["filter"],
    "createIndex": ["keys"],
    "createSearchIndex": ["model"],
    "createSearchIndexes": ["models"],
    "deleteMany": ["filter"],
    "deleteOne": ["filter"],
    "distinct": ["fieldName", "filter"],
    "dropIndex": ["name"],
    "dropSearchIndex": ["name"],
    "estimatedDocumentCount": [],
    "find": ["filter", "projection"],
    "findOne": ["filter", "projection"],
    "findOneAndDelete": ["filter"],
    "findOneAndReplace": ["filter", "replacement"],
    "findOneAndUpdate": ["filter", "update"],
    "insertMany": ["documents"],
    "insertOne": ["document"],
    "listIndexes": [],
    "listIndexNames": [],
    "listSearchIndexes": ["name"],
    "replaceOne": ["filter", "replacement"],
    "updateMany": ["filter", "update"],
    "updateOne": ["filter", "update"],
    "updateSearchIndex": ["name", "definition"],
}
RENAMED = {"listSearchIndexes": "getSearchIndexes"}
READS = {"aggregate", "count", "countDocuments", "distinct", "estimatedDocumentCount", "find", "findOne"}
CURSORS = {"aggregate", "find"}
# Connection options that the shell takes; the others are about a driver's own timing.
CONNECTION = {"retryReads", "retryWrites", "readConcernLevel", "w", "readPreference"}
ROUTER = "router-1"
HARMLESS = {"appName", "heartbeatFrequencyMS"}
# Assertions about a driver's state that a shell with one router does not have. The rest of each test still runs.
UNSEEN = {"assertSessionPinned", "assertSessionUnpinned"}
# The options that operations inherit from their collection.
READ_CONCERNS, WRITE_CONCERNS = ("readConcern", "readPreference"), ("writeConcern",)
# The tests spell write concern options as in a connection string; the shell spells them as in a command.
WRITE_CONCERN = {"journal": "j", "wtimeoutMS": "wtimeout"}


@dataclass
class Client:
    """How the shell names a connection, and a database on it."""

    mongo: str
    database: str

    def use(self, database: str, session: str | None) -> str:
        return f"{f'{session}.getDatabase' if session else self.database}({json.dumps(database)})"


class Translation:
    """The lines of one test."""

    def __init__(self, file: dict, test: dict):
        self.lines: list[Line] = []
        self.clients: dict[str, Client] = {}
        self.databases: dict[str, tuple[Client, str, dict]] = {}
        self.collections: dict[str, tuple[Client, str, str, dict]] = {}
        self.sessions: list[str] = []
        self.in_transaction: set[str] = set()
        self.fail_points: set[str] = set()
        for data in file.get("initialData", []):
            self.fill(data)
        self.create(file.get("createEntities", []))
        for operation in test["operations"]:
            self.add(operation)
        for point in sorted(self.fail_points):
            off = literal({"configureFailPoint": point, "mode": "off"})
            self.lines.append(Line(f"db.adminCommand({off})", kind="cleanup"))
        for session in self.sessions:
            self.lines.append(Line(f"{session}.endSession()", kind="cleanup"))
        for data in test.get("outcome", []):
            found = f"{collection(data)}.find().sort({{ _id: 1 }}).toArray()"
            self.lines.append(Line(found, {"expectResult": data["documents"]}, "outcome"))

    def fill(self, data: dict):
        self.lines.append(Line(f"{collection(data)}.drop()", kind="setup"))
        database = f"db.getSiblingDB({json.dumps(data['databaseName'])})"
        self.lines.append(Line(f"{database}.createCollection({json.dumps(data['collectionName'])})", kind="setup"))
        if data["documents"]:
            self.lines.append(Line(f"{collection(data)}.insertMany({literal(data['documents'])})", kind="setup"))

    def create(self, entities: list[dict]):
        for (kind, entity), in (entity.items() for entity in entities):
            getattr(self, "create_" + kind, self.unknown(f"an entity of the kind {kind}"))(entity)

    @staticmethod
    def unknown(what: str):
        def refuse(*_):
            raise NotApplicable(what)
        return refuse

    def create_client(self, entity: dict):
        wanted = {key: value for key, value in entity.get("uriOptions", {}).items() if key not in HARMLESS}
        if unknown := wanted.keys() - CONNECTION:
            raise NotApplicable(f"the connection option {min(unknown)}")
        if not wanted:
            self.clients[entity["id"]] = Client("db.getMongo()", "db.getSiblingDB")
            return
        query = "&".join(f"{key}={str(value).replace('F', 'f').replace('T', 't')}" for key, value in wanted.items())
        self.lines.append(Line(f'var {entity["id"]} = Mongo("mongodb://{ROUTER}/?{query}")', kind="setup"))
        self.clients[entity["id"]] = Client(entity["id"], f"{entity['id']}.getDB")

    def create_database(self, entity: dict):
        client = self.clients[entity["client"]]
        self.databases[entity["id"]] = client, entity["databaseName"], entity.get("databaseOptions", {})

    def create_collection(self, entity: dict):
        client, database, concerns = self.databases[entity["database"]]
        options = concerns | entity.get("collectionOptions", {})
        self.collections[entity["id"]] = client, database, entity["collectionName"], options

    def create_session(self, entity: dict):
        given = dict(entity.get("sessionOptions", {}))
        transaction = given.pop("defaultTransactionOptions", {})
        if "maxCommitTimeMS" in transaction:
            raise NotApplicable("maxCommitTimeMS for a whole session, which mongosh does not have")
        self.sessions.append(entity["id"])
        start = f"{self.clients[entity['client']].mongo}.startSession({options(given | transaction)})"
        self.lines.append(Line(f"var {entity['id']} = {start}", kind="setup"))

    def add(self, operation: dict):
        """Adds the line of an operation."""
        if operation["name"] == "createEntities":
            return self.create(operation["arguments"]["entities"])
        if operation["name"] in UNSEEN:
            return
        kind = "fail point" if operation["name"] in ("failPoint", "targetedFailPoint") else "operation"
        self.lines.append(Line(self.text(operation), operation, kind))

    def text(self, operation: dict) -> str:
        if "saveResultAsEntity" in operation:
            raise NotApplicable(f"{operation['name']}, whose cursor is read later")
        target, call = operation["object"], operation["name"]
        arguments = dict(operation.get("arguments", {}))
        session = arguments.pop("session", None)
        if target == "testRunner":
            return self.runner_text(call, arguments)
        if target in self.sessions:
            return self.session_text(target, call, arguments)
        if target in self.collections:
            return self.collection_text(self.collections[target], call, arguments, session)
        if target in self.databases:
            return self.database_text(self.databases[target], call, arguments, session)
        return self.client_text(self.clients[target], call, arguments, session)

    def runner_text(self, call: str, arguments: dict) -> str:
        if call in ("failPoint", "targetedFailPoint"):
            self.fail_points.add(arguments["failPoint"]["configureFailPoint"])
            point = dict(arguments["failPoint"])
            if "data" in point:
                # The shell acts as the test's client, and has no application name.
                point["data"] = {key: value for key, value in point["data"].items() if key != "appName"}
            return f"db.adminCommand({literal(point)})"
        found = re.fullmatch(r"assert(Collection|Index)(Not)?Exists", call)
        if not found:
            raise NotApplicable(f"{call}, which inspects driver internals")
        if found[1] == "Collection":
            names = f"db.getSiblingDB({json.dumps(arguments['databaseName'])}).getCollectionNames()"
            wanted = arguments["collectionName"]
        else:
            names = f"indexNames({collection(arguments)})"
            wanted = arguments["indexName"]
        test = f"{names}.includes({json.dumps(wanted)})"
        return f"if ({'' if found[2] else '!'}{test}) throw new Error({json.dumps(call)})"

    def session_text(self, session: str, call: str, arguments: dict) -> str:
        if call == "startTransaction":
            self.in_transaction.add(session)
        elif call in ("commitTransaction", "abortTransaction"):
            self.in_transaction.discard(session)
        elif call == "withTransaction":
            self.in_transaction.add(session)
            body = [
                Line(self.text(operation), operation, "nested") for operation in arguments.pop("callback")
            ]
            self.in_transaction.discard(session)
            self.lines += body
            steps = "; ".join(f"nested({len(self.lines) - len(body) + i}, () => {line.text})"
                              for i, line in enumerate(body))
            return f"{session}.withTransaction(() => {{ {steps} }}{options(arguments, ', ')})"
        elif call != "endSession":
            raise NotApplicable(f"{call} of a session")
        return f"{session}.{call}({options(arguments)})"

    def collection_text(self, given: tuple, call: str, arguments: dict, session: str | None) -> str:
        client, database, own_name, concerns = given
        if call not in COLLECTION:
            raise NotApplicable(f"{call} of a collection")
        if session not in self.in_transaction:
            taken = READ_CONCERNS if call in READS else WRITE_CONCERNS
            for concern in READ_CONCERNS + WRITE_CONCERNS if call == "aggregate" else taken:
                if concerns.get(concern):
                    arguments.setdefault(concern, concerns[concern])
        if "returnDocument" in arguments:
            arguments["returnDocument"] = arguments["returnDocument"].lower()
        positional = [arguments.pop(key, None) for key in COLLECTION[call]]
        while positional and positional[-1] is None and not arguments:
            positional.pop()
        given = [literal({} if value is None else value) for value in positional]
        if arguments:
            given.append(literal(arguments))
        base = f"{client.use(database, session)}.getCollection({json.dumps(own_name)})"
        if call in ("listIndexes", "listIndexNames"):
            return f"{base}.getIndexes()" + (".map(index => index.name)" if call == "listIndexNames" else "")
        if call == "createSearchIndex":
            call, given = "createSearchIndexes", [f"[{given[0]}]"]
        return f"{base}.{RENAMED.get(call, call)}({', '.join(given)})" + (".toArray()" if call in CURSORS else "")

    def database_text(self, given: tuple, call: str, arguments: dict, session: str | None) -> str:
        base = given[0].use(given[1], session)
        if call == "aggregate":
            pipeline = literal(arguments.pop("pipeline"))
            return f"{base}.aggregate({pipeline}{options(arguments, ', ')}).toArray()"
        if call == "runCommand":
            command = literal(arguments.pop("command"))
            arguments.pop("commandName")
            return f"{base}.runCommand({command}{options(arguments, ', ')})"
        if call == "createCollection":
            return f"{base}.createCollection({json.dumps(arguments.pop('collection'))}{options(arguments, ', ')})"
        if call == "dropCollection":
            return f"{base}.getCollection({json.dumps(arguments['collection'])}).drop()"
        if call == "modifyCollection":
            return f"{base}.runCommand({literal({'collMod': arguments.pop('collection')} | arguments)})"
        if call in ("listCollections", "listCollectionObjects"):
            return f"{base}.getCollectionInfos({literal(arguments.pop('filter', {}))}{options(arguments, ', ')})"
        if call == "listCollectionNames":
            return f"{base}.getCollectionNames()"
        raise NotApplicable(f"{call} of a database")

    def client_text(self, client: Client, call: str, arguments: dict, session: str | None) -> str:
        if call == "clientBulkWrite" and not session:
            models = [{"name": kind} | model for one in arguments.pop("models") for kind, model in one.items()]
            return f"{client.mongo}.bulkWrite({literal(models)}{options(arguments, ', ')})"
        if call == "listDatabaseNames" and not session:
            return f"{client.mongo}.getDBNames()"
        if call in ("listDatabases", "listDatabaseObjects"):
            command = literal({"listDatabases": 1} | arguments)
            return f"{client.use('admin', session)}.runCommand({command}).databases"
        raise NotApplicable(f"{call} of a client")


def collection(data: dict) -> str:
    return f"db.getSiblingDB({json.dumps(data['databaseName'])}).getCollection({json.dumps(data['collectionName'])})"


def options(arguments: dict, separator: str = "") -> str:
    if isinstance(concern := arguments.get("writeConcern"), dict):
        arguments = arguments | {"writeConcern": {WRITE_CONCERN.get(key, key): value for key, value in concern.items()}}
    return separator + literal(arguments) if arguments else ""
