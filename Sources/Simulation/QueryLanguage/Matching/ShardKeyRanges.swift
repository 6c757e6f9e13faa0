import BSON

extension Matcher {
    /// Limit for the combinations of several fields' values; beyond it, a later field counts as one interval.
    private static let combinationLimit = 1_000
    /// Each range repeats the values of all fields. Beyond this size, all shards are targeted.
    private static let maxRangeBytes = 128 << 20

    /// The ranges of shard keys that a router targets for this filter; nil if it targets all shards.
    ///
    /// As in mongos, both ends of an interval are included, and a field without a condition spans MinKey to MaxKey. With the
    /// key `{a: 1, b: 1}`, the filter `{a: {$gt: 1, $lt: 5}}` targets `{a: 1, b: MinKey}` through `{a: 5, b: MaxKey}`.
    package func shardKeyRanges(for shape: KeyShape) -> [KeyRange]? {
        var ends: [(low: [BSONValue], high: [BSONValue])] = [([], [])]
        var areAllPoints = true
        var bytes = 0
        for (place, field) in shape.fields.enumerated() {
            let key = IndexedField(path: FieldPath(field.name).parts, isHashed: field.isHashed, arrays: 0)
            let found = intervals(of: key, in: root)
            if found == nil, place == 0 { return nil }
            var own = found ?? [.all]
            guard let first = own.first, let last = own.last else { return [] }
            if !areAllPoints || place > 0 && ends.count * own.count > Self.combinationLimit {
                own = [ValueInterval(first.low, true, last.high, true)]
            }
            areAllPoints = areAllPoints && own.allSatisfy(\.isPoint)
            bytes = bytes * own.count + ends.count * own.reduce(0) { $0 + $1.low.memoryBytes + $1.high.memoryBytes }
            guard bytes <= Self.maxRangeBytes else { return nil }
            ends = ends.flatMap { end in own.map { (end.low + [$0.low], end.high + [$0.high]) } }
        }
        return ends.map {
            KeyRange(low: KeyString($0.low, directions: []), high: KeyString($0.high, directions: []).afterPrefix)
        }
    }

    /// The values that a field of the key can have in a matching document, sorted; nil for any value.
    private func intervals(of key: IndexedField, in node: MatchNode) -> [ValueInterval]? {
        switch node {
        case .all(let nodes): Self.intersection(nodes.map { intervals(of: key, in: $0) })
        case .any(let nodes): Self.union(nodes.filter { !$0.isAlwaysFalse }.map { intervals(of: key, in: $0) })
        case .expression(let expression): expression.keyCondition(constants).flatMap { intervals(of: key, in: $0) }
        case .field(let path, .not(let inner)) where key.isHashed && path == FieldPath(parts: key.path):
            if inner.count == 1, case .exists = inner[0] { [key.point(.null)] } else { nil }
        default: Self.intersection(FieldBounds.conditions(on: key, in: node).map(\.intervals))
        }
    }

    private static func intersection(_ parts: [[ValueInterval]?]) -> [ValueInterval]? {
        let bounded = parts.compactMap { $0.map { FieldBounds($0, isExact: false) } }
        return bounded.isEmpty ? nil : FieldBounds.intersection(of: bounded[...]).intervals
    }

    private static func union(_ parts: [[ValueInterval]?]) -> [ValueInterval]? {
        parts.contains(nil) ? nil : ValueInterval.merged(parts.flatMap { $0 ?? [] })
    }
}

extension MatchNode {
    /// Whether the filter is false by its form alone, like `{a: {$in: []}}`.
    package var isAlwaysFalse: Bool {
        switch self {
        case .never: true
        case .field(_, .isIn(let values, let patterns)): values.isEmpty && patterns.isEmpty
        case .all(let nodes): nodes.contains(where: \.isAlwaysFalse)
        case .any(let nodes): nodes.allSatisfy(\.isAlwaysFalse)
        default: false
        }
    }
}

extension IndexedField {
    fileprivate func point(_ value: BSONValue) -> ValueInterval {
        .point(isHashed ? .int64(HashedKey.hash(value)) : value)
    }
}
