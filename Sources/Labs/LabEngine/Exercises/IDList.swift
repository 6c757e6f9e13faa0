package import BSON
package import LabShell

/// A command whose filter is replaced by the ids that it selects, as a learner could copy them from the expected rows.
package struct IDList: Sendable {
    let collection: String
    private let original: BSONDocument
    private let replacement: BSONDocument

    /// Nil if the command selects everything, nothing or by id, groups the documents, or writes only one.
    package init?(_ command: BSONDocument, in state: SessionState) {
        guard let kind = command.firstKey, let collection = command[kind]?.string else { return nil }
        let selection = Self.selection(of: command)
        let filters = selection.compactMap { $0["$match"]?.document }.filter { !$0.isEmpty }
        let isRanking = ["$sort", "$limit"].allSatisfy { name in selection.contains { $0.contains(name) } }
        guard !filters.contains(where: { $0.contains("_id") }), !filters.isEmpty || isRanking else { return nil }
        let aggregate: BSONDocument = [
            "aggregate": .string(collection), "pipeline": .array(selection.map(BSONValue.document)),
        ]
        let ids = state.rows(of: aggregate.setting("collation", command["collation"])).compactMap {
            $0.document?["_id"]
        }
        guard !ids.isEmpty else { return nil }
        self.collection = collection
        original = command
        replacement = Self.replacing(selection, in: command, with: ["_id": ["$in": .array(ids)]])
    }

    package var rewrite: QueryTrace.Rewrite { { $0 == original ? replacement : $0 } }

    /// The stages of a pipeline that selects the same documents; empty if the ids would not help.
    private static func selection(of command: BSONDocument) -> [BSONDocument] {
        switch command.firstKey {
        case "find":
            return [("filter", "$match"), ("sort", "$sort"), ("skip", "$skip"), ("limit", "$limit")].compactMap {
                option, stage in
                guard let value = command[option], value.int64 != 0, value != .document([:]) else { return nil }
                return BSONDocument([(stage, value)])
            }
        case "aggregate":
            let stages = command["pipeline"]?.array?.compactMap(\.document) ?? []
            guard !stages.contains(where: QueryRun.regroups) else { return [] }
            return Array(stages.prefix { ["$match", "$sort", "$skip", "$limit"].contains($0.firstKey) })
        default:
            guard let statements = (command["updates"] ?? command["deletes"])?.array, statements.count == 1,
                let statement = statements[0].document, let filter = statement["q"]
            else { return [] }
            let isMulti = statement["multi"]?.truthy ?? (statement["limit"]?.int64 == 0)
            return isMulti ? [["$match": filter]] : []
        }
    }

    private static func replacing(_ selection: [BSONDocument], in command: BSONDocument, with filter: BSONValue)
        -> BSONDocument
    {
        if let stages = command["pipeline"]?.array {
            let start: [BSONDocument] = [["$match": filter]] + selection.filter { $0.contains("$sort") }
            return command.setting(
                "pipeline", .array(start.map(BSONValue.document) + stages.dropFirst(selection.count)))
        }
        for list in ["updates", "deletes"] {
            guard let statement = command[list]?.array?.first?.document else { continue }
            return command.setting(list, [.document(statement.setting("q", filter))])
        }
        return command.setting("filter", filter).setting("skip", nil)
    }
}
