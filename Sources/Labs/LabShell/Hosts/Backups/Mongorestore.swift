import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax
import Wording

extension Machine {
    private static let restoreBatch: Int = 1_000
    private static let maxPrintedRestoreErrors: Int = 5

    /// Reads the dump, and prints its warnings.
    mutating func beginRestore(of target: String, database: String?, _ call: ProgramCall, _ context: HostContext)
        throws(Interruption) -> RestorePlan
    {
        let plan = try RestorePlan(target, database: database, call, context)
        state.client.calls.count(.writes)
        for warning in plan.warnings { try print(warning) }
        return plan
    }

    /// As the real tool does, it builds indexes last, so that unique ones cannot refuse the replay of older entries.
    mutating func restoreDump(_ plan: RestorePlan, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        var indexes: [String: [BSONDocument]] = [:]
        var restored = 0
        for collection in plan.collections {
            restored += try restore(collection, call, context)
            indexes[collection.name.text] = collection.metadata["indexes"]?.array?.compactMap(\.document)
        }
        if let oplog = plan.oplog { try replay(oplog, indexes: &indexes, context) }
        if plan.oplog != nil, !plan.collections.isEmpty, !call.has("--oplogFile") {
            // A dump's own oplog begins with the last write before it, which changes nothing.
            try markBackups(context) { marks in
                if let replayed = marks.replayed, let dump = marks.restored, replayed < dump { marks.replayed = nil }
            }
        }
        for (text, all) in indexes.sorted(by: { $0.key < $1.key }) where !call.has("--noIndexRestore") {
            let specs = all.filter { $0["name"] != "_id_" }.map(BSONValue.document)
            guard !specs.isEmpty, let name = try? Namespace(parsing: text) else { continue }
            try print("restoring indexes for collection \(text) from metadata")
            _ = try command(
                ["createIndexes": .string(name.collection), "indexes": .array(specs)], on: name.database,
                at: context.span)
        }
        let failed = plan.collections.reduce(0) { $0 + $1.documents.count } - restored
        try print("\(restored) document(s) restored successfully. \(failed) document(s) failed to restore.")
    }

    mutating func refuseConfigDatabase(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        guard try command(["hello": 1], on: "admin", at: context.span)["msg"] != nil, !call.has("--db") else {
            throw .refusal("The sandbox cannot restore the database config.", remedy: "Add --nsExclude 'config.*'.")
        }
        throw .toolFailure(
            "cannot do a full restore on a sharded system - remove the 'config' directory from the dump directory first"
        )
    }

    /// Returns the number of inserted documents. One that exists already stays as it is.
    private mutating func restore(_ collection: RestorePlan.Collection, _ call: ProgramCall, _ context: HostContext)
        throws(Interruption) -> Int
    {
        let name = collection.name
        let drops = call.has("--drop")
        let subject = BSONValue.string(name.collection)
        let existing = try documents(
            [("listCollections", 1), ("filter", ["name": subject])], on: name.database, "$cmd.listCollections",
            context.span)
        if !existing.isEmpty {
            try print(
                drops
                    ? "dropping collection \(name) before restoring"
                    : "restoring to existing collection \(name) without dropping")
            if drops { _ = try command(["drop": subject], on: name.database, at: context.span) }
        }
        if existing.isEmpty || drops {
            var create: BSONDocument = ["create": subject]
            create.append(fieldsOf: collection.metadata["options"]?.document ?? [:])
            _ = try command(create, on: name.database, at: context.span)
        }
        try print("restoring \(name) from \(collection.file)")
        var errors: [String] = []
        for start in stride(from: 0, to: collection.documents.count, by: Self.restoreBatch) {
            let batch = collection.documents[start...].prefix(Self.restoreBatch).map(BSONValue.document)
            let reply = try command(
                ["insert": subject, "documents": .array(batch), "ordered": false], on: name.database, at: context.span)
            errors += (reply["writeErrors"]?.array ?? []).map { $0.document?["errmsg"]?.string ?? "" }
            if let error = errors.first, call.has("--stopOnError") {
                throw .toolFailure("\(name): error restoring from \(collection.file): \(error)")
            }
        }
        for error in errors.prefix(Self.maxPrintedRestoreErrors) { try print("continuing through error: \(error)") }
        let inserted = collection.documents.count - errors.count
        try print("finished restoring \(name) (\(counted(inserted, "document")), \(counted(errors.count, "failure")))")
        if case .timestamp(let time)? = collection.metadata["dumpedAt"] {
            try markBackups(context) { marks in
                marks.restored = time
                if drops || existing.isEmpty { marks.replayed = nil }
            }
        }
        return inserted
    }

    private mutating func replay(
        _ oplog: [BSONDocument], indexes: inout [String: [BSONDocument]], _ context: HostContext
    ) throws(Interruption) {
        try print("replaying oplog")
        let entries = oplog.filter { $0["op"] != "n" && $0["ns"]?.string?.hasPrefix("config.") != true }
        // The real tool drops only an index that it has yet to build.
        let writes = entries.filter { entry in
            !Self.postponesIndex(of: entry, in: &indexes)
                && !(entry["op"] == "c" && entry["o"]?.document?.firstKey == "dropIndexes")
        }
        for start in stride(from: 0, to: writes.count, by: Self.restoreBatch) {
            let batch = writes[start...].prefix(Self.restoreBatch).map(BSONValue.document)
            do { _ = try command(["applyOps": .array(batch)], on: "admin", at: context.span) } catch {
                guard case .error(let failure) = error, let name = failure.codeName else { throw error }
                if failure.hasCode(.commandNotSupported) {
                    throw .refusal("The sandbox cannot replay this oplog. \(failure.message).", remedy: "")
                }
                throw .toolFailure("restore error: error applying oplog: applyOps: (\(name)) \(failure.message)")
            }
        }
        try print("applied \(entries.count) oplog entries")
    }

    /// Updates the indexes that are still to be built. Returns true if nothing else is to be done for the entry.
    private static func postponesIndex(of entry: BSONDocument, in indexes: inout [String: [BSONDocument]]) -> Bool {
        guard entry["op"] == "c", var object = entry["o"]?.document, let subject = object.firstValue?.string else {
            return false
        }
        let name = String((entry["ns"]?.string ?? "").prefix { $0 != "." }) + "." + subject
        switch object.firstKey {
        case "createIndexes":
            object["createIndexes"] = nil
            indexes[name] = (indexes[name] ?? []).filter { $0["name"] != object["name"] } + [object]
            return true
        case "dropIndexes": indexes[name]?.removeAll { $0["name"] == object["index"] }
        case "collMod":
            let change = object["index"]?.document ?? [:]
            guard
                let index = indexes[name]?.firstIndex(where: {
                    $0["name"] == change["name"] || $0["key"] == change["keyPattern"]
                })
            else { break }
            for (key, value) in change where key != "keyPattern" { indexes[name]?[index][key] = value }
        case "drop": indexes[name] = nil
        case "renameCollection": indexes[object["to"]?.string ?? ""] = indexes.removeValue(forKey: subject)
        default: break
        }
        return false
    }
}
