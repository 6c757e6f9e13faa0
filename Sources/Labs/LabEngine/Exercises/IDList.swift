import BSON
import LabSandbox
import LabShell

/// A command whose filter is replaced by the ids that it selects, as a learner could copy them from the expected rows.
struct IDList: Sendable {
    let collection: String
    private let original: BSONDocument
    private let replacement: BSONDocument

    /// Nil if the command selects everything, nothing or by id, groups the documents, or writes only one.
    init?(_ command: BSONDocument, in state: SessionState) {
        guard let kind = command.firstKey, let collection = command[kind]?.string,
            let selection = Self.selection(of: command)
        else { return nil }
        let filter = selection["filter"]?.document ?? [:]
        guard !filter.contains("_id"), !filter.isEmpty || selection.contains("sort") && selection.contains("limit")
        else { return nil }
        var find: BSONDocument = ["find": .string(collection), "batchSize": .integer(Shell.maxResultRows)]
        find.append(fieldsOf: selection)
        var sandbox = state.sandbox
        let found = sandbox.run(find, database: state.database).value(at: ["cursor", "firstBatch"])?.array ?? []
        let ids = found.compactMap { $0.document?["_id"] }
        guard !ids.isEmpty else { return nil }
        self.collection = collection
        original = command
        replacement = Self.replacingFilter(of: command, with: ["_id": ["$in": .array(ids)]])
    }

    var rewrite: QueryTrace.Rewrite { { $0 == original ? replacement : $0 } }

    /// The fields of a `find` for the same documents.
    private static func selection(of command: BSONDocument) -> BSONDocument? {
        switch command.firstKey {
        case "find":
            let kept = command.filter { ["filter", "sort", "skip", "limit", "collation"].contains($0.key) }
            return BSONDocument(kept.map { ($0.key, $0.value) })
        case "aggregate":
            let stages = command["pipeline"]?.array?.compactMap(\.document) ?? []
            guard let filter = stages.first?["$match"], stages.allSatisfy({ listingStages.contains($0.firstKey ?? "") })
            else { return nil }
            return ["filter": filter]
        case "update", "delete":
            guard let statements = (command["updates"] ?? command["deletes"])?.array, statements.count == 1,
                let statement = statements[0].document, let filter = statement["q"]
            else { return nil }
            let isMulti = statement["multi"]?.truthy ?? (statement["limit"]?.int64 == 0)
            return isMulti ? ["filter": filter] : nil
        default: return nil
        }
    }

    private static let listingStages: Set<String> = [
        "$match", "$sort", "$skip", "$limit", "$project", "$set", "$addFields", "$unset",
    ]

    private static func replacingFilter(of command: BSONDocument, with filter: BSONValue) -> BSONDocument {
        for (list, key) in [("pipeline", "$match"), ("updates", "q"), ("deletes", "q")] {
            guard var elements = command[list]?.array, let first = elements.first?.document else { continue }
            elements[0] = .document(first.setting(key, filter))
            return command.setting(list, .array(elements))
        }
        return command.setting("filter", filter).setting("skip", nil)
    }
}
