import BSON
import ShardCluster
import ShellSyntax

/// What a connection has, whether `db.getMongo()` or `Mongo(...)` gave it.
private let connectionMethods: [Method] =
    connectionSettings + [
        startSession, clientBulkWrite,
        Method("getDBs", [], .reads, "The databases with their sizes.", example: "db.getMongo().getDBs()") {
            (machine, call) throws(Interruption) in try machine.reply([("listDatabases", 1)], on: "admin", call)
        },
        Method("getDB", [.string("name")], .reads, "A database.", result: "database") {
            (machine, call) throws(Interruption) in
            let name = machine.string(call[0])
            return try machine.object(
                machine.connection == Connection() ? .database(name) : .linkedDatabase(name, machine.connection))
        },
        Method(
            "watch", [.array("pipeline").optional, .options(CollectionOptions.watch).optional], .reads,
            "Opens a change stream on all databases except admin, config and local.", example: "db.getMongo().watch()",
            result: "cursor"
        ) {
            (machine, call) throws(Interruption) in try machine.watch(1, on: "admin", isForCluster: true, call)
        },
        Method("getDBNames", [], .reads, "The names of the databases.") { (machine, call) throws(Interruption) in
            let reply = try machine.command(["listDatabases": 1, "nameOnly": true], on: "admin", at: call.span)
            let names = (reply["databases"]?.array ?? []).compactMap { $0.document?["name"]?.string }
            return try machine.array(names.map { .string($0) })
        },
    ]

let mongoTable = MemberTable(
    "mongo", "The connection that `db.getMongo()` returns", connectionMethods.map(\.checkingOptions))

/// `Mongo("shard-01")`: a connection of its own.
let connectionTable = MemberTable(
    "Mongo", "A separate connection",
    constructor: Method(
        "Mongo", [.string("host")], .reads,
        "A connection to a node: a shard's primary, a member, a router. A connection string's options apply to every command sent on it.",
        example: "Mongo(\"shard-01\").getDB(\"admin\").serverStatus()", result: "Mongo"
    ) {
        (machine, call) throws(Interruption) in
        try machine.object(.connection(try machine.openAndPing(machine.string(call[0]), at: call.span)))
    }, connectionMethods.map(\.checkingOptions))
