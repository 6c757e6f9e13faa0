import BSON
import CloudPlatform
import ShardCluster
import ShardStorage
import ShellSyntax
import Signatures

private func command(
    _ name: String, _ summary: String, database: String? = nil, _ body: [(String, BSONValue)],
    effect: Method.Effect = .reads
) -> Method {
    Method(name, [], effect, summary, example: "db.\(name)()") { machine, call in
        try machine.reply(body, on: database ?? machine.receiverDatabase(call), call)
    }
}

let isReadCommand: Method.ReadTest = { machine, call in
    let name: String? =
        if case .string(let name) = call[0] { name } else { try? machine.ownKeys(of: call[0], at: call.span).first }
    return name.flatMap { CommandTable.definition(of: $0) }?.traits.onlyReads ?? false
}

private let databaseNavigation: [Method] = [
    Method(
        "getSiblingDB", [.string("name")], .reads, "Another database.", example: "db.getSiblingDB(\"config\")",
        result: "database"
    ) { machine, call in
        try machine.database(named: machine.string(call[0]))
    },
    Method(
        "getCollection", [.string("name")], .reads, "A collection by its name.",
        example: "db.getCollection(\"orders\")", result: "collection"
    ) { machine, call in
        let name = CollectionName(database: machine.receiverDatabase(call), name: machine.string(call[0]))
        return try machine.collection(named: name)
    },
    Method("getName", [], .reads, "The database's name.", example: "db.getName()") { machine, call in
        .string(machine.receiverDatabase(call))
    },
    Method("getCollectionNames", [], .reads, "The names of the collections.", example: "db.getCollectionNames()") {
        machine, call in
        let names = try machine.visibleCollections(on: machine.receiverDatabase(call), call.span).compactMap {
            $0["name"]?.string
        }
        return try machine.array(names.sorted().map { .string($0) })
    },
    Method(
        "getCollectionInfos", [.document("filter").optional, .options(DatabaseOptions.listCollections).optional],
        .reads, "The collections with their options.", example: "db.getCollectionInfos({}, { nameOnly: true })"
    ) { machine, call in
        let filter = try machine.bsonDocument(call[0], at: call.span)
        let options = try machine.options(call[1], at: call.span)
        let infos = try machine.collectionInfos(
            on: machine.receiverDatabase(call), call.span, filter: filter, options: options)
        return try machine.array(infos.map { machine.value(of: .document($0)) })
    },
    Method(
        "getMongo", [], .reads, "The connection; getDB and getDBNames are its methods.",
        example: "db.getMongo().getDBNames()", result: "mongo"
    ) { machine, _ in
        var home = machine.connection
        home.session = nil
        return try machine.object(home == machine.state.client.connection ? .namespace("mongo") : .connection(home))
    },
    Method("help", [], .computes, "Lists the methods of a database.", example: "db.help()") { _, _ in
        .string(HelpText.topic("database") ?? "")
    },
]

extension Machine {
    mutating func collectionInfos(
        on database: String, _ span: SourceSpan, filter: BSONDocument = [:], options: BSONDocument = [:]
    ) throws(Interruption) -> [BSONDocument] {
        try documents(
            [("listCollections", 1), ("filter", .document(filter))] + options.map { ($0.key, $0.value) }, on: database,
            "$cmd.listCollections", span)
    }

    /// All collections or, for a user who may not list them, the names and types of those that the user may use.
    mutating func visibleCollections(on database: String, _ span: SourceSpan) throws(Interruption) -> [BSONDocument] {
        do throws(Interruption) {
            return try collectionInfos(on: database, span)
        } catch {
            guard case .error(let failure) = error, failure.code == 13 else { throw error }
            return try collectionInfos(on: database, span, options: ["nameOnly": true, "authorizedCollections": true])
        }
    }
}

private let databaseCommands: [Method] = [
    Method(
        "runCommand", [.of(.stringOrDocument, "command"), .options(DatabaseOptions.runCommand).optional],
        .readsOrWrites,
        "Sends a command to this database.",
        example: "db.runCommand({ ping: 1 })", onlyReads: isReadCommand
    ) { machine, call in
        try machine.send(call[0], to: machine.receiverDatabase(call), call)
    },
    Method(
        "adminCommand", [.of(.stringOrDocument, "command")], .readsOrWrites, "Sends a command to the admin database.",
        example: "db.adminCommand({ listShards: 1 })", onlyReads: isReadCommand
    ) { machine, call in try machine.send(call[0], to: "admin", call)
    },
    Method(
        "createCollection", [.string("name"), .options(DatabaseOptions.createCollection).optional], .writes,
        "Creates a collection.",
        example: "db.createCollection(\"orders\")"
    ) { machine, call in
        var body: [(String, BSONValue)] = [("create", .string(machine.string(call[0])))]
        for (key, value) in try machine.options(call[1], at: call.span) { body.append((key, value)) }
        return try machine.reply(body, on: machine.receiverDatabase(call), call)
    },
    Method(
        "createView",
        [
            .string("name"), .string("source"), .of(.documentOrArray, "pipeline").optional,
            .document("options").optional,
        ],
        .writes, "Creates a view from a collection and a pipeline.",
        example: "db.createView(\"paid\", \"orders\", [{ $match: { status: \"paid\" } }])"
    ) { machine, call in
        var pipeline = call[2].isNullish ? .array([]) : try machine.bson(of: call[2], at: call.span)
        if case .document = pipeline { pipeline = .array([pipeline]) }
        var body: [(String, BSONValue)] = [
            ("create", .string(machine.string(call[0]))), ("viewOn", .string(machine.string(call[1]))),
            ("pipeline", pipeline),
        ]
        for (key, value) in try machine.options(call[3], at: call.span) { body.append((key, value)) }
        return try machine.reply(body, on: machine.receiverDatabase(call), call)
    },
    Method(
        "dropDatabase", [.document("writeConcern").optional], .writes, "Drops the database with all its collections.",
        example: "db.dropDatabase()"
    ) { machine, call in
        let name = machine.receiverDatabase(call)
        let body: [(String, BSONValue)] = [("dropDatabase", 1)] + (try machine.writeConcern(call[0], call))
        _ = try machine.command(BSONDocument(body), on: name, at: call.span)
        return machine.value(of: ["ok": 1, "dropped": .string(name)])
    },
    Method(
        "aggregate", [.array("pipeline"), .options(CollectionOptions.aggregate).optional], .reads,
        "Runs an aggregation that starts without a collection.", result: "cursor"
    ) { machine, call in
        try machine.aggregate(1, CollectionName(database: machine.receiverDatabase(call), name: "$cmd.aggregate"), call)
    },
    Method("version", [], .reads, "The server's version.", example: "db.version()") { machine, call in
        let reply = try machine.command(["buildInfo": 1], on: "admin", at: call.span)
        return .string(reply["version"]?.string ?? "")
    },
    Method("stats", [.any("scale").optional], .reads, "Sizes and counts of the database.", example: "db.stats()") {
        machine, call in
        let given = try machine.bson(of: call[0], at: call.span)
        let scale = given.document.map { $0["scale"] ?? 1 } ?? (given.isNull ? 1 : given)
        var body: [(String, BSONValue)] = [("dbStats", 1), ("scale", scale)]
        if let free = given.document?["freeStorage"] { body.append(("freeStorage", free)) }
        return try machine.reply(body, on: machine.receiverDatabase(call), call)
    },
    command("hello", "The role and state of the node or router.", [("hello", 1)]),
    command("isMaster", "The old name of hello.", [("isMaster", 1)]),
    Method(
        "serverStatus", [.document("sections").optional], .reads, "The server's counters.",
        example: "db.serverStatus()"
    ) { machine, call in
        try machine.reply(machine.asking("serverStatus", call[0], call), on: machine.receiverDatabase(call), call)
    },
    command("hostInfo", "The host of the server.", database: "admin", [("hostInfo", 1)]),
    command("serverBuildInfo", "Version and build.", database: "admin", [("buildInfo", 1)]),
    Method(
        "getReplicationInfo", [], .reads, "The size and time span of the oplog.",
        example: "db.getReplicationInfo()"
    ) { machine, call in machine.value(of: .document(try machine.oplogExtent(call)))
    },
    command("listCommands", "All commands of the server.", [("listCommands", 1)]),
    command(
        "fsyncLock", "Locks the server, or all shards, against writes.", database: "admin",
        [("fsync", 1), ("lock", true)], effect: .writes),
    command("fsyncUnlock", "Allows writes again.", database: "admin", [("fsyncUnlock", 1)], effect: .writes),
    Method(
        "currentOp", [.any("filter").optional], .reads, "The operations in progress that match a filter.",
        example: "db.currentOp({ secs_running: { $gte: 3 } })"
    ) { machine, call in
        let given = try machine.bson(of: call[0], at: call.span)
        var body: [(String, BSONValue)] = [("currentOp", 1)]
        for (key, value) in given.document ?? [:] { body.append((key, value)) }
        if given == true { body.append(("$all", true)) }
        return try machine.reply(body, on: "admin", call)
    },
    Method(
        "killOp", [.any("opid")], .writes, "Stops an operation that currentOp shows.",
        example: "db.killOp(\"shard-01:7\")"
    ) { machine, call in
        try machine.reply([("killOp", 1), ("op", try machine.bson(of: call[0], at: call.span))], on: "admin", call)
    },
    Method(
        "printShardingStatus", [.boolean("verbose").optional], .reads, "The same as sh.status().",
        example: "db.printShardingStatus()"
    ) { machine, call in try machine.shardingStatus(verbose: isTruthy(call[0]), call)
    },
    Method(
        "watch", [.array("pipeline").optional, .options(CollectionOptions.watch).optional], .reads,
        "Opens a change stream on all collections of the database.", example: "db.watch()", result: "cursor"
    ) { machine, call in try machine.watch(1, on: machine.receiverDatabase(call), call)
    },
]

extension Machine {
    fileprivate mutating func send(_ given: Value, to database: String, _ call: Call) throws(Interruption) -> Value {
        if case .string(let name) = given { return try reply([(name, 1)], on: database, call) }
        var body = try bsonDocument(given, at: call.span)
        guard !body.isEmpty else {
            throw .error(
                ShellError(
                    "", "A command needs a name.", at: call.span, remedy: "For example: db.runCommand({ ping: 1 })."))
        }
        for (name, value) in readFields(try options(call[1], at: call.span)) { body[name] = value }
        // Drivers make writes retryable in their write methods, but never in `runCommand`.
        let retriesWrites = connection.options.retriesWrites
        connection.options.retriesWrites = false
        defer { connection.options.retriesWrites = retriesWrites }
        return value(of: .document(try command(body, on: database, at: call.span, isVerbatim: true)))
    }
}

let databaseTable = MemberTable(
    "database", "A database: `db` is the current one", others: "collection",
    (databaseNavigation + databaseCommands + userMethods + roleMethods + replicationReports(of: "db") + [
        databaseConsistency, shutdownServer,
    ] + serverReports + [secondaryOk("setSecondaryOk", of: "db")] + oldReplicationNames(of: "db", slaveOk: "setSlaveOk")
        + profilerMethods).map(\.checkingOptions))
