package import BSON
import QueryLanguage

/// A plan from a reply of `explain`: nested stages, with execution statistics if it was run.
package struct PlanPicture: Sendable, Hashable {
    package struct Stage: Sendable, Hashable {
        package let name: String
        /// The shard that runs it; nil where the outer stage names it.
        package let shard: String?
        /// Details: index, bounds, filter, sort order.
        package let details: [String]
        /// Nil for a plan that was not run.
        package let returned: Int64?
        package let keys: Int64?
        package let documents: Int64?
        package let inputs: [Stage]

        package init(
            name: String, shard: String? = nil, details: [String] = [], returned: Int64? = nil, keys: Int64? = nil,
            documents: Int64? = nil, inputs: [Stage] = []
        ) {
            self.name = TerminalText.cleanLine(name)
            self.shard = shard.map { TerminalText.cleanLine($0) }
            self.details = details.map { TerminalText.cleanLine($0) }
            self.returned = returned
            self.keys = keys
            self.documents = documents
            self.inputs = inputs
        }

        /// Whether it scans the whole collection.
        package var isScan: Bool { name == "COLLSCAN" }
    }

    package let namespace: String
    package let root: Stage
    /// Totals: documents returned, keys and documents examined, milliseconds. Nil for a plan that was not run.
    package let totals: Totals?

    package struct Totals: Sendable, Hashable {
        package let returned: Int64
        package let keys: Int64
        package let documents: Int64
        package let ms: Int64
    }

    package init(namespace: String, root: Stage, totals: Totals? = nil) {
        self.namespace = TerminalText.cleanLine(namespace)
        self.root = root
        self.totals = totals
    }

    /// Nil if the document is not a reply of `explain`.
    package init?(explain reply: BSONDocument) {
        if reply["splitPipeline"] != nil { self.init(pipeline: reply) } else { self.init(reply, shard: nil) }
    }

    /// For an aggregation, a router returns only the plan of each shard.
    private init?(pipeline reply: BSONDocument) {
        let plans = (reply["shards"]?.document ?? [:]).compactMap { PlanPicture($1.document ?? [:], shard: $0) }
        guard let first = plans.first else { return nil }
        let runs = plans.compactMap(\.totals)
        let totals = runs.map(\.ms).max().map { ms in
            Totals(
                returned: runs.map(\.returned).reduce(0, &+), keys: runs.map(\.keys).reduce(0, &+),
                documents: runs.map(\.documents).reduce(0, &+), ms: ms)
        }
        let cursors = reply.value(at: ["splitPipeline", "mergerPart"])?.array?.first?.document
        let merge = cursors?.value(at: ["$mergeCursors", "sort"]) == nil ? "SHARD_MERGE" : "SHARD_MERGE_SORT"
        let root = Stage(
            name: plans.count > 1 ? merge : "SINGLE_SHARD", returned: totals?.returned, keys: totals?.keys,
            documents: totals?.documents, inputs: plans.map(\.root))
        self.init(namespace: first.namespace, root: root, totals: totals)
    }

    private init?(_ reply: BSONDocument, shard: String?) {
        guard let planner = reply["queryPlanner"]?.document else { return nil }
        let statistics = reply["executionStats"]?.document
        guard let tree = statistics?["executionStages"]?.document ?? planner["winningPlan"]?.document else {
            return nil
        }
        let run = statistics.map { statistics in
            Totals(
                returned: statistics["nReturned"]?.int64 ?? 0, keys: statistics["totalKeysExamined"]?.int64 ?? 0,
                documents: statistics["totalDocsExamined"]?.int64 ?? 0,
                ms: statistics["executionTimeMillis"]?.int64 ?? 0)
        }
        self.init(
            namespace: planner["namespace"]?.string ?? "",
            root: Stage(tree, shard: shard, plans: planner["winningPlan"]?.document, depth: 0), totals: run)
    }

    /// The maximum depth that is read. Real plans are never deeper.
    static let deepest = 64
}

extension PlanPicture.Stage {
    /// - Parameter plans: The same stage in `queryPlanner`, which may be the only part with bounds and filters.
    fileprivate init(_ stage: BSONDocument, shard: String?, plans: BSONDocument?, depth: Int) {
        var inputs: [PlanPicture.Stage] = []
        if depth < PlanPicture.deepest {
            if let input = stage["inputStage"]?.document {
                inputs.append(
                    .init(input, shard: nil, plans: plans?["inputStage"]?.document, depth: depth + 1))
            }
            let several = stage["inputStages"]?.array?.compactMap(\.document) ?? []
            let planned = plans?["inputStages"]?.array?.compactMap(\.document) ?? []
            for (index, input) in several.enumerated() {
                let own = index < planned.count ? planned[index] : nil
                inputs.append(.init(input, shard: nil, plans: own, depth: depth + 1))
            }
            let shards = stage["shards"]?.array?.compactMap(\.document) ?? []
            for part in shards {
                guard let inner = part["executionStages"]?.document ?? part["winningPlan"]?.document else { continue }
                inputs.append(.init(inner, shard: part["shardName"]?.string, plans: nil, depth: depth + 1))
            }
        }
        self.init(
            name: stage["stage"]?.string ?? "?", shard: shard, details: Self.details(stage, plans),
            returned: stage["nReturned"]?.int64,
            keys: stage["keysExamined"]?.int64 ?? stage["totalKeysExamined"]?.int64,
            documents: stage["docsExamined"]?.int64 ?? stage["totalDocsExamined"]?.int64, inputs: inputs)
    }

    private static func details(_ stage: BSONDocument, _ plans: BSONDocument?) -> [String] {
        let value = { (key: String) in stage[key] ?? plans?[key] }
        var details: [String] = []
        if let index = value("indexName")?.string { details.append(index) }
        if let bounds = value("indexBounds")?.document {
            for (field, ranges) in bounds {
                let texts = ranges.array?.compactMap(\.string) ?? []
                let shown = texts.prefix(4).joined(separator: ", ") + (texts.count > 4 ? " ..." : "")
                details.append("\(field) \(shown)")
            }
        }
        if let filter = value("filter")?.document {
            details.append("filter \(ExtendedJSON.relaxed(.document(filter)))")
        }
        if let order = value("sortPattern")?.document { details.append("by \(KeyText.pattern(order))") }
        if let limit = value("limitAmount")?.int64 { details.append("limit \(limit)") }
        if value("direction")?.string == "backward" { details.append("backward") }
        return details
    }
}
