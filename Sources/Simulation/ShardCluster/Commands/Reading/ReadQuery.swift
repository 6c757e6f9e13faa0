import BSON
import QueryLanguage
import ShardStorage

extension ReadSource {
    /// The first `count` documents of a query's result, and whether there are more.
    func read(_ query: FindQuery, first count: Int, _ budget: StepBudget) throws(CommandError) -> ReadResult {
        // Reads one more than requested, to know whether there are more.
        let wanted = min(query.limit ?? .max, count == .max ? .max : count + 1)
        let reach = query.skip.addingReportingOverflow(wanted)
        let result = ReadResult(documents: [], isExhausted: true, statistics: [], plans: [])
        guard wanted > 0 else { return result }
        var run = QueryRun(
            query: query, reach: reach.overflow || query.isBackwards ? .max : reach.partialValue, budget: budget,
            result: result)
        if let documents {
            try run.take(documents)
        } else {
            if parts.contains(where: \.computesBulk) {
                try run.prepareBulk(of: self, wanted: reach.overflow ? .max : reach.partialValue)
            }
            for part in parts { try run.take(part, of: self) }
        }
        return try run.finish(first: count, wanted: wanted)
    }
}

/// The execution of a query over the parts of its source.
private struct QueryRun {
    let query: FindQuery
    /// Only this many documents from the start of the order can be returned.
    let reach: Int
    let budget: StepBudget
    var result: ReadResult
    private var found: [(key: KeyString?, document: BSONDocument)] = []
    /// The memory of `found`.
    private var heldBytes = 0
    private var need = BulkSelection.Need.all

    init(query: FindQuery, reach: Int, budget: StepBudget, result: ReadResult) {
        self.query = query
        self.reach = reach
        self.budget = budget
        self.result = result
    }

    private var sort: SortPattern? { query.sort.flatMap { $0.isNatural || $0.isEmpty ? nil : $0 } }

    /// Decides which generated documents a sort needs, and refuses it if they are too many.
    mutating func prepareBulk(of source: ReadSource, wanted: Int) throws(CommandError) {
        guard sort != nil || query.isBackwards else { return }
        need = sort.map { .first(wanted, sortedBy: Set($0.fields.map { $0.path.parts[0] })) } ?? .last(wanted)
        try source.requireAffordable(query, need: need, unlessIndexed: sort, budget)
    }

    mutating func take(_ documents: [BSONDocument]) throws(CommandError) {
        var statistics = ReadStatistics()
        for document in documents {
            statistics.documentsExamined += 1
            try budget.take(examining: document)
            guard try query.matcher.matches(document) else { continue }
            try add(document, isStored: true)
        }
        prune()
        result.statistics.append(statistics)
    }

    mutating func take(_ part: ReadSource.Part, of source: ReadSource) throws(CommandError) {
        let plan = try part.access(query.matcher, sort: sort, hint: query.hint, limits: query.limits)
        result.plans.append(plan)
        var statistics = ReadStatistics()
        // Without a sort, only the first shards' documents are needed; with one, each shard may contribute all.
        let due = sort == nil && source.takesShortcuts ? reach - found.count : reach
        var matched = 0
        var matches: [BSONDocument] = []
        if due <= 0 {
            result.statistics.append(statistics)
            return
        }
        let covered = CoveredProjection(query, part)
        let (isExact, isSorted, hides) = (plan.isExact, plan.isSorted, part.hidden != nil)
        statistics = try source.visit(part, plan, query.matcher, need: need) {
            (record, document, count) throws(CommandError) in
            try budget.take(examining: document)
            if hides, source.isOrphan(document, in: part) { return true }
            if !isExact, try !query.matcher.matches(document) { return true }
            let shown = covered?.document(document) ?? query.form(of: document, record, plan)
            try add(document, shown: shown, isStored: record != nil && shown == nil)
            matched += count
            if part.log != nil, part.fetching == .returned { matches.append(document) }
            if isSorted { return matched < due }
            if found.count > Self.pruneThreshold || heldBytes > Self.pruneBytes, found.count / 2 > reach { prune() }
            return true
        }
        if !plan.isSorted { prune() }
        statistics.returned = min(matched, due)
        if part.fetching == .returned {
            let skip = query.sent(to: source).skip
            statistics.documentsExamined = max(0, statistics.returned - skip)
            if !isSorted, let sort { matches = try sort.sorted(matches) }
            for document in matches.prefix(due).dropFirst(skip) { part.log?.note(document) }
        }
        result.statistics.append(statistics)
    }

    /// From this size on, a sort with a limit drops documents beyond the limit.
    private static let pruneThreshold = 2_000
    private static let pruneBytes = 32 << 20

    /// - Parameter isStored: Whether the document shares its memory with the collection.
    private mutating func add(_ document: BSONDocument, shown: BSONDocument? = nil, isStored: Bool) throws(CommandError)
    {
        let key = try sort.map { (sort) throws(CommandError) in try sort.key(document) }
        let before = budget.heldBytes
        if let key { try budget.hold(key) }
        if isStored { try budget.hold(MemoryLayout<BSONDocument>.stride) } else { try budget.hold(shown ?? document) }
        heldBytes += budget.heldBytes - before
        found.append((key, shown ?? document))
    }

    private mutating func prune() {
        guard sort != nil else { return }
        found = Self.ordered(found)
        guard found.count > reach else { return }
        let freedBytes = heldBytes / found.count * (found.count - reach)
        budget.release(freedBytes)
        heldBytes -= freedBytes
        found.removeLast(found.count - reach)
    }

    private static func ordered(
        _ found: [(key: KeyString?, document: BSONDocument)]
    ) -> [(key: KeyString?, document: BSONDocument)] {
        found.indices.sorted { left, right in
            guard let a = found[left].key, let b = found[right].key else { return left < right }
            return a < b || (a == b && left < right)
        }.map { found[$0] }
    }

    mutating func finish(first count: Int, wanted: Int) throws(CommandError) -> ReadResult {
        if sort != nil { found = Self.ordered(found) }
        if query.isBackwards { found.reverse() }
        let shown = found.dropFirst(query.skip).prefix(wanted)
        result.isExhausted = shown.count <= count
        result.documents.reserveCapacity(min(count, shown.count))
        for (_, document) in shown.prefix(count) {
            guard let projection = query.projection, query.form != .key else {
                result.documents.append(document)
                continue
            }
            var projected = try projection.apply(to: document, matcher: query.matcher, constants: query.constants)
            if query.form == .withRecordID { projected["$recordId"] = document["$recordId"] }
            try budget.hold(projected)
            result.documents.append(projected)
        }
        return result
    }
}

extension FindQuery {
    /// The form in which a document is returned; nil for the document itself.
    fileprivate func form(of document: BSONDocument, _ record: RecordID?, _ plan: AccessPlan) -> BSONDocument? {
        switch form {
        case .document: return nil
        case .key:
            let scans = plan.branchScans
            return (scans.count == 1 ? scans[0] : plan.scan)?.key(of: document) ?? [:]
        case .withRecordID:
            var document = document
            document["$recordId"] = .int64(record?.raw ?? 0)
            return document
        }
    }
}
