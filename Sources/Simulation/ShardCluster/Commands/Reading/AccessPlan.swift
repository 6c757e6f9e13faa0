import BSON
import QueryLanguage
import ShardStorage

/// The plan by which one shard finds the documents of a query.
struct AccessPlan: Sendable {
    enum Route: Sendable {
        case scan
        case index(IndexScan)
        case union([IndexScan])
        indirect case branches(BranchScan)
    }

    let route: Route
    /// Whether the plan provides the sort order.
    let isSorted: Bool
    /// Whether every document found matches, so that the filter need not be applied.
    let isExact: Bool

    init(_ route: Route, isSorted: Bool, isExact: Bool) {
        self.route = route
        self.isSorted = isSorted
        self.isExact = isExact
    }

    /// Chooses by rule, without a trial: the index with the most leading fields fixed to single values, then with the
    /// most bounded fields, then one that provides the sort order, then the oldest. An index without bounds is used for
    /// its order only. An `$or` whose branches all have an index scans those.
    ///
    /// - Throws: BadValue (2) for a hint that names no index, and what the limits themselves throw.
    init(
        _ stored: StoredCollection, _ matcher: Matcher, sort: SortPattern?, hint: BSONValue?,
        limits: IndexLimits? = nil
    ) throws(CommandError) {
        try limits?.requireIndex(hint, of: stored.namespace)
        let isNatural = hint?.document?.first?.key == "$natural"
        let isFree = sort == nil || sort?.isNatural == true
        guard !isNatural else {
            (route, isSorted, isExact) = (.scan, isFree, false)
            return
        }
        let candidates = try Self.candidates(stored, matcher, hint: hint)
        let best = Self.best(of: candidates, stored, matcher, sort: sort, isHinted: hint != nil)
        if best?.scan.bounds == nil, hint == nil, let scans = Self.union(stored, matcher) {
            (route, isSorted) = (.union(scans), isFree)
        } else if let best {
            let range = try limits?.range(in: best.scan.index, of: stored.namespace)
            (route, isSorted) = (.index(best.scan.limited(to: range)), isFree || best.isSorted)
        } else {
            (route, isSorted) = (.scan, isFree)
        }
        switch route {
        case .scan: isExact = matcher.isAlwaysTrue
        case .index(let scan): isExact = scan.isExact
        case .union, .branches: isExact = false
        }
    }

    /// The index scan, if there is exactly one.
    var scan: IndexScan? {
        if case .index(let scan) = route { scan } else { nil }
    }

    /// One scan of each index that the branches read.
    var branchScans: [IndexScan] {
        guard case .branches(let scan) = route else { return [] }
        var names: Set<String> = []
        return scan.branches.map(\.scan).filter { names.insert($0.index.name).inserted }
    }

    /// Whether a document found by this plan matches.
    func admits(_ document: BSONDocument, _ matcher: Matcher) throws(CommandError) -> Bool {
        isExact ? true : try matcher.matches(document)
    }

    /// An access path that covers at least the plan's documents; used to materialise generated ones.
    var access: StoredCollection.Access {
        guard let scan else { return .collectionScan }
        return .index(scan.index.name, ranges: scan.ranges, reverse: false)
    }

    /// Passes each document once to `body` and counts what is examined. `isCovered` fetches no documents.
    func visit(
        _ stored: StoredCollection, _ statistics: inout ReadStatistics, isCovered: Bool = false,
        _ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        var fetched = 0
        defer { if !isCovered { statistics.documentsExamined += fetched } }
        switch route {
        case .scan:
            try stored.forEach(.collectionScan) { (record, document) throws(CommandError) in
                fetched += 1
                return try body(record, document)
            }
        case .index(let scan):
            _ = try scan.visit(stored, &statistics) { (record, document) throws(CommandError) in
                fetched += 1
                return try body(record, document)
            }
        case .branches(let scan):
            var all = BranchWalk(scan, in: stored, StepBudget())
            func next() throws(CommandError) -> KeyWalk.Step { try all.next() }
            try KeyWalk.forEach(next) { (record, document) throws(CommandError) in
                fetched += 1
                return try body(record, document)
            }
            for (walk, matched) in zip(all.walks, all.matched) {
                statistics.keysExamined += walk.keys
                fetched += walk.returned - matched
            }
        case .union(let scans):
            var seen: Set<KeyString> = []
            for scan in scans {
                let continues = try scan.visit(stored, &statistics) { (record, document) throws(CommandError) in
                    guard seen.insert(KeyString(document["_id"] ?? .null)).inserted else { return true }
                    fetched += 1
                    return try body(record, document)
                }
                if !continues { return }
            }
        }
    }
}

extension AccessPlan {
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
            guard let usable = try? candidates(stored, branch, hint: nil),
                let found = best(of: usable, stored, branch, sort: nil, isHinted: false), found.scan.bounds != nil
            else { return nil }
            scans.append(found.scan)
        }
        return scans
    }

    /// Positions of the usable indexes: no hidden ones, and partial ones only if the query implies their filter.
    static func candidates(
        _ stored: StoredCollection, _ matcher: Matcher, hint: BSONValue?
    ) throws(CommandError) -> [Int] {
        guard let hint else {
            var places: [Int] = []
            places.reserveCapacity(stored.storedIndexes.count)
            for place in stored.storedIndexes.indices {
                let definition = stored.storedIndexes[place].definition
                if definition.spec.hidden { continue }
                if let filter = definition.filter, !matcher.root.implies(filter.root) || definition.spec.special != nil
                {
                    continue
                }
                places.append(place)
            }
            return places
        }
        let place = stored.storedIndexes.firstIndex {
            $0.spec.isNamed(hint.string)
                || hint.document != nil && BSONValue.compare(.document($0.spec.key), hint) == 0
        }
        guard let place, !stored.storedIndexes[place].spec.hidden else {
            throw .badValue(
                "error processing query: ns=\(stored.namespace): planner returned error :: caused by :: hint provided "
                    + "does not correspond to an existing index")
        }
        if let kind = stored.storedIndexes[place].spec.special {
            throw .unavailable("a hint of a \(kind.rawValue) index")
        }
        return [place]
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
            guard key.key == field.path.text, let direction = key.value.double else { return nil }
            let turns = (direction < 0) != field.isDescending
            if let isBackward, isBackward != turns { return nil }
            isBackward = turns
        }
        return isBackward.map { $0 ? .backward : .forward }
    }
}
