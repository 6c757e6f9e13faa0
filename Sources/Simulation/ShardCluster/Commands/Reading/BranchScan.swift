import BSON
import QueryLanguage
import ShardStorage

/// Several index scans that return each document once: one scan after the other (OR), or in sort order (SORT_MERGE).
struct BranchScan: Sendable {
    struct Branch: Sendable {
        let scan: IndexScan
        /// Set if the branch has to fetch its documents to check them.
        let filter: Matcher?
    }

    /// The server's `internalQueryMaxScansToExplode`.
    static let maxMerged = 200
    /// A scan with larger bounds is not split for merging, because each part has a copy of them.
    static let maxSplitBytes = 512 << 10

    let branches: [Branch]
    /// The order of every branch, if they are merged.
    let order: SortPattern?
}

/// Runs a `BranchScan` one work unit at a time.
struct BranchWalk {
    var log: AccessLog.Search?
    private let scan: BranchScan
    private let budget: StepBudget
    private(set) var walks: [KeyWalk]
    /// For each branch, the documents that have passed its filter.
    private(set) var matched: [Int]
    /// The branches that have to find a document before the next one can be returned.
    private var pending: ArraySlice<Int>
    /// The next document of the other branches, the last in sort order first.
    private var heads: [(key: KeyString, branch: Int, step: KeyWalk.Step)] = []
    private var seen: Set<KeyString> = []

    init(_ scan: BranchScan, in stored: StoredCollection, _ budget: StepBudget) {
        self.scan = scan
        self.budget = budget
        walks = scan.branches.map { KeyWalk($0.scan, in: stored, budget) }
        matched = scan.branches.map { _ in 0 }
        pending = ArraySlice(scan.branches.indices)
    }

    mutating func next() throws(CommandError) -> KeyWalk.Step {
        guard let branch = pending.first else {
            guard let head = heads.popLast() else { return .end }
            pending = [head.branch]
            return head.step
        }
        let step = try walks[branch].next()
        if case .end = step {
            walks[branch].close()
            pending.removeFirst()
            return pending.isEmpty && scan.order == nil ? .end : .skipped
        }
        guard case .found(_, let document) = step else { return .skipped }
        if let filter = scan.branches[branch].filter {
            log?.note(document)
            guard try filter.matches(document) else { return .skipped }
        }
        matched[branch] += 1
        let id = KeyString(document["_id"] ?? .null)
        guard seen.insert(id).inserted else { return .skipped }
        try budget.hold(id)
        guard let key = try scan.order?.key(document) else { return step }
        pending.removeFirst()
        let place = heads.firstIndex { !(key < $0.key) } ?? heads.count
        heads.insert((key, branch, step), at: place)
        return .skipped
    }
}
