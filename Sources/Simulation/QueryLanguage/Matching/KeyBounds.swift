package import BSON

/// Ranges of index or shard keys that hold every document that a filter matches.
package struct KeyBounds: Sendable, Hashable {
    /// In key order, not overlapping.
    package let ranges: [KeyRange]
    /// By field of the pattern; nil where the filter has no condition that bounds the field.
    package let fields: [FieldBounds?]
    /// The number of leading fields that are fixed to single values.
    package let pointFields: Int
    /// The number of leading fields that `ranges` cover.
    package let rangedFields: Int

    package var boundFields: Int { fields.count { $0 != nil } }

    /// The maximum number of ranges from combining several fields' values; beyond it the later fields stay unbounded.
    private static let rangeLimit = 1_000
    /// The same for the bytes of the combined keys, each of which repeats its values.
    private static let maxCombinedBytes = 16 << 20

    /// An estimate of the memory that the bounds and a scan within them take.
    package var memoryBytes: Int {
        var bytes = ranges.reduce(0) { $0 + 96 + $1.low.bytes.count + $1.high.bytes.count }
        for case let field? in fields {
            for interval in field.intervals { bytes += 128 + interval.low.memoryBytes + interval.high.memoryBytes }
        }
        return bytes
    }

    /// Nil when the filter does not bound the first field.
    init?(_ matcher: Matcher, _ shape: KeyShape, arrays: [UInt32]?) {
        if shape.isFlat, let equalities = matcher.equalities {
            self.init(equalities, shape)
        } else {
            self.init(general: matcher.root, pattern: shape.pattern, arrays: arrays)
        }
    }

    /// Fast path: the filter's fields are single values, and those at the front of the pattern make one prefix.
    private init?(_ equalities: PlainEqualities, _ shape: KeyShape) {
        guard let first = shape.fields.first, equalities[first.name] != nil else { return nil }
        var fields: [FieldBounds?] = []
        fields.reserveCapacity(shape.fields.count)
        var prefix: [UInt8] = []
        prefix.reserveCapacity(16 * shape.fields.count)
        var pointFields = 0
        for field in shape.fields {
            guard let given = equalities[field.name] else {
                fields.append(nil)
                continue
            }
            let value = field.isHashed ? .int64(HashedKey.hash(given)) : given
            if pointFields == fields.count {
                KeyStringEncoding.append(value, descending: field.isDescending, to: &prefix)
                pointFields += 1
            }
            fields.append(FieldBounds(point: value, isExact: !field.isHashed))
        }
        self.fields = fields
        self.pointFields = pointFields
        rangedFields = pointFields
        ranges = [.prefix(KeyString(bytes: prefix))]
    }

    private init?(general node: MatchNode, pattern: BSONDocument, arrays: [UInt32]?) {
        fields = Self.fields(node, pattern, arrays)
        guard fields.first?.flatMap({ $0 }) != nil else { return nil }
        var prefixes: [[UInt8]] = [[]]
        var ranges: [KeyRange]?
        var pointFields = 0
        for (bounds, (_, direction)) in zip(fields, pattern) {
            guard let bounds else { break }
            if prefixes.count > 1, bounds.intervals.count > max(1, Self.rangeLimit / prefixes.count) { break }
            let isDescending = (direction.double ?? 1) < 0
            let own = bounds.intervals.map { $0.keyRange(descending: isDescending) }
            let ownBytes = own.reduce(0) { $0 + max($1.low.bytes.count, $1.high.bytes.count) }
            let bytes = prefixes.reduce(0) { $0 + $1.count * own.count + ownBytes }
            if pointFields > 0, bytes > Self.maxCombinedBytes { break }
            if bounds.arePoints {
                prefixes = prefixes.flatMap { prefix in own.map { prefix + $0.low.bytes } }
                pointFields += 1
                continue
            }
            ranges = prefixes.flatMap { prefix in
                own.map {
                    KeyRange(
                        low: KeyString(bytes: prefix + $0.low.bytes), high: KeyString(bytes: prefix + $0.high.bytes))
                }
            }
            break
        }
        rangedFields = pointFields + (ranges == nil ? 0 : 1)
        self.ranges = KeyRange.merged(ranges ?? prefixes.map { .prefix(KeyString(bytes: $0)) })
        self.pointFields = pointFields
    }

    /// Conditions are intersected, and those on several fields combined, only where the same array element must meet them:
    /// where their common path has no array, or one `$elemMatch` contains them.
    private static func fields(_ node: MatchNode, _ pattern: BSONDocument, _ arrays: [UInt32]?) -> [FieldBounds?] {
        var chosen: [(path: [String], mask: UInt32, bounds: FieldBounds)] = []
        return pattern.enumerated().map { place, field -> FieldBounds? in
            let path = FieldPath(field.key).parts
            let mask = arrays.map { place < $0.count ? $0[place] : 0 } ?? 0
            let indexed = IndexedField(path: path, isHashed: field.value.string == "hashed", arrays: mask)
            let found = FieldBounds.conditions(on: indexed, in: node)
            let fitting = found.filter { bounds in
                chosen.allSatisfy { fits(bounds, path, mask, $0) }
            }
            guard let best = fitting.first(where: \.arePoints) ?? fitting.first else { return nil }
            let others = fitting.filter { other in
                let together = best.scope != 0 && best.scope == other.scope && mask >> UInt32(best.scopeDepth) == 0
                return (mask == 0 || together) && other != best
            }
            let result = others.isEmpty ? best : best.intersection(.intersection(of: others[...]))
            chosen.append((path, mask, result))
            return result
        }
    }

    private static func fits(
        _ bounds: FieldBounds, _ path: [String], _ mask: UInt32,
        _ other: (path: [String], mask: UInt32, bounds: FieldBounds)
    ) -> Bool {
        let shared = zip(path, other.path).prefix { $0.hasSameBytes(as: $1) }.count
        let crossed = (mask | other.mask) & ((1 << UInt32(min(shared, 31))) - 1)
        if crossed == 0 { return true }
        return bounds.scope != 0 && bounds.scope == other.bounds.scope && crossed >> UInt32(bounds.scopeDepth) == 0
    }

    /// Whether a key's values lie in the intervals of the fields that `ranges` leave out.
    package func admits(_ document: BSONDocument, _ paths: [[String]], _ collation: Collation) -> Bool {
        for place in rangedFields..<fields.count {
            guard let bounds = fields[place] else { continue }
            let value = collation.key(KeyRows.value(at: paths[place], of: document))
            guard bounds.contains(value) else { return false }
        }
        return true
    }
}

extension Matcher {
    /// The ranges of an index or shard key pattern such as `{a: 1, b: "hashed"}`; nil when all keys may match.
    ///
    /// `arrays` has for each field a bit mask of the path components that may be arrays; nil promises that no document
    /// has an array there.
    package func keyBounds(for pattern: BSONDocument, arrays: [UInt32]? = nil) -> KeyBounds? {
        keyBounds(for: KeyShape(pattern), arrays: arrays)
    }

    package func keyBounds(for shape: KeyShape, arrays: [UInt32]? = nil) -> KeyBounds? {
        isAlwaysTrue ? nil : KeyBounds(self, shape, arrays: arrays)
    }

    /// The paths that the filter fixes to one value. A string under a collation is not fixed: others are equal to it.
    package func fixedPaths() -> [(path: FieldPath, value: BSONValue)] { Self.fixedPaths(root) }

    /// The filter's equalities, which an upsert starts from.
    func upsertPaths() -> [(path: FieldPath, value: BSONValue)] {
        guard !collation.isSimple else { return fixedPaths() }
        return Self.fixedPaths(
            root.replacingPredicates { if case .collated(let inner) = $0 { inner.given } else { $0 } })
    }

    private static func fixedPaths(_ node: MatchNode) -> [(path: FieldPath, value: BSONValue)] {
        switch node {
        case .field(let path, .equal(let value)): [(path, value)]
        case .field(let path, .isIn(let values, let patterns)) where values.count == 1 && patterns.isEmpty:
            [(path, values[0])]
        case .all(let nodes): nodes.flatMap(fixedPaths)
        case .any(let nodes) where nodes.count == 1: fixedPaths(nodes[0])
        default: []
        }
    }
}

extension MatchNode {
    /// Whether exact bounds of these fields are equivalent to the filter.
    package func isBoundsOnly(on paths: [String]) -> Bool {
        switch self {
        case .all(let nodes): nodes.allSatisfy { $0.isBoundsOnly(on: paths) }
        case .field(let field, .equal(let value)) where PlainEqualities.isPlain(value):
            paths.containsSameBytes(as: field.text)
        case .field(let field, let predicate):
            paths.containsSameBytes(as: field.text) && FieldBounds.bounds(of: predicate, hashed: false)?.isExact == true
        default: false
        }
    }

    /// Whether the conditions that bounds on these fields do not settle can be checked on the index keys. As on the
    /// server, patterns and `$mod` can.
    package func isDecidedByKeys(on paths: [String]) -> Bool {
        switch self {
        case .all(let nodes): nodes.allSatisfy { $0.isDecidedByKeys(on: paths) }
        case .field(let field, .pattern), .field(let field, .modulo): paths.containsSameBytes(as: field.text)
        default: isBoundsOnly(on: paths)
        }
    }

    /// The fields whose conditions are checked on the keys because bounds are not exact.
    package var fieldsWithInexactBounds: [String] {
        switch self {
        case .all(let nodes): nodes.flatMap(\.fieldsWithInexactBounds)
        case .field(let field, let predicate):
            FieldBounds.bounds(of: predicate, hashed: false)?.isExact == true ? [] : [field.text]
        default: []
        }
    }
}
