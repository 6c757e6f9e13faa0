import BSON
import QueryLanguage
import ShardStorage

/// Finds the plan of a query on one shard by fixed rules, for reads that `TrialPlanner` has not planned.
enum RulePlanner {
    /// Chooses the index with the most leading fields fixed to single values, then with the most bounded fields, then
    /// one that provides the sort order, then the oldest. An index without bounds is used for its order only. An `$or`
    /// whose branches all have an index scans those.
    ///
    /// - Throws: BadValue (2) for a hint that names no index, and what the limits themselves throw.
    static func plan(
        _ stored: StoredCollection, _ matcher: Matcher, sort: SortPattern?, hint: BSONValue?,
        limits: IndexLimits? = nil
    ) throws(CommandError) -> AccessPlan {
        try limits?.requireIndex(hint, of: stored.namespace)
        let isNatural = hint?.document?.first?.key == "$natural"
        let isFree = sort == nil || sort?.isNatural == true
        guard !isNatural else { return AccessPlan(.scan, isSorted: isFree, isExact: false) }
        let candidates = try AccessPlan.candidates(stored, matcher, hint: hint)
        let best = best(of: candidates, stored, matcher, sort: sort, isHinted: hint != nil)
        if best?.scan.bounds == nil, hint == nil, let scans = union(stored, matcher) {
            return AccessPlan(.union(scans), isSorted: isFree, isExact: false)
        }
        guard let best else { return AccessPlan(.scan, isSorted: isFree, isExact: matcher.isAlwaysTrue) }
        let scan = best.scan.limited(to: try limits?.range(in: best.scan.index, of: stored.namespace))
        return AccessPlan(.index(scan), isSorted: isFree || best.isSorted, isExact: scan.isExact)
    }

    private static func best(
        of candidates: [Int], _ stored: StoredCollection, _ matcher: Matcher, sort: SortPattern?, isHinted: Bool
    ) -> (scan: IndexScan, isSorted: Bool)? {
        var best: (place: Int, bounds: KeyBounds?, order: SortFit, score: (Int, Int, Int))?
        for place in candidates {
            let definition = stored.storedIndexes[place].definition
            // An index with no more fields than the best one has fixed can win only by providing the sort order.
            if sort == nil, let best, definition.shape.fields.count <= best.score.0 { continue }
            var bounds = stored.storedIndexes[place].bounds(of: matcher)
            if definition.spec.sparse, !definition.spec.key.keys.contains(where: matcher.root.isSparseSafe(on:)) {
                bounds = nil
            }
            let order = sort == nil ? .none : SortFit(stored.storedIndexes[place], bounds, sort, matcher.collation)
            guard bounds != nil || isHinted || (order != .none && stored.storedIndexes[place].isComplete) else {
                continue
            }
            let score = (bounds?.pointFields ?? 0, bounds?.boundFields ?? 0, order != .none ? 1 : 0)
            if best.map({ $0.score < score }) ?? true { best = (place, bounds, order, score) }
        }
        guard let best else { return nil }
        let scan = IndexScan(
            stored.storedIndexes[best.place], best.bounds, matcher, isReverse: best.order == .backward)
        return (scan, best.order != .none)
    }

    private static func union(_ stored: StoredCollection, _ matcher: Matcher) -> [IndexScan]? {
        guard case .any(let nodes) = matcher.root, nodes.count > 1 else { return nil }
        var scans: [IndexScan] = []
        for node in nodes {
            let branch = Matcher(root: node, constants: matcher.constants)
            guard let usable = try? AccessPlan.candidates(stored, branch, hint: nil),
                let found = best(of: usable, stored, branch, sort: nil, isHinted: false), found.scan.bounds != nil
            else { return nil }
            scans.append(found.scan)
        }
        return scans
    }
}

/// Whether an index scan provides a sort order, forwards or backwards.
enum SortFit: Sendable, Hashable {
    case none
    case forward
    case backward

    init(_ index: StoredIndex, _ bounds: KeyBounds?, _ sort: SortPattern?, _ collation: Collation) {
        self = .none
        guard let sort, !sort.isEmpty, !sort.isNatural, index.spec.collation == collation else { return }
        // A sort compares one element of an array, which a scan finds first only without bounds.
        if index.isMultikey, bounds != nil { return }
        // Fields that are fixed to one value may precede the sort's.
        let fixed = bounds?.ranges.count == 1 ? bounds?.pointFields ?? 0 : 0
        let keys = Array(index.spec.key)
        for skipped in 0...min(fixed, keys.count) {
            if let fit = Self.fit(keys.dropFirst(skipped), sort) {
                self = fit
                return
            }
        }
    }

    private static func fit(_ keys: ArraySlice<(key: String, value: BSONValue)>, _ sort: SortPattern) -> SortFit? {
        guard sort.fields.count <= keys.count else { return nil }
        var isBackward: Bool?
        for (key, field) in zip(keys, sort.fields) {
            guard key.key.hasSameBytes(as: field.path.text), let direction = key.value.double else { return nil }
            let turns = (direction < 0) != field.isDescending
            if let isBackward, isBackward != turns { return nil }
            isBackward = turns
        }
        return isBackward.map { $0 ? .backward : .forward }
    }
}
