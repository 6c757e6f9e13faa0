import BSON
import Signatures

/// A method of `sh` that sends one admin command made of its string arguments.
func sending(
    _ name: String, _ command: String, _ parameters: [Parameter], fields: [String], _ summary: String, example: String,
    effect: Method.Effect = .writes
) -> Method {
    Method(name, parameters, effect, summary, example: example) { machine, call in
        var body: [(String, BSONValue)] = [
            (command, parameters.isEmpty ? 1 : try machine.bson(of: call[0], at: call.span))
        ]
        for (index, field) in fields.enumerated() where index + 1 < call.count {
            body.append((field, try machine.bson(of: call[index + 1], at: call.span)))
        }
        return try machine.reply(body, on: "admin", call)
    }
}

private let shardCollectionMethod = Method(
    "shardCollection",
    [.string("namespace"), .document("key"), .any("unique").optional, .document("options").optional], .writes,
    "Shards a collection by a key.", example: "sh.shardCollection(\"shop.orders\", { customer: 1 })"
) { machine, call in try machine.sendShardKey(as: "shardCollection", call) }

private let members: [Method] = [
    sending(
        "addShard", "addShard", [.string("shard"), .rest("ignored")], fields: [],
        "Adds a shard: a name creates a new replica set, \"set/host:port\" adds an existing one.",
        example: "sh.addShard(\"shard-03\")"),
    sending(
        "enableSharding", "enableSharding", [.string("database"), .string("primaryShard").optional],
        fields: ["primaryShard"], "Creates a database. Since 6.0, sharding a collection does not need it.",
        example: "sh.enableSharding(\"shop\")"),
    shardCollectionMethod,
    Method("listShards", [], .reads, "The shards.", example: "sh.listShards()") { machine, call in
        let reply = try machine.command(["listShards": 1], on: "admin", at: call.span)
        return machine.value(of: reply["shards"] ?? .array([]))
    },
    Method(
        "status", [.any("verbose").optional], .reads, "Shards, balancer, databases, collections and chunks.",
        example: "sh.status()"
    ) { machine, call in
        let verbose = isTruthy(call[0])
        return try machine.shardingStatus(verbose: verbose, call)
    },
    Method(
        "getShardedDataDistribution", [], .reads,
        "How the documents of sharded collections are spread over the shards, orphans included.",
        result: "cursor"
    ) { machine, call in
        let command: BSONDocument = [
            "aggregate": 1, "pipeline": .array([["$shardedDataDistribution": [:]]]), "cursor": [:],
        ]
        let cursor = try machine.allocate(
            .cursor(
                CursorState(
                    database: "admin", collection: "$cmd.aggregate", command: command, connection: machine.connection)))
        try machine.open(cursor, at: call.span)
        return .object(cursor)
    },
]

private let ranges: [Method] = [
    sending(
        "splitAt", "split", [.string("namespace"), .document("middle")], fields: ["middle"],
        "Splits the chunk that contains a key, at this key.", example: "sh.splitAt(\"shop.orders\", { customer: 500 })"),
    sending(
        "splitFind", "split", [.string("namespace"), .document("find")], fields: ["find"],
        "Splits the chunk that contains a key, in the middle.",
        example: "sh.splitFind(\"shop.orders\", { customer: 500 })"),
    sending(
        "moveChunk", "moveChunk", [.string("namespace"), .document("find"), .string("shard")], fields: ["find", "to"],
        "Moves the chunk that contains a key to a shard.",
        example: "sh.moveChunk(\"shop.orders\", { customer: 5 }, \"shard-02\")"),
    sending(
        "moveRange", "moveRange",
        [.string("namespace"), .string("shard"), .document("min"), .document("max").optional],
        fields: ["toShard", "min", "max"], "Moves the range that begins at min to a shard.",
        example: "sh.moveRange(\"shop.orders\", \"shard-02\", { customer: 5 })"),
]

private let zones: [Method] = [
    sending(
        "addShardToZone", "addShardToZone", [.string("shard"), .string("zone")], fields: ["zone"],
        "Adds a shard to a zone.", example: "sh.addShardToZone(\"shard-01\", \"EU\")"),
    sending(
        "addShardTag", "addShardToZone", [.string("shard"), .string("zone")], fields: ["zone"],
        "The old name of addShardToZone.", example: "sh.addShardTag(\"shard-01\", \"EU\")"),
    sending(
        "removeShardFromZone", "removeShardFromZone", [.string("shard"), .string("zone")], fields: ["zone"],
        "Removes a shard from a zone.", example: "sh.removeShardFromZone(\"shard-01\", \"EU\")"),
    sending(
        "removeShardTag", "removeShardFromZone", [.string("shard"), .string("zone")], fields: ["zone"],
        "The old name of removeShardFromZone.", example: "sh.removeShardTag(\"shard-01\", \"EU\")"),
    sending(
        "updateZoneKeyRange", "updateZoneKeyRange",
        [.string("namespace"), .document("min"), .document("max"), .any("zone")], fields: ["min", "max", "zone"],
        "Assigns a range of keys to a zone; null removes it from its zone.",
        example: "sh.updateZoneKeyRange(\"shop.orders\", { c: 0 }, { c: 9 }, \"EU\")"),
    sending(
        "addTagRange", "updateZoneKeyRange",
        [.string("namespace"), .document("min"), .document("max"), .string("zone")], fields: ["min", "max", "zone"],
        "The old name of updateZoneKeyRange.", example: "sh.addTagRange(\"shop.orders\", { c: 0 }, { c: 9 }, \"EU\")"),
    removingRange("removeRangeFromZone", [], "Removes a range of keys from its zone."),
    removingRange("removeTagRange", [.string("zone").optional], "The old name of removeRangeFromZone."),
]

private func removingRange(_ name: String, _ ignored: [Parameter], _ summary: String) -> Method {
    Method(
        name, [.string("namespace"), .document("min"), .document("max")] + ignored, .writes, summary,
        example: "sh.\(name)(\"shop.orders\", { c: 0 }, { c: 9 })"
    ) { machine, call in
        let min = try machine.bson(of: call[1], at: call.span)
        let max = try machine.bson(of: call[2], at: call.span)
        return try machine.reply(
            [("updateZoneKeyRange", .string(machine.string(call[0]))), ("min", min), ("max", max), ("zone", .null)],
            on: "admin", call)
    }
}

/// As in mongosh, the polling interval of the older shell is ignored.
private func switching(_ name: String, _ command: String, _ summary: String) -> Method {
    Method(
        name, [.number("timeoutMs").optional, .number("interval").optional], .writes, summary, example: "sh.\(name)()"
    ) { machine, call in
        var body: [(String, BSONValue)] = [(command, 1)]
        if !call[0].isNullish { body.append(("maxTimeMS", try machine.bson(of: call[0], at: call.span))) }
        return try machine.reply(body, on: "admin", call)
    }
}

private let balancer: [Method] = [
    switching("startBalancer", "balancerStart", "Starts the balancer."),
    switching("stopBalancer", "balancerStop", "Stops the balancer after the current migration."),
    Method(
        "setBalancerState", [.boolean("on")], .writes, "Starts or stops the balancer.",
        example: "sh.setBalancerState(false)"
    ) { machine, call in
        try machine.reply([(isTruthy(call[0]) ? "balancerStart" : "balancerStop", 1)], on: "admin", call)
    },
    Method("getBalancerState", [], .reads, "Whether the balancer may run.", example: "sh.getBalancerState()") {
        machine, call in
        let reply = try machine.command(["balancerStatus": 1], on: "admin", at: call.span)
        return .bool(reply["mode"]?.string != "off")
    },
    sending(
        "isBalancerRunning", "balancerStatus", [], fields: [], "The balancer's mode, and whether a round is running.",
        example: "sh.isBalancerRunning()", effect: .reads),
    sending(
        "balancerCollectionStatus", "balancerCollectionStatus", [.string("namespace")], fields: [],
        "Whether a collection is balanced, and if not, why.", example: "sh.balancerCollectionStatus(\"shop.orders\")",
        effect: .reads),
]

private let configShard = Method(
    "isConfigShardEnabled", [], .reads, "Whether the config servers are also a shard.",
    example: "sh.isConfigShardEnabled()"
) { machine, call in
    let reply = try machine.command(["listShards": 1], on: "admin", at: call.span)
    let shard: BSONDocument? = reply["shards"]?.array?.compactMap(\.document).first { $0["_id"]?.string == "config" }
    var result: BSONDocument = ["enabled": .bool(shard != nil)]
    for field in ["host", "tags"] { result[field] = shard?[field] }
    return machine.value(of: .document(result))
}

let shardingTable = namespace(
    "sh", "The sharded cluster, as in mongosh",
    members + ranges + zones + balancer + balancedCollections + reshardingMethods
        + [clusterConsistency] + (autoMerger + [configShard]).map(\.checkingOptions))

extension Machine {
    /// Sends a command for the arguments `(namespace, key, unique, options)`. The options may replace `unique`.
    mutating func sendShardKey(as name: String, _ call: Call) throws(Interruption) -> Value {
        var body: BSONDocument = [
            name: .string(string(call[0])),
            "key": .document(try bsonDocument(call[1], at: call.span)),
        ]
        if case .bool(let unique) = call[2] {
            body.append("unique", .bool(unique))
        } else {
            for (key, value) in try options(call[2], at: call.span) { body[key] = value }
        }
        for (key, value) in try options(call[3], at: call.span) { body[key] = value }
        return value(of: .document(try command(body, on: "admin", at: call.span)))
    }
}
