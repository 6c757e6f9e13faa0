import BSON
import QueryLanguage
import Signatures

extension Machine {
    /// The default name of an index, such as `a_1_b_-1`.
    fileprivate func indexName(_ key: BSONDocument) -> String {
        key.map { "\($0.key)_\(BSONText.plain($0.value).replacingQuotes)" }.joined(separator: "_")
    }

    fileprivate mutating func createIndexes(_ keys: [BSONDocument], _ call: Call) throws(Interruption) -> [String] {
        let collection = receiverCollection(call)
        let options = try options(call[1], at: call.span)
        var names: [String] = []
        var specifications: [BSONValue] = []
        for key in keys {
            let name = keys.count == 1 ? options["name"]?.string ?? indexName(key) : indexName(key)
            names.append(name)
            var specification: BSONDocument = ["key": .document(key), "name": .string(name)]
            for (option, value) in options
            where option != "name" && !CollectionOptions.createIndexesCommandOptions.contains(option) {
                specification[option] = value
            }
            specifications.append(.document(specification))
        }
        var command: BSONDocument = [
            "createIndexes": .string(collection.name), "indexes": .array(specifications),
        ]
        for (option, value) in options where CollectionOptions.createIndexesCommandOptions.contains(option) {
            command[option] = value
        }
        if !call[2].isNullish { command["commitQuorum"] = try bson(of: call[2], at: call.span) }
        let reply = try self.command(command, on: collection.database, at: call.span)
        try checkWriteConcern(reply, at: call.span)
        if world.simulation != nil, keys.joined().contains(where: { $0.key.hasSuffix("$**") && $0.value.isNumber }) {
            try warn("Warning: ShardLab lists wildcard indexes, but no query uses them. Index the fields by name.")
        }
        return names
    }

    /// collStats; the argument is a scale, or a document with one.
    mutating func collectionStats(_ call: Call) throws(Interruption) -> BSONDocument {
        let collection = receiverCollection(call)
        let given = try bson(of: call[0], at: call.span)
        let scale = given.isNumber ? given : given.document?["scale"]
        let command: BSONDocument = ["collStats": .string(collection.name)]
        guard let divisor = (scale ?? 1).double, divisor >= 1 else {
            return try self.command(command.setting("scale", scale), on: collection.database, at: call.span)
        }
        let reply = try self.command(command, on: collection.database, at: call.span)
        return Self.scaled(reply, by: divisor).setting("sharded", reply["sharded"] ?? false)
    }

    /// The command rounds sizes down, so mongosh divides them itself. It leaves `freeStorageSize` in bytes.
    private static func scaled(_ statistics: BSONDocument, by divisor: Double) -> BSONDocument {
        func divided(_ size: BSONValue) -> BSONValue { .double((size.double ?? 0) / divisor) }
        var result = statistics.setting("scaleFactor", .double(divisor))
        for key in ["size", "maxSize", "storageSize", "totalIndexSize", "totalSize"] {
            result[key] = statistics[key].map(divided)
        }
        if let sizes = statistics["indexSizes"]?.document {
            result["indexSizes"] = .document(BSONDocument(sizes.map { ($0.key, divided($0.value)) }))
        }
        guard let shards = statistics["shards"]?.document else { return result }
        let parts = shards.map { ($0.key, BSONValue.document(scaled($0.value.document ?? [:], by: divisor))) }
        return result.setting("shards", .document(BSONDocument(parts)))
    }

    /// Drops a collection; false if there was none.
    fileprivate mutating func drop(_ collection: CollectionName, _ call: Call) throws(Interruption) -> Bool {
        var command: BSONDocument = ["drop": .string(collection.name)]
        for (key, value) in try options(call[0], at: call.span) { command.append(key, value) }
        do throws(Interruption) {
            try checkWriteConcern(try self.command(command, on: collection.database, at: call.span), at: call.span)
            return true
        } catch {
            if case .error(let failure) = error, failure.hasCode(.namespaceNotFound) { return false }
            throw error
        }
    }
}

extension String {
    fileprivate var replacingQuotes: String {
        hasPrefix("\"") && hasSuffix("\"") ? String(dropFirst().dropLast()) : self
    }
}

let createIndex = Method(
    "createIndex",
    [.document("key"), .options(CollectionOptions.createIndexes).optional, .any("commitQuorum").optional], .writes,
    "Creates an index and returns its name.",
    example: "db.orders.createIndex({ status: 1 })"
) { machine, call in
    let key = try machine.bsonDocument(call[0], at: call.span)
    return .string(try machine.createIndexes([key], call)[0])
}

let getIndexes = Method("getIndexes", [], .reads, "The indexes.", example: "db.orders.getIndexes()") { machine, call in
    let collection = machine.receiverCollection(call)
    let indexes = try machine.documents(
        [("listIndexes", .string(collection.name))], on: collection.database, collection.name, call.span)
    return try machine.array(indexes.map { machine.value(of: .document($0)) })
}

let collectionIndexes: [Method] = [
    createIndex,
    Method(
        "createIndexes",
        [.array("keys"), .options(CollectionOptions.createIndexes).optional, .any("commitQuorum").optional], .writes,
        "Creates several indexes and returns their names."
    ) { machine, call in
        var keys: [BSONDocument] = []
        for key in try machine.elements(of: call[0], at: call.span) {
            keys.append(try machine.bsonDocument(key, at: call.span))
        }
        let names = try machine.createIndexes(keys, call)
        return try machine.array(names.map { .string($0) })
    },
    getIndexes,
    Method(
        "dropIndex", [.of(.stringOrDocument, "index")], .writes, "Drops an index by its name or key.",
        example: "db.orders.dropIndex(\"status_1\")"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        let index = try machine.bson(of: call[0], at: call.span)
        guard index != "*" else {
            throw Interruption.error(
                ShellError(
                    "MongoshInvalidInputError",
                    "To drop indexes in the collection using '*', use db.collection.dropIndexes().",
                    at: call.span))
        }
        return try machine.reply(
            [("dropIndexes", .string(collection.name)), ("index", index)], on: collection.database, call)
    },
    Method("dropIndexes", [.any("indexes").optional], .writes, "Drops all indexes but _id, or those named.") {
        machine, call in
        let collection = machine.receiverCollection(call)
        let index: BSONValue = call[0].isNullish ? "*" : try machine.bson(of: call[0], at: call.span)
        return try machine.reply(
            [("dropIndexes", .string(collection.name)), ("index", index)], on: collection.database, call)
    },
]

let collectionAdministration: [Method] = [
    Method(
        "drop", [.options(CollectionOptions.drop).optional], .writes, "Drops the collection.",
        example: "db.orders.drop()"
    ) { machine, call in .bool(try machine.drop(machine.receiverCollection(call), call))
    },
    Method("stats", [.any("scale").optional], .reads, "Sizes and counts, by shard.", example: "db.orders.stats()") {
        machine, call in
        machine.value(of: .document(try machine.collectionStats(call)))
    },
    Method("dataSize", [.any("scale").optional], .reads, "The documents' size in bytes.") { machine, call in
        .number(try machine.collectionStats(call)["size"]?.double ?? 0)
    },
    Method("getFullName", [], .computes, "Database and collection.") { machine, call in
        .string(machine.receiverCollection(call).namespace)
    },
    Method("getName", [], .computes, "The collection's name.") { machine, call in
        .string(machine.receiverCollection(call).name)
    },
    Method(
        "explain", [.any("verbosity").optional], .reads,
        "Explains the next find, aggregate, update or delete instead of running it.",
        example: "db.orders.explain(\"executionStats\").find({ qty: 5 })", result: "explainable"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        let verbosity = try machine.verbosity(call)
        var link = machine.connection
        link.session = nil
        return try machine.object(
            .explainable(database: collection.database, name: collection.name, verbosity: verbosity, link))
    },
    Method("help", [], .computes, "Lists the methods of a collection.") { _, _ in
        .string(HelpText.topic("collection") ?? "")
    },
]

let collectionTable = MemberTable(
    "collection", "A collection: `db.orders`", others: "collection",
    (collectionReads + collectionWrites + collectionModifications + oldWrites + collectionBulk + collectionIndexes
        + collectionAdministration + collectionMaintenance + collectionSearchIndexes
        + [shardDistribution, collectionConsistency] + collectionShortcuts + [shardLocation]).map(\.checkingOptions))
