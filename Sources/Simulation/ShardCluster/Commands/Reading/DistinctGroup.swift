import BSON
import QueryLanguage
import ShardStorage

/// A `$group` that needs only one document per value of a field.
struct DistinctGroup: Sendable, Hashable {
    let path: FieldPath
    /// Whether it needs the last one in sort order, not the first.
    let isLast: Bool
    /// The other fields that it needs; nil if it needs more than plain fields.
    let fields: [String]?
}

extension GroupStage {
    /// `_id: "$a"` with only `$first` accumulators, or only `$last` ones.
    var distinctGroup: DistinctGroup? {
        guard case .field(let path) = id else { return nil }
        var lasts = 0
        var fields: [String]? = []
        for accumulator in accumulators {
            switch accumulator.kind {
            case .first: break
            case .last: lasts += 1
            default: return nil
            }
            if case .field(let field) = accumulator.input { fields?.append(field.text) } else { fields = nil }
        }
        guard lasts == 0 || lasts == accumulators.count else { return nil }
        return DistinctGroup(path: path, isLast: lasts > 0, fields: fields)
    }
}

extension Pipeline {
    /// The distinct group of a leading `$group`, or of one that follows a leading `$sort`.
    var distinctGroup: DistinctGroup? {
        let front = stages.drop { if case .sort = $0 { true } else { false } }
        guard stages.count - front.count <= 1, case .group(let group)? = front.first else { return nil }
        return group.distinctGroup
    }
}

extension ReadSource {
    /// The scan that finds one document per value, and the part that it scans. Nil where all documents are read, as on
    /// sharded collections, whose documents may be orphans.
    func distinctScan(_ query: FindQuery) -> (walk: DistinctScan, part: Part)? {
        guard case .distinctGroup(let group) = query.answer, pattern == nil, parts.count == 1,
            let walk = DistinctScan(parts[0], query, group.path, isBackward: group.isLast)
        else { return nil }
        return (walk, parts[0])
    }
}

extension DistinctScan {
    /// Whether the keys hold all fields that the query needs.
    func covers(_ query: FindQuery) -> Bool {
        guard case .distinctGroup(let group) = query.answer else { return true }
        let held = scan.index.key.filter { $0.value.double != nil }.map(\.key)
        return group.fields?.allSatisfy(held.containsSameBytes) ?? false
    }

    /// Passes the first document of each value to `body`, for a `$group`.
    func visit(
        _ part: ReadSource.Part, _ statistics: inout ReadStatistics, _ budget: StepBudget, for query: FindQuery,
        _ body: (BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        let isCovered = covers(query)
        var own = ReadStatistics()
        func pass(_ document: BSONDocument) throws(CommandError) -> Bool {
            if !isCovered { part.log?.note(document) }
            return try body(document)
        }
        try visit(part.stored, &own, budget, isCovered: isCovered, where: { _ in true }, pass)
        if !isCovered { own.documentsExamined = own.returned }
        statistics = own
    }
}
