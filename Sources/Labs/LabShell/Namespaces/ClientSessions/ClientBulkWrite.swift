import BSON
import Signatures
import Wording

/// The writes of `Mongo.bulkWrite`, with the fields that each requires.
private let clientWrites: [(name: String, fields: [String])] = [
    ("insertOne", ["document"]), ("updateOne", ["filter", "update"]), ("updateMany", ["filter", "update"]),
    ("replaceOne", ["filter", "replacement"]), ("deleteOne", ["filter"]), ("deleteMany", ["filter"]),
]

/// `db.getMongo().bulkWrite`: one command with writes to several collections.
let clientBulkWrite = Method(
    "bulkWrite", [.array("operations"), .document("options").optional], .writes,
    "Writes to several collections in one command.",
    example:
        "db.getMongo().bulkWrite([{ namespace: \"shop.orders\", name: \"insertOne\", document: { qty: 1 } }])"
) { machine, call in
    let options = try machine.options(call[1], at: call.span)
    var batch = ClientBatch()
    for value in try machine.elements(of: call[0], at: call.span) {
        try machine.add(try machine.bsonDocument(value, at: call.span), to: &batch, call)
    }
    guard !batch.operations.isEmpty else {
        throw Interruption.error(
            ShellError(
                "MongoClientBulkWriteExecutionError", "No client bulk write models were provided.", at: call.span))
    }
    return try machine.send(batch, options, call)
}

private struct ClientBatch {
    var operations: [BSONValue] = []
    var namespaces: [String] = []
    /// The `_id` inserted by each operation; nil for updates and deletes.
    var insertedIDs: [BSONValue?] = []

    mutating func place(of namespace: String) -> BSONValue {
        if let place = namespaces.firstIndex(of: namespace) { return .integer(place) }
        namespaces.append(namespace)
        return .integer(namespaces.count - 1)
    }
}

extension Machine {
    /// Adds a write in the form of the command's `ops`.
    fileprivate mutating func add(
        _ write: BSONDocument, to batch: inout ClientBatch, _ call: Call
    ) throws(Interruption) {
        let name = write["name"]?.string ?? ""
        guard let kind = clientWrites.first(where: { $0.name == name }) else {
            let known = clientWrites.map(\.name)
            throw .error(
                ShellError(
                    "MongoInvalidArgumentError", "bulkWrite has no operation \"\(name)\".", at: call.span,
                    remedy: nearest(name, in: known).map { "Did you mean \($0)?" }
                        ?? "Valid operations: \(known.joined(separator: ", "))."))
        }
        for field in ["namespace"] + kind.fields where write[field] == nil {
            throw .error(
                ShellError("MongoInvalidArgumentError", "bulkWrite: \(name) needs \(field).", at: call.span))
        }
        let place = batch.place(of: write["namespace"]?.string ?? "")
        if name == "insertOne" {
            let document = withID(write["document"]?.document ?? [:])
            batch.insertedIDs.append(document["_id"])
            return batch.operations.append(["insert": place, "document": .document(document)])
        }
        batch.insertedIDs.append(nil)
        let isDelete = name.hasPrefix("delete")
        var operation: BSONDocument = [isDelete ? "delete" : "update": place, "filter": write["filter"] ?? [:]]
        if let change = write["update"] ?? write["replacement"] {
            try checkUpdate(change, isReplacement: name == "replaceOne", at: call.span)
            operation.append("updateMods", change)
        }
        operation.append("multi", .bool(name.hasSuffix("Many")))
        for option in ["upsert", "arrayFilters", "hint", "collation", "sort"] {
            if let value = write[option] { operation.append(option, value) }
        }
        batch.operations.append(.document(operation))
    }

    fileprivate mutating func send(
        _ batch: ClientBatch, _ options: BSONDocument, _ call: Call
    ) throws(Interruption) -> Value {
        let isVerbose = options["verboseResults"]?.truthy ?? false
        let isOrdered = options["ordered"]?.truthy ?? true
        var command: BSONDocument = [
            "bulkWrite": 1, "ops": .array(batch.operations),
            "nsInfo": .array(batch.namespaces.map { ["ns": .string($0)] }), "errorsOnly": .bool(!isVerbose),
            "ordered": .bool(isOrdered),
        ]
        for option in ["bypassDocumentValidation", "let", "comment", "maxTimeMS", "writeConcern"] {
            if let value = options[option] { command.append(option, value) }
        }
        if isUnacknowledged(options) {
            guard !isVerbose, !isOrdered else {
                throw .error(
                    ShellError(
                        "MongoInvalidArgumentError",
                        "Cannot request unacknowledged write concern and "
                            + (isVerbose ? "verbose results" : "ordered writes"), at: call.span))
            }
            try countWriteForCrash()
            _ = try send(command, on: "admin", at: call.span)
            return value(of: ["acknowledged": false])
        }
        let reply = try self.command(command, on: "admin", at: call.span)
        let results = reply["cursor"]?.document?["firstBatch"]?.array?.compactMap(\.document) ?? []
        var counts: BSONDocument = ["acknowledged": true]
        for (name, field) in [
            ("insertedCount", "nInserted"), ("matchedCount", "nMatched"), ("modifiedCount", "nModified"),
            ("deletedCount", "nDeleted"), ("upsertedCount", "nUpserted"),
        ] { counts.append(name, .int32(Int32(clamping: reply[field]?.int64 ?? 0))) }
        let succeeded = results.filter { $0["ok"]?.truthy != false }
        let result = isVerbose ? try verbose(counts, succeeded, of: batch) : value(of: .document(counts))
        let failed = results.filter { $0["ok"]?.truthy == false }
        guard !failed.isEmpty || reply["writeConcernError"] != nil else { return result }
        let end = isOrdered ? failed.first?["idx"]?.int64 ?? 1 : Int64(batch.operations.count - failed.count)
        throw .error(Self.error(reply, failed, partial: end > 0 ? try bson(of: result, at: call.span) : nil, call))
    }

    /// - Parameter partial: the result of the writes that succeeded; nil if there were none.
    private static func error(
        _ reply: BSONDocument, _ failed: [BSONDocument], partial: BSONValue?, _ call: Call
    ) -> ShellError {
        var error = ShellError(
            "MongoClientBulkWriteError", "Mongo client bulk write encountered errors during execution", at: call.span)
        if let first = failed.first {
            error.remedy = "Operation \(first["idx"]?.int64 ?? 0): \(first["errmsg"]?.string ?? "it failed")"
            error.code = first["code"]?.int64.flatMap { Int32(exactly: $0) }
        }
        func shown(_ failure: BSONDocument) -> BSONValue {
            ["code": failure["code"] ?? .null, "message": failure["errmsg"] ?? ""]
        }
        error.properties = [
            "writeErrors": .document(BSONDocument(failed.map { (String($0["idx"]?.int64 ?? 0), shown($0)) })),
            "writeConcernErrors": .array((reply["writeConcernError"]?.document).map { [shown($0)] } ?? []),
        ]
        if let partial { error.properties.append("partialResult", partial) }
        return error
    }

    /// The counts, and for each kind of write a map of positions to results.
    private mutating func verbose(
        _ counts: BSONDocument, _ results: [BSONDocument], of batch: ClientBatch
    ) throws(Interruption) -> Value {
        var maps: [(name: String, map: MapEntries)] = ["insertResults", "updateResults", "deleteResults"].map {
            ($0, MapEntries())
        }
        for result in results {
            guard let index = result["idx"]?.int64.flatMap(Int.init(exactly:)), batch.operations.indices.contains(index)
            else { continue }
            let count = result["n"] ?? 0
            let shown: BSONDocument
            let place: Int
            if let id = batch.insertedIDs[index] {
                (place, shown) = (0, ["insertedId": id])
            } else if batch.operations[index].document?.firstKey == "delete" {
                (place, shown) = (2, ["deletedCount": count])
            } else {
                let upserted = result["upserted"]?.document?["_id"]
                var update: BSONDocument = [
                    "matchedCount": count, "modifiedCount": result["nModified"] ?? 0,
                    "didUpsert": .bool(upserted != nil),
                ]
                if let upserted { update.append("upsertedId", upserted) }
                (place, shown) = (1, update)
            }
            maps[place].map.put(value(of: .document(shown)), at: .number(Double(index)))
        }
        var fields = PropertyMap()
        for (name, count) in counts { fields[name] = value(of: count) }
        for (name, map) in maps { fields[name] = try object(.map(map)) }
        return try object(.document(fields))
    }
}
