import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// IXSCAN: the scan of one index. A class, so that plans share it.
final class IndexScan: Sendable {
    private let definition: IndexDefinition
    /// For each field a bit per path component that is an array in some document.
    let arrays: [UInt32]
    /// Nil scans the whole index.
    let bounds: KeyBounds?
    let isReverse: Bool
    /// Whether every document found matches the filter.
    let isExact: Bool
    /// The rest of the filter, if the keys can decide it before documents are fetched.
    let keyFilter: Matcher?
    /// Restricts the scan to this key range, in addition to the bounds.
    private let limits: KeyRange?
    /// Whether all bounds are checked on each key, so that they can decide a filter on a multikey index too.
    let checksEachKey: Bool
    /// For a branch of SORT_MERGE, one of the values that the bounds allow in each leading field.
    let prefix: [ValueInterval]

    /// - Parameter isDecided: Whether the bounds decide the filter; nil for a scan that is chosen by rule.
    init(
        _ stored: StoredIndex, _ bounds: KeyBounds?, _ matcher: Matcher, isReverse: Bool, isDecided: Bool? = nil,
        prefix: [ValueInterval] = []
    ) {
        checksEachKey = isDecided != nil
        self.prefix = prefix
        definition = stored.definition
        arrays = stored.arrays
        self.bounds = bounds
        self.isReverse = isReverse
        let keyed = matcher.keyed(by: stored.spec.collation)
        let isExactInBounds =
            isDecided
            ?? (bounds == nil
                ? matcher.isAlwaysTrue : !stored.isMultikey && Self.decides(keyed, bounds, stored.definition.shape))
        let fields = isExactInBounds || stored.isMultikey ? [] : Self.bound(bounds, stored.definition.shape)
        keyFilter = !fields.isEmpty && keyed.root.isDecidedByKeys(on: fields) ? matcher : nil
        isExact = isExactInBounds || keyFilter != nil
        limits = nil
    }

    private init(_ scan: IndexScan, limits: KeyRange) {
        definition = scan.definition
        arrays = scan.arrays
        bounds = scan.bounds
        isReverse = scan.isReverse
        isExact = scan.isExact
        keyFilter = scan.keyFilter
        checksEachKey = scan.checksEachKey
        prefix = scan.prefix
        self.limits = limits
    }

    /// The same scan within a range of keys.
    func limited(to range: KeyRange?) -> IndexScan { range.map { IndexScan(self, limits: $0) } ?? self }

    var index: IndexSpec { definition.spec }

    var isMultikey: Bool { arrays.contains { $0 != 0 } }

    var ranges: [KeyRange] {
        let ranges = bounds?.ranges ?? [.all]
        guard let limits else { return ranges }
        return ranges.map { $0.intersection(limits) }.filter { !$0.isEmpty }
    }

    /// A document's key, with the names of its fields.
    func key(of document: BSONDocument) -> BSONDocument {
        BSONDocument(index.key.map { ($0.key, document.value(at: FieldPath($0.key).parts) ?? .null) })
    }

    /// Whether the bounds decide the filter, except on hashed fields.
    static func decides(_ matcher: Matcher, _ bounds: KeyBounds?, _ key: BSONDocument) -> Bool {
        decides(matcher, bounds, KeyShape(key))
    }

    private static func decides(_ matcher: Matcher, _ bounds: KeyBounds?, _ shape: KeyShape) -> Bool {
        matcher.root.isBoundsOnly(on: bound(bounds, shape))
    }

    /// The fields with bounds, except hashed ones.
    private static func bound(_ bounds: KeyBounds?, _ shape: KeyShape) -> [String] {
        var bound: [String] = []
        for (place, field) in shape.fields.enumerated() where field.isOrdered {
            if let bounds, place < bounds.fields.count, bounds.fields[place] != nil { bound.append(field.name) }
        }
        return bound
    }

    /// Whether it scans a single interval of keys, which COUNT_SCAN requires.
    var isSingleInterval: Bool {
        guard keyFilter == nil, limits == nil else { return false }
        guard let bounds else { return true }
        return bounds.ranges.count == 1 && bounds.rangedFields == bounds.boundFields
            && bounds.fields.allSatisfy { $0.map { $0.intervals.count == 1 } ?? true }
    }

    /// Whether a hashed field after the ranged fields has bounds. They are hashes, which a document's values never
    /// match, and the filter is applied anyway.
    private var hasLaterHashedBounds: Bool {
        guard let bounds else { return false }
        return zip(definition.shape.fields, bounds.fields).dropFirst(bounds.rangedFields).contains {
            !$0.isOrdered && $1 != nil
        }
    }

    private var checksRest: Bool {
        bounds.map { $0.rangedFields < $0.fields.count } == true && !isMultikey && !hasLaterHashedBounds
    }

    /// Whether a document within the ranges meets the other conditions on its key.
    func fetches(_ document: BSONDocument) throws(CommandError) -> Bool {
        if let keyFilter, try !keyFilter.matches(document) { return false }
        return !checksRest || bounds?.admits(document, definition.fields.paths, definition.fields.collation) != false
    }

    /// Passes the documents within the bounds to `body` and counts the examined keys, including the one after each
    /// range except at the index's end.
    ///
    /// Returns false if `body` did.
    func visit(
        _ stored: StoredCollection, _ statistics: inout ReadStatistics,
        _ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) -> Bool {
        if checksEachKey, isMultikey, let bounds, bounds.rangedFields < bounds.boundFields {
            var walk = KeyWalk(self, in: stored, StepBudget())
            defer { statistics.keysExamined += walk.keys }
            return try KeyWalk.forEach({ () throws(CommandError) in try walk.next() }, body)
        }
        var seen: Set<Int64> = []
        var continues = true
        let filters = keyFilter != nil || checksRest
        let ordered = isReverse ? ranges.reversed() : ranges
        var keys = 0
        defer { statistics.keysExamined += keys }
        for (place, range) in ordered.enumerated() where continues {
            let access = StoredCollection.Access.index(index.name, ranges: [range], reverse: isReverse)
            try stored.forEach(access, keys: &keys) { (record, document) throws(CommandError) in
                if filters, try !fetches(document) {
                    if record == nil { try WorkMeter.charge(1) }
                    return true
                }
                if isMultikey, let record, !seen.insert(record.raw).inserted { return true }
                continues = try body(record, document)
                return continues
            }
            guard continues, ordered.count > 1 else { continue }
            let next = place + 1 < ordered.count ? ordered[place + 1] : nil
            let gap =
                isReverse
                ? KeyRange(low: next?.high ?? .lowest, high: range.low)
                : KeyRange(low: range.high, high: next?.low ?? .highest)
            if stored.totals(in: gap, keyIndex: index.name).count > 0 { keys += 1 }
        }
        return continues
    }
}
