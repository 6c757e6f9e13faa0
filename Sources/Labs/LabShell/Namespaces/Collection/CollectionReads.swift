import BSON
import Signatures
import SimKernel

extension Machine {
    /// Builds the `find` command from filter, projection and options.
    mutating func findCommand(_ call: Call) throws(Interruption) -> BSONDocument {
        let collection = receiverCollection(call)
        var command: BSONDocument = ["find": .string(collection.name)]
        command.append("filter", .document(try bsonDocument(call[0], at: call.span)))
        if !call[1].isNullish { command.append("projection", .document(try bsonDocument(call[1], at: call.span))) }
        let options = try options(call[2], at: call.span)
        for (key, value) in options
        where !["readConcern", "readPreference"].contains(key) && (key != "projection" || call[1].isNullish) {
            command[key] = value
        }
        for (key, value) in readFields(options) { command.append(key, value) }
        return command
    }

    /// Runs a pipeline and returns its cursor; `target` is a collection's name or 1.
    mutating func aggregate(_ target: BSONValue, _ collection: CollectionName, _ call: Call) throws(Interruption)
        -> Value
    {
        var stages: [BSONValue]
        var optionsArgument = call[1]
        if isArray(call[0]) {
            stages = try bson(of: call[0], at: call.span).array ?? []
        } else {
            // As in mongosh, the stages can also be separate arguments.
            stages = []
            for argument in call.arguments { stages.append(try bson(of: argument, at: call.span)) }
            optionsArgument = .undefined
        }
        try check(optionsArgument, against: CollectionOptions.aggregate, of: "aggregate", at: call.span)
        var command: BSONDocument = ["aggregate": target, "pipeline": .array(stages)]
        let options = try options(optionsArgument, at: call.span)
        if options["explain"]?.truthy == true {
            command.append("cursor", [:])
            return try explained(command, "queryPlanner", collection, call)
        }
        command.append("cursor", options["cursor"] ?? .document(options["batchSize"].map { ["batchSize": $0] } ?? [:]))
        for (key, value) in options
        where !["batchSize", "cursor", "explain", "readConcern", "readPreference"].contains(key) {
            command[key] = value
        }
        for (key, value) in readFields(options) { command.append(key, value) }
        let cursor = try allocate(
            .cursor(
                CursorState(
                    database: collection.database, collection: collection.name, command: command, connection: connection
                ))
        )
        if let onAggregate, !runsLabCode, !isInTransaction, let name = target.string, let sandbox = world.simulation {
            onAggregate(
                SentPipeline(
                    collection: name, stages: stages, command: command, database: collection.database,
                    node: connection.node, sandbox: CopyOnWrite(sandbox.copy)))
        }
        // Runs the pipeline immediately, so that $out and $merge take effect even if the cursor is not read.
        try open(cursor, at: call.span)
        return .object(cursor)
    }

    mutating func explained(
        _ command: BSONDocument, _ verbosity: String, _ collection: CollectionName, _ call: Call
    ) throws(Interruption) -> Value {
        try reply([("explain", .document(command)), ("verbosity", .string(verbosity))], on: collection.database, call)
    }
}

let collectionReads: [Method] = [
    Method(
        "find",
        [
            .document("filter").optional, .document("projection").optional,
            .options(CollectionOptions.find).optional,
        ], .reads, "The documents that match.", example: "db.orders.find({ qty: { $gt: 5 } })", result: "cursor"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        let command = try machine.findCommand(call)
        return try machine.object(
            .cursor(
                CursorState(
                    database: collection.database, collection: collection.name, command: command,
                    connection: machine.connection)))
    },
    Method(
        "findOne",
        [
            .document("filter").optional, .document("projection").optional,
            .options(CollectionOptions.find).optional,
        ], .reads, "The first document that matches, or null.", example: "db.orders.findOne({ _id: 1 })"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        var command = try machine.findCommand(call)
        command["limit"] = 1
        command["singleBatch"] = true
        let reply = try machine.command(command, on: collection.database, at: call.span)
        return reply.firstOfBatch.map { machine.value(of: $0) } ?? .null
    },
    Method(
        "countDocuments", [.document("filter").optional, .options(CollectionOptions.count).optional], .reads,
        "How many documents match, counted one by one.", example: "db.orders.countDocuments({ qty: 5 })"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        let options = try machine.options(call[1], at: call.span)
        var stages: [BSONValue] = [["$match": .document(try machine.bsonDocument(call[0], at: call.span))]]
        if let skip = options["skip"] { stages.append(["$skip": skip]) }
        if let limit = options["limit"] { stages.append(["$limit": limit]) }
        stages.append(["$group": ["_id": 1, "n": ["$sum": 1]]])
        var command: BSONDocument = [
            "aggregate": .string(collection.name), "pipeline": .array(stages), "cursor": [:],
        ]
        machine.add(["hint", "maxTimeMS", "collation", "comment"], of: options, to: &command)
        let reply = try machine.command(command, on: collection.database, at: call.span)
        let first = reply["cursor"]?.document?["firstBatch"]?.array?.first?.document
        return .number(first?["n"]?.double ?? 0)
    },
    Method(
        "estimatedDocumentCount", [.options(CollectionOptions.estimate).optional], .reads,
        "How many documents there are, from metadata.", example: "db.orders.estimatedDocumentCount()"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        var command: BSONDocument = ["count": .string(collection.name)]
        machine.add(["maxTimeMS", "comment"], of: try machine.options(call[0], at: call.span), to: &command)
        let reply = try machine.command(command, on: collection.database, at: call.span)
        return .number(reply["n"]?.double ?? 0)
    },
    Method(
        "count", [.document("filter").optional, .options(CollectionOptions.count).optional], .reads,
        "How many documents match (deprecated: countDocuments)."
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        let query = try machine.bsonDocument(call[0], at: call.span)
        var command: BSONDocument = ["count": .string(collection.name), "query": .document(query)]
        let options = try machine.options(call[1], at: call.span)
        machine.add(["limit", "skip", "hint", "maxTimeMS", "collation", "comment"], of: options, to: &command)
        let reply = try machine.command(command, on: collection.database, at: call.span)
        return .number(reply["n"]?.double ?? 0)
    },
    Method(
        "distinct",
        [.string("field"), .document("filter").optional, .options(CollectionOptions.distinct).optional], .reads,
        "The distinct values of a field.", example: "db.orders.distinct(\"status\")"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        let query = try machine.bsonDocument(call[1], at: call.span)
        var command: BSONDocument = [
            "distinct": .string(collection.name), "key": .string(machine.string(call[0])), "query": .document(query),
        ]
        let options = try machine.options(call[2], at: call.span)
        machine.add(["hint", "maxTimeMS", "collation", "comment"], of: options, to: &command)
        let reply = try machine.command(command, on: collection.database, at: call.span)
        return machine.value(of: reply["values"] ?? .array([]))
    },
    Method(
        "aggregate", [.of(.documentOrArray, "pipeline").optional, .rest("options")], .reads,
        "Runs an aggregation pipeline.",
        example: "db.orders.aggregate([{ $group: { _id: \"$status\", n: { $sum: 1 } } }])", result: "cursor"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        return try machine.aggregate(.string(collection.name), collection, call)
    },
]

extension BSONDocument {
    /// The first document of a find's reply, read in place to avoid copying the batch.
    var firstOfBatch: BSONValue? {
        withCursor { reply in
            guard reply.find("cursor"), reply.type == .document else { return nil }
            var body = reply.nested
            guard body.find("firstBatch"), body.type == .array else { return nil }
            var batch = body.nested
            return batch.next() ? batch.value : nil
        }
    }
}
