import BSON
import LabShell

extension QueryRun {
    private static let regroupingStages: Set<String> = [
        "$group", "$count", "$bucket", "$bucketAuto", "$facet", "$sample", "$unionWith",
    ]

    /// The keys by which the last command has sorted its result; empty if that has no order.
    package var sortKeys: [String] {
        guard let command = commands.last else { return [] }
        guard let stages = command["pipeline"]?.array else { return command["sort"]?.document?.keys ?? [] }
        for stage in stages.reversed().compactMap(\.document) {
            if let sort = stage["$sort"]?.document { return sort.keys }
            if stage.contains("$sortByCount") { return ["count"] }
            if Self.regroups(stage) { break }
        }
        return []
    }

    /// Whether the rows of a pipeline with this stage are no longer the collection's documents.
    static func regroups(_ stage: BSONDocument) -> Bool {
        stage.contains("$sortByCount") || stage.keys.contains(where: regroupingStages.contains)
    }

    /// Adds `_id` to each sort, in place of the keys after the first `afterKeys`.
    static func breakingTies(direction: Int, afterKeys: Int = .max) -> QueryTrace.Rewrite {
        { command in
            func extended(_ document: BSONDocument, at name: String) -> BSONDocument {
                guard let keys = document[name]?.document?.prefix(afterKeys).map({ ($0.key, $0.value) }),
                    !keys.contains(where: { $0.0 == "_id" })
                else { return document }
                return document.setting(name, .document(BSONDocument(keys + [("_id", .integer(direction))])))
            }
            guard let stages = command["pipeline"]?.array else { return extended(command, at: "sort") }
            return command.setting(
                "pipeline", .array(stages.map { .document(extended($0.document ?? [:], at: "$sort")) }))
        }
    }

    func hasField(_ field: String) -> Bool {
        let path = field.split(separator: ".").map(String.init)
        return (value?.rows ?? []).contains { $0.document?.value(at: path) != nil }
    }
}

extension String {
    /// Whether this code calls `sort` with a function or with no argument, as on an array.
    package var sortsArray: Bool { contains(/\.sort\(\s*(?:[()]|function\b|\w+\s*=>)/) }
}
