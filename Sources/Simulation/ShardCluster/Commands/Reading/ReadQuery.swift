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
        let before = found.count
        // Without a sort, earlier shards' documents count towards the limit; with one, each shard may contribute all.
        let due = sort == nil ? reach - before : reach
        var matched = 0
        if sort == nil, found.count >= reach {
            result.statistics.append(statistics)
            return
        }
        let covered = query.form == .document ? CoveredProjection(query, plan, source.pattern) : nil
        let (isExact, isSorted, hides) = (plan.isExact, plan.isSorted, part.hidden != nil)
        statistics = try source.visit(part, plan, query.matcher, need: need, isCovered: covered != nil) {
            (record, document, count) throws(CommandError) in
            try budget.take(examining: document)
            if hides, source.isOrphan(document, in: part) { return true }
            if !isExact, try !query.matcher.matches(document) { return true }
            let shown = covered?.document(document) ?? query.form(of: document, record, plan)
            try add(document, shown: shown, isStored: record != nil && shown == nil)
            matched += count
            if isSorted { return matched < due }
            if found.count > Self.pruneThreshold || heldBytes > Self.pruneBytes, found.count / 2 > reach { prune() }
            return true
        }
        if !plan.isSorted { prune() }
        statistics.returned = min(matched, due)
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

/// A projection that an index covers, so that no documents are fetched.
struct CoveredProjection: Sendable {
    /// The returned fields, in the index's order.
    private let shown: [FieldPath]

    /// Nil where documents must be fetched: for fields or conditions that the index does not hold, for arrays, and on a
    /// sharded collection whose shard key the index does not hold.
    init?(_ query: FindQuery, _ plan: AccessPlan, _ pattern: ShardKeyPattern?) {
        guard let scan = plan.scan, scan.isExact, !scan.isMultikey || scan.checksEachKey, plan.isSorted,
            let wanted = Self.fields(query)
        else { return nil }
        // An index with a collation holds sort keys instead of strings.
        guard wanted.isEmpty || scan.index.collation.isSimple else { return nil }
        let held = scan.isMultikey ? scan.heldFields : scan.index.key.filter { $0.value.double != nil }.map(\.key)
        guard wanted.allSatisfy(held.containsSameBytes) else { return nil }
        if let pattern, !pattern.fields.allSatisfy({ held.containsSameBytes(as: $0.name) }) { return nil }
        shown = held.filter(wanted.containsSameBytes).map { FieldPath($0) }
    }

    /// The fields that must be read; a count needs none.
    private static func fields(_ query: FindQuery) -> [String]? {
        switch query.answer {
        case .documents: query.projection?.inclusions
        case .count, .number: []
        case .distinct, .distinctGroup: nil
        }
    }

    /// The document as the keys have it: missing fields are null.
    func document(_ document: BSONDocument) -> BSONDocument {
        var result = BSONDocument()
        for path in shown {
            result = DocumentStage.setting(result, path.parts[...], document.value(at: path.parts) ?? .null)
        }
        return result
    }
}
