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

    /// Passes each document once to `body`, and counts what is examined if each is fetched.
    ///
    /// - Parameter log: Gets the documents that the branches of an `$or` fetch.
    func visit(
        _ stored: StoredCollection, _ statistics: inout ReadStatistics, log: AccessLog.Search? = nil,
        _ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        var fetched = 0
        defer { statistics.documentsExamined += fetched }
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
            all.log = log
            func next() throws(CommandError) -> KeyWalk.Step { try all.next() }
            try KeyWalk.forEach(next) { (record, document) throws(CommandError) in
                fetched += 1
                return try body(record, document)
            }
            // A branch with a filter fetches its own documents.
            if isExact, scan.branches.allSatisfy({ $0.filter != nil }) { fetched = 0 }
            for (walk, branch) in zip(all.walks, scan.branches) {
                statistics.keysExamined += walk.keys
                if branch.filter != nil { fetched += walk.returned }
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
