import BSON
import ShellSyntax
import Signatures

extension Machine {
    /// Whether a write is unacknowledged (`w: 0`). Writes in a transaction never are.
    func isUnacknowledged(_ options: BSONDocument) -> Bool {
        if let place = connection.session, state.client.sessions[place].isInTransaction { return false }
        return (options["writeConcern"]?.document ?? connectionOptions.writeConcern)?["w"]?.int64 == 0
    }

    /// Sends a write and returns its reply; nil for an unacknowledged one.
    mutating func write(
        _ given: BSONDocument, with options: BSONDocument, on database: String, _ call: Call
    ) throws(Interruption) -> BSONDocument? {
        var command = given
        for key in ["writeConcern", "let", "maxTimeMS", "comment", "bypassDocumentValidation"] {
            if key == "let", given.firstKey == "insert" { continue }
            if let value = options[key] { command.append(key, value) }
        }
        guard isUnacknowledged(options) else { return try self.command(command, on: database, at: call.span) }
        try charge(for: command, on: database, at: call.span)
        try requireOpen(connection.session, at: call.span)
        _ = try send(command, on: database, at: call.span)
        return nil
    }

    /// Sends a write with a single statement and throws its write error, if any.
    fileprivate mutating func write(
        _ kind: BulkStatement.Kind, _ statement: BSONDocument, _ options: BSONDocument, _ call: Call
    ) throws(Interruption) -> BSONDocument? {
        let collection = receiverCollection(call)
        let command: BSONDocument = [
            kind.rawValue: .string(collection.name), kind.field: .array([.document(statement)]), "ordered": true,
        ]
        let reply = try write(command, with: options, on: collection.database, call)
        if let reply { try checkWrites(reply, at: call.span) }
        return reply
    }

    /// Prepends a new `_id` to a document that has none.
    mutating func withID(_ document: BSONDocument) -> BSONDocument {
        if document["_id"] != nil { return document }
        var identified: BSONDocument = ["_id": .objectID(newObjectID())]
        identified.append(fieldsOf: document)
        return identified
    }

    fileprivate mutating func newDocument(_ value: Value, _ call: Call) throws(Interruption) -> BSONDocument {
        guard isDocument(value) else {
            throw .error(
                ShellError(
                    "", "\(describe(value)) is not a document.", at: call.span, remedy: "For example: { name: \"a\" }.")
            )
        }
        return withID(try bsonDocument(value, at: call.span))
    }

    /// An update statement.
    static func update(
        of filter: BSONDocument, _ change: BSONValue, _ options: BSONDocument, multi: Bool
    ) -> BSONDocument {
        var statement: BSONDocument = ["q": .document(filter), "u": change, "multi": .bool(multi)]
        for key in ["upsert", "arrayFilters", "collation", "hint", "sort"] {
            if let value = options[key] { statement.append(key, value) }
        }
        return statement
    }

    /// A delete statement; `limit` is 1 or, for all matches, 0.
    static func deletion(of filter: BSONDocument, _ options: BSONDocument, limit: Int32) -> BSONDocument {
        var statement: BSONDocument = ["q": .document(filter), "limit": .int32(limit)]
        for key in ["collation", "hint"] { if let value = options[key] { statement.append(key, value) } }
        return statement
    }

    /// What mongosh returns for an update.
    fileprivate static func result(ofUpdate reply: BSONDocument?) -> BSONDocument {
        let upserted = reply?["upserted"]?.array?.first?.document?["_id"]
        let count = reply?["n"]?.int64 ?? 0
        return [
            "acknowledged": .bool(reply != nil), "insertedId": upserted ?? .null,
            "matchedCount": .int32(Int32(clamping: upserted == nil ? count : 0)),
            "modifiedCount": .int32(Int32(clamping: reply?["nModified"]?.int64 ?? 0)),
            "upsertedCount": .int32(upserted == nil ? 0 : 1),
        ]
    }
}

/// Throws if an update has no operators or a replacement has some. mongosh checks this on the client.
func checkUpdate(_ change: BSONValue, isReplacement: Bool, at span: SourceSpan) throws(Interruption) {
    guard case .document(let document) = change else { return }
    let hasOperators = document.first?.key.hasPrefix("$") ?? false
    if isReplacement, hasOperators {
        throw .error(
            ShellError(
                "MongoInvalidArgumentError", "Replacement document must not contain atomic operators.", at: span,
                remedy: "Use updateOne for operators such as $set."))
    }
    if !isReplacement, !hasOperators {
        throw .error(
            ShellError(
                "MongoInvalidArgumentError", "Update document requires atomic operators.", at: span,
                remedy: "For example: { $set: { a: 1 } }."))
    }
}

private func updating(
    _ name: String, _ summary: String, _ options: [MethodOption], multi: Bool, isReplacement: Bool = false
) -> Method {
    let change: Parameter = isReplacement ? .document("replacement") : .of(.documentOrArray, "update")
    let example =
        isReplacement
        ? "db.orders.replaceOne({ _id: 1 }, { qty: 5 })"
        : "db.orders.\(name)({ \(multi ? "status: \"new\"" : "_id: 1") }, { $set: { qty: 5 } })"
    return Method(name, [.document("filter"), change, .options(options).optional], .writes, summary, example: example) {
        machine, call in
        let filter = try machine.bsonDocument(call[0], at: call.span)
        let change = try machine.bson(of: call[1], at: call.span)
        try checkUpdate(change, isReplacement: isReplacement, at: call.span)
        let options = try machine.options(call[2], at: call.span)
        let reply = try machine.write(
            .update, Machine.update(of: filter, change, options, multi: multi), options, call)
        return machine.value(of: .document(Machine.result(ofUpdate: reply)))
    }
}

private func deleting(_ name: String, _ summary: String, limit: Int32) -> Method {
    Method(
        name, [.document("filter"), .options(CollectionOptions.delete).optional], .writes, summary,
        example: "db.orders.\(name)({ qty: 0 })"
    ) { machine, call in
        let filter = try machine.bsonDocument(call[0], at: call.span)
        let options = try machine.options(call[1], at: call.span)
        let reply = try machine.write(.delete, Machine.deletion(of: filter, options, limit: limit), options, call)
        let count = Int32(clamping: reply?["n"]?.int64 ?? 0)
        return machine.value(of: ["acknowledged": .bool(reply != nil), "deletedCount": .int32(count)])
    }
}

let collectionWrites: [Method] = [
    Method(
        "insertOne", [.document("document"), .options(CollectionOptions.insertOne).optional], .writes,
        "Inserts a document.",
        example: "db.orders.insertOne({ qty: 5 })"
    ) { machine, call in
        let document = try machine.newDocument(call[0], call)
        let reply = try machine.write(.insert, document, try machine.options(call[1], at: call.span), call)
        return machine.value(of: ["acknowledged": .bool(reply != nil), "insertedId": document["_id"] ?? .null])
    },
    Method(
        "insertMany", [.array("documents"), .options(CollectionOptions.insertMany).optional], .writes,
        "Inserts several documents.",
        example: "db.orders.insertMany([{ qty: 5 }, { qty: 6 }])"
    ) { machine, call in
        var statements: [BulkStatement] = []
        for value in try machine.elements(of: call[0], at: call.span) {
            statements.append(BulkStatement(kind: .insert, document: try machine.newDocument(value, call)))
        }
        let result = try machine.writeBulk(statements, try machine.options(call[1], at: call.span), call)
        return machine.value(
            of: ["acknowledged": .bool(result.isAcknowledged), "insertedIds": .document(result.insertedIDs)])
    },
    updating("updateOne", "Updates the first document that matches.", CollectionOptions.updateOne, multi: false),
    updating("updateMany", "Updates all documents that match.", CollectionOptions.updateMany, multi: true),
    updating(
        "replaceOne", "Replaces the first document that matches.", CollectionOptions.replace, multi: false,
        isReplacement: true),
    deleting("deleteOne", "Deletes the first document that matches.", limit: 1),
    deleting("deleteMany", "Deletes all documents that match.", limit: 0),
]
