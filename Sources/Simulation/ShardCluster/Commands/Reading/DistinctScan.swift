import BSON
import QueryLanguage
import ShardStorage

/// DISTINCT_SCAN: seeks from one value of an index's field to the next.
struct DistinctScan: Sendable {
    let scan: IndexScan
    /// The fields up to the distinct one; those before it are fixed.
    private let fields: [(path: [String], isDescending: Bool)]
    private let bulk: BulkScan?

    /// Nil where documents must be read: without an index that has the field after fixed ones only and provides the
    /// sort order, on arrays, on shards with orphans, and where the filter is more than an interval of that field.
    init?(_ part: ReadSource.Part, _ query: FindQuery, _ path: FieldPath, isBackward: Bool = false) {
        guard part.hidden == nil, !path.hasPosition, query.matcher.collation.isSimple else { return nil }
        var best: (scan: IndexScan, shape: KeyShape, place: Int)?
        for index in part.stored.storedIndexes {
            let shape = index.definition.shape
            guard index.isComplete, !index.isMultikey, index.spec.collation.isSimple,
                Self.matchesHint(index.spec, query.hint), part.plan?.scan?.index.isNamed(index.spec.name) != false,
                let place = shape.fields.firstIndex(where: { $0.isOrdered && $0.name.hasSameBytes(as: path.text) }),
                shape.fields[..<place].allSatisfy(\.isOrdered),
                best.map({ shape.fields.count < $0.shape.fields.count }) ?? true
            else { continue }
            let bounds = query.matcher.keyBounds(for: shape, arrays: index.arrays)
            let order = SortFit(index, bounds, query.sort, .simple)
            guard query.sort == nil || order != .none, Self.isInterval(bounds, at: place) else { continue }
            let scan = IndexScan(index, bounds, query.matcher, isReverse: (order == .backward) != isBackward)
            if scan.isExact, scan.keyFilter == nil { best = (scan, shape, place) }
        }
        guard let best else { return nil }
        scan = best.scan
        bulk = BulkScan(part, of: .empty, query.matcher, best.scan)
        fields = best.shape.fields[...best.place].map { (FieldPath($0.name).parts, $0.isDescending) }
    }

    /// Whether the fields before `place` are fixed to single values, and no field after it is bounded.
    private static func isInterval(_ bounds: KeyBounds?, at place: Int) -> Bool {
        guard let bounds else { return place == 0 }
        return bounds.boundFields <= place + 1 && bounds.rangedFields == bounds.boundFields
            && bounds.pointFields >= place
            && bounds.fields.prefix(place).allSatisfy { $0?.intervals.count == 1 }
    }

    private static func matchesHint(_ spec: IndexSpec, _ hint: BSONValue?) -> Bool {
        guard let hint else { return true }
        return spec.isNamed(hint.string)
            || hint.document != nil && BSONValue.compare(.document(spec.key), hint) == 0
    }

    /// Keys with the same value to skip before seeking the next value: for values with few duplicates, stepping is
    /// cheaper than a seek.
    private static let stride = 8

    /// Passes the first suitable document of each value to `body`, until it returns false.
    ///
    /// A seek costs a step for each run of generated documents, since it has to look into each.
    func visit(
        _ stored: StoredCollection, _ statistics: inout ReadStatistics, _ budget: StepBudget, isCovered: Bool,
        where willDo: (BSONDocument) -> Bool, _ body: (BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        var continues = true
        var (keys, returned) = (0, 0)
        defer {
            statistics.keysExamined += keys
            statistics.returned += returned
        }
        let need = BulkSelection.Need.counts(of: Set(fields.map { $0.path[0] }))
        if isCovered, let bulk, bulk.selection.summary(need) != nil {
            var value: KeyString?
            _ = try bulk.visit(need) { (_, document, count) throws(CommandError) in
                try budget.take()
                let key = key(of: document)
                if key == value { return true }
                keys += willDo(document) ? 1 : count
                guard willDo(document) else { return true }
                value = key
                returned += 1
                return try body(document)
            }
            return
        }
        for range in scan.isReverse ? scan.ranges.reversed() : scan.ranges {
            var rest = range
            while continues, !rest.isEmpty {
                try budget.take(1 + stored.bulk.runs.count)
                var value: KeyString?
                var passed = 0
                let access = StoredCollection.Access.index(scan.index.name, ranges: [rest], reverse: scan.isReverse)
                try stored.forEach(access) { (record, document) throws(CommandError) in
                    let key = key(of: document)
                    if key == value {
                        passed += 1
                        return passed < Self.stride
                    }
                    keys += 1
                    guard willDo(document) else {
                        if record == nil { try budget.take() }
                        return true
                    }
                    (value, passed) = (key, 0)
                    returned += 1
                    continues = try body(document)
                    return continues
                }
                // Seeks the next value, or the end.
                guard let value, passed >= Self.stride else { break }
                rest =
                    scan.isReverse
                    ? KeyRange(low: rest.low, high: value) : KeyRange(low: value.afterPrefix, high: rest.high)
            }
        }
    }

    /// The key prefix that all documents with the same value share.
    private func key(of document: BSONDocument) -> KeyString {
        var bytes: [UInt8] = []
        for field in fields {
            KeyStringEncoding.append(
                document.value(at: field.path) ?? .null, descending: field.isDescending, to: &bytes)
        }
        return KeyString(bytes: bytes)
    }
}
