import BSON
import ShardCluster
import ShardStorage
import Signatures

/// The methods shared by connections from `db.getMongo()` and `Mongo(...)`.
private let connectionMethods: [Method] =
    connectionSettings + [
        startSession, clientBulkWrite,
        Method(
            "getDBs", [.document("options").optional], .reads, "The databases with their sizes.",
            example: "db.getMongo().getDBs()"
        ) { machine, call in
            try machine.reply(machine.asking("listDatabases", call[0], call), on: "admin", call)
        },
        Method("getDB", [.string("name")], .reads, "A database.", result: "database") { machine, call in
            try machine.database(named: machine.string(call[0]))
        },
        Method(
            "watch", [.array("pipeline").optional, .options(CollectionOptions.watch).optional], .reads,
            "Opens a change stream on all databases except admin, config and local.", example: "db.getMongo().watch()",
            result: "cursor"
        ) { machine, call in try machine.watch(1, on: "admin", isForCluster: true, call)
        },
        Method("getDBNames", [], .reads, "The names of the databases.") { machine, call in
            let reply = try machine.command(["listDatabases": 1, "nameOnly": true], on: "admin", at: call.span)
            let names = (reply["databases"]?.array ?? []).compactMap { $0.document?["name"]?.string }
            return try machine.array(names.map { .string($0) })
        },
    ]

extension Machine {
    /// The connection string of a connection, without a password.
    func uri(of link: Connection) -> String {
        guard link.node == nil else { return link.text }
        guard let cluster = world.simulation?.cluster else { return world.remote?.address ?? "" }
        return Connection(node: cluster.routers.first?.host ?? cluster.shards.first?.replicaSet.connectionString).text
    }
}

private let connectionShortcuts: [Method] = [
    convertShardKeyToHashed, secondaryOk("setSecondaryOk", of: "db.getMongo()"),
    Method("getURI", [], .reads, "The connection's address.", example: "db.getMongo().getURI()") { machine, _ in
        .string(machine.uri(of: machine.connection))
    },
    Method(
        "getCollection", [.string("namespace")], .reads, "A collection by its full name.",
        example: "db.getMongo().getCollection(\"shop.orders\")", result: "collection"
    ) { machine, call in
        let parts: [Substring] = machine.string(call[0]).split(separator: ".", maxSplits: 1)
        guard parts.count == 2 else {
            throw Interruption.error(
                ShellError("MongoshInvalidInputError", "Expected a name such as \"shop.orders\".", at: call.span))
        }
        return try machine.collection(named: CollectionName(database: String(parts[0]), name: String(parts[1])))
    },
    Method("close", [], .computes, "Has no effect: connections stay open until the shell exits.") { _, _ in .undefined
    },
]

private let allConnectionMethods: [Method] =
    (connectionMethods + connectionShortcuts + [secondaryOk("setSlaveOk", of: "db.getMongo()")]).map(\.checkingOptions)

let mongoTable = MemberTable(
    "mongo", "The connection that `db.getMongo()` returns", allConnectionMethods)

/// A separate connection, such as `Mongo("shard-01")`.
let connectionTable = MemberTable(
    "Mongo", "A separate connection",
    constructor: Method(
        "Mongo", [.string("host").optional], .reads,
        "A connection to a node: a shard's primary, a member, a router; by default the one that the shell started with. A connection string's options apply to every command sent on it.",
        example: "Mongo(\"shard-01\").getDB(\"admin\").serverStatus()", result: "Mongo"
    ) { machine, call in
        if call[0].isNullish {
            let options = machine.world.remote.map { Address(remote: $0.address).options } ?? ConnectionOptions()
            let link: Connection = machine.numbered(Connection(options: options))
            try machine.ping(link, at: call.span)
            return try machine.object(.connection(link))
        }
        return try machine.object(.connection(try machine.openAndPing(machine.string(call[0]), at: call.span)))
    }, allConnectionMethods)
