import BSON
import QueryLanguage
import ShardStorage

/// A stored document that a write is about to change.
struct FoundDocument: Sendable {
    let shard: ShardID
    let record: RecordID
    let document: BSONDocument
}

extension Cluster {
    /// The first match in sort order. A generated document is materialised.
    mutating func findOne(
        _ name: Namespace, _ query: FindQuery, _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> FoundDocument? {
        try findOne(name, query, in: try source(of: name, for: query.matcher, request), request, &batch)
    }

    mutating func findOne(
        _ name: Namespace, _ query: FindQuery, in source: ReadSource, _ request: CommandRequest,
        _ batch: inout WriteBatch
    ) throws(CommandError) -> FoundDocument? {
        if accessLog == nil, query.sort == nil, query.hint == nil, let id = query.matcher.equalities?["_id"],
            source.parts.allSatisfy({ $0.stored.bulkCount == 0 })
        {
            for part in source.parts { noteUse(ofIndex: IndexSpec.id.name, of: name, on: part.shard) }
            noteSearch(query, of: name, in: source, request, cost: DocumentCosts.write(1), statistics: [])
            guard let found = try Self.find(id, query.matcher, in: source, &batch) else { return nil }
            try requireNoMovePrimary(name)
            try requireDiskSpace(on: found.shard)
            return found
        }
        let source = try planned(source, of: name, for: query, read: nil)
        recordIndexUse(of: name, source, query)
        var one = query
        (one.limit, one.skip, one.projection) = (1, 0, nil)
        let budget = StepBudget()
        var statistics: [ReadStatistics] = []
        var best: (shard: ShardID, document: BSONDocument)?
        for part in source.parts {
            let single = ReadSource(parts: [part], pattern: source.pattern)
            let result = try single.read(one, first: 1, budget)
            batch.examined = max(batch.examined, result.statistics.first?.documentsExamined ?? 0)
            statistics += result.statistics
            guard let document = result.documents.first else { continue }
            if let sort = one.sort, let current = best, try sort.compare(current.document, document) <= 0 { continue }
            if best == nil || one.sort != nil { best = (part.shard, document) }
            if one.sort == nil, source.takesShortcuts { break }
        }
        let cost = DocumentCosts.write(best == nil ? 0 : 1, after: statistics)
        noteSearch(query, of: name, in: source, request, cost: cost, statistics: statistics)
        guard let best, let id = best.document["_id"] else { return nil }
        if self[.shard(best.shard)].isDisturbed, self[best.shard].collections[name]?.record(withID: id) == nil {
            saveUndoCopy(of: name, on: best.shard)
        }
        let record = try change(name, on: best.shard) { stored throws(CommandError) -> RecordID? in
            if let record = stored.record(withID: id) { return record }
            try stored.materialise(.index("_id_", ranges: [.prefix(KeyString(id))], reverse: false), limit: 1) { _ in
                true
            }
            return stored.record(withID: id)
        }
        return record.map { FoundDocument(shard: best.shard, record: $0, document: best.document) }
    }

    /// Fast path for a filter of plain equalities, one of them on `_id`: one seek per shard.
    private static func find(
        _ id: BSONValue, _ matcher: Matcher, in source: ReadSource, _ batch: inout WriteBatch
    ) throws(CommandError) -> FoundDocument? {
        for part in source.parts {
            guard let record = part.stored.record(withID: id), let document = part.stored.document(record) else {
                continue
            }
            batch.examined = max(batch.examined, 1)
            guard try matcher.matches(document), !source.isOrphan(document, in: part) else { continue }
            return FoundDocument(shard: part.shard, record: record, document: document)
        }
        return nil
    }

    /// All matches. Generated documents are materialised.
    ///
    /// - Throws: ExceededMemoryLimit (146) when too many generated documents match.
    mutating func findAll(
        _ name: Namespace, _ matcher: Matcher, hint: BSONValue?, _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> [FoundDocument] {
        let query = try FindQuery(firstOf: matcher, sort: nil, hint: hint)
        var source = try source(of: name, for: matcher, request, isMultiWrite: true)
        source = try planned(source, of: name, for: query, read: nil)
        let budget = StepBudget()
        recordIndexUse(of: name, source, query)
        try source.requireAffordable(query, need: .counts(of: []), budget)
        var found: [FoundDocument] = []
        var statistics: [ReadStatistics] = []
        var maxFound = 0
        for part in source.parts {
            let plan = try part.access(matcher, hint: hint)
            var stored = part.stored
            if stored.bulkCount > 0 {
                // A plan with branches has no single range of keys.
                let plan = plan.scan == nil ? try RulePlanner.plan(stored, matcher, sort: nil, hint: hint) : plan
                saveUndoCopy(of: name, on: part.shard)
                stored = try change(name, on: part.shard) { stored throws(CommandError) in
                    if let scan = source.bulkScan(part, plan, matcher, output: .matching) {
                        try stored.materialise(scan.selection, limit: CrudLimits.materialised)
                        return stored
                    }
                    try stored.materialise(plan.access, limit: CrudLimits.materialised) {
                        document throws(CommandError) in
                        try matcher.matches(document)
                    }
                    return stored
                }
            }
            let changed = ReadSource.Part(
                shard: part.shard, stored: stored, hidden: part.hidden, computesBulk: part.computesBulk, log: part.log)
            let foundBefore = found.count
            let examined = try source.visit(changed, plan, matcher, need: .all) {
                (record, document, _) throws(CommandError) in
                try budget.take(examining: document)
                guard let record, try plan.admits(document, matcher), !source.isOrphan(document, in: part)
                else {
                    return true
                }
                found.append(FoundDocument(shard: part.shard, record: record, document: document))
                return true
            }
            batch.examined = max(batch.examined, examined.documentsExamined)
            statistics.append(examined)
            maxFound = max(maxFound, found.count - foundBefore)
        }
        let cost = DocumentCosts.write(maxFound, after: statistics)
        noteSearch(query, of: name, in: source, request, cost: cost, statistics: statistics)
        return found
    }
}
