import BSON

extension QueryRun {
    private static let regroupingStages: Set<String> = [
        "$group", "$count", "$bucket", "$bucketAuto", "$facet", "$sample", "$unionWith",
    ]

    /// The keys by which the last command has sorted its result; empty if that has no order.
    var sortKeys: [String] {
        guard let command = commands.last else { return [] }
        guard let stages = command["pipeline"]?.array else { return command["sort"]?.document?.keys ?? [] }
        for stage in stages.reversed().compactMap(\.document) {
            if let sort = stage["$sort"]?.document { return sort.keys }
            if stage.contains("$sortByCount") { return ["count"] }
            if stage.keys.contains(where: Self.regroupingStages.contains) { break }
        }
        return []
    }

    func hasField(_ field: String) -> Bool {
        let path = field.split(separator: ".").map(String.init)
        return (value?.rows ?? []).contains { $0.document?.value(at: path) != nil }
    }
}
