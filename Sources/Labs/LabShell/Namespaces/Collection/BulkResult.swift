import BSON
import ShellSyntax

/// A write of a bulk write, as a statement of the insert, update or delete command.
struct BulkStatement {
    enum Kind: String, CaseIterable {
        case insert, update, delete

        /// The command's field for its statements.
        var field: String {
            switch self {
            case .insert: "documents"
            case .update: "updates"
            case .delete: "deletes"
            }
        }
    }

    let kind: Kind
    let document: BSONDocument
}

/// The accumulated result of a bulk write.
struct BulkResult {
    private var inserted: Int32 = 0
    private var matched: Int32 = 0
    private var modified: Int32 = 0
    private var deleted: Int32 = 0
    private var upsertedIDs = BSONDocument()
    private(set) var insertedIDs = BSONDocument()
    private(set) var writeErrors: [BSONValue] = []
    private(set) var writeConcernError: BSONDocument?
    var isAcknowledged = true

    /// Adds the reply of a command; `reply` is nil for an unacknowledged write.
    ///
    /// - Parameter places: the positions of the command's statements in the bulk write.
    mutating func add(_ reply: BSONDocument?, of places: [Int], _ statements: [BulkStatement], isOrdered: Bool) {
        guard let kind = places.first.map({ statements[$0].kind }) else { return }
        let errors = (reply?["writeErrors"]?.array ?? []).compactMap(\.document)
        var failed: Set<Int> = []
        for error in errors {
            guard let index = error["index"]?.int64.flatMap({ Int(exactly: $0) }), places.indices.contains(index) else {
                continue
            }
            failed.insert(index)
            var shown: BSONDocument = ["index": .integer(places[index])]
            for key in ["code", "errmsg", "errInfo"] { if let value = error[key] { shown.append(key, value) } }
            shown.append("op", .document(statements[places[index]].document))
            writeErrors.append(.document(shown))
        }
        if writeConcernError == nil, reply?["writeConcernError"] != nil { writeConcernError = reply }
        if kind == .insert {
            let end = isOrdered ? failed.min() ?? places.count : places.count
            for index in 0..<end where !failed.contains(index) {
                insertedIDs.append(String(places[index]), statements[places[index]].document["_id"] ?? .null)
            }
        }
        guard let reply else {
            isAcknowledged = false
            return
        }
        let count = Int32(clamping: reply["n"]?.int64 ?? 0)
        switch kind {
        case .insert: inserted &+= count
        case .delete: deleted &+= count
        case .update:
            let upserted = (reply["upserted"]?.array ?? []).compactMap(\.document)
            for one in upserted {
                guard let index = one["index"]?.int64.flatMap({ Int(exactly: $0) }), places.indices.contains(index)
                else { continue }
                upsertedIDs.append(String(places[index]), one["_id"] ?? .null)
            }
            matched &+= count - Int32(clamping: upserted.count)
            modified &+= Int32(clamping: reply["nModified"]?.int64 ?? 0)
        }
    }

    /// What bulkWrite returns.
    var document: BSONDocument {
        [
            "acknowledged": .bool(isAcknowledged), "insertedCount": .int32(inserted),
            "insertedIds": .document(insertedIDs), "matchedCount": .int32(matched), "modifiedCount": .int32(modified),
            "deletedCount": .int32(deleted), "upsertedCount": .int32(Int32(clamping: upsertedIDs.count)),
            "upsertedIds": .document(upsertedIDs),
        ]
    }

    /// The `result` of an error.
    private var partial: BSONDocument {
        [
            "insertedCount": .int32(inserted), "matchedCount": .int32(matched), "modifiedCount": .int32(modified),
            "deletedCount": .int32(deleted), "upsertedCount": .int32(Int32(clamping: upsertedIDs.count)),
            "upsertedIds": .document(upsertedIDs), "insertedIds": .document(insertedIDs),
        ]
    }

    /// The error of a bulk write, including its partial result; nil if nothing failed.
    ///
    /// - Parameter failure: the error of a whole command; nil if only statements or the write concern failed.
    func error(_ failure: ShellError? = nil, at span: SourceSpan) -> ShellError? {
        var error: ShellError
        if let failure {
            error = failure
        } else if let first = writeErrors.first?.document {
            error = ShellError(server: first, at: span)
            error.properties = [:]
        } else if let writeConcernError, let refused = ShellError(writeConcernErrorOf: writeConcernError, at: span) {
            error = refused
        } else {
            return nil
        }
        error.name = "MongoBulkWriteError"
        error.properties["result"] = .document(partial)
        error.properties["writeErrors"] = .array(writeErrors)
        return error
    }
}
