import BSON
import QueryLanguage
import ShardStorage

extension Cluster {
    /// count: from an index where the filter is a range of its keys, else from the documents. Without a filter it adds
    /// the shards' own counts, which include orphans.
    mutating func count(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request, fields: ["query", "limit", "skip", "hint", "collation", "fields"])
        // The shell sends it, and the server ignores it.
        _ = try arguments.document("fields")
        let name = try request.namespace()
        let matcher = try Matcher(try arguments.document("query") ?? [:], constants: constants(arguments, on: name))
        let skip = try Self.bound(arguments, "skip") ?? 0
        // A negative limit counts as a positive one.
        let limit = try arguments.integer("limit").map { Int(clamping: $0.magnitude) }.flatMap { $0 == 0 ? nil : $0 }
        var source = try source(of: name, for: matcher, request)
        let hint = effectiveHint(arguments["hint"])
        var query = try FindQuery(firstOf: matcher, sort: nil, hint: hint)
        query.answer = .count(skip: skip, limit: limit ?? .max)
        source = try planned(source, of: name, for: query, read: request)
        let isWhole = source.documents == nil && hint == nil && matcher.isAlwaysTrue
        let counted = isWhole ? source.storedCount : try source.count(matcher, hint: hint, StepBudget())
        if !isWhole { recordIndexUse(of: name, source, query) }
        noteSearch(query, of: name, in: source, request, cost: counted.latency, statistics: counted.statistics)
        let shown = min(max(0, counted.count - skip), limit ?? .max)
        var reply = BSONDocument()
        if request.isOnRouter, !catalog.views.contains(name) {
            let most = limit.map { $0.addingReportingOverflow(skip) }.map { $0.overflow ? .max : $0.partialValue }
            reply.append(
                "shards", .document(shares(counted.shares, of: name, most: most ?? .max, total: counted.count)))
        }
        reply.append("n", .integer(shown))
        return .reply(success(reply), latency: counted.latency)
    }

    /// Each shard's count, capped at `most` (limit plus skip). A missing collection is counted by the database's
    /// primary shard.
    private func shares(
        _ shares: [(shard: ShardID, count: Int)], of name: Namespace, most: Int, total: Int
    ) -> BSONDocument {
        if name.database == "config" { return ["config": .integer(min(total, most))] }
        var shares = shares
        if shares.isEmpty, let primary = catalog.database(name.database)?.primary { shares = [(primary, 0)] }
        return BSONDocument(shares.map { (self[$0.shard].name, .integer(min($0.count, most))) })
    }
}

extension ReadSource {
    /// The collections' own counts, as in RECORD_STORE_FAST_COUNT.
    fileprivate var storedCount: Counted {
        let counted = Counted(shares: parts.map { ($0.shard, $0.stored.count) }, latency: 0)
        return Counted(shares: counted.shares, latency: DocumentCosts.count(counted.count))
    }

    /// The number of matching documents on each shard, and the latency of the count.
    struct Counted {
        /// Matching generated documents, which are not stored on any shard.
        var generated = 0
        var shares: [(shard: ShardID, count: Int)]
        var latency: Int64
        var statistics: [ReadStatistics] = []

        var count: Int { shares.reduce(generated) { $0 + $1.count } }
    }

    func count(_ matcher: Matcher, hint: BSONValue?, _ budget: StepBudget) throws(CommandError) -> Counted {
        if var quick = countFromIndex(matcher, hint: hint) {
            quick.latency = DocumentCosts.count(quick.count)
            quick.statistics = quick.shares.map { ReadStatistics(keysExamined: $0.count) }
            return quick
        }
        var counted = Counted(shares: [], latency: 0)
        if let documents {
            for document in documents where try matcher.matches(document) { counted.generated += 1 }
        }
        try requireAffordable(FindQuery(firstOf: matcher, sort: nil, hint: hint), need: .counts(of: []), budget)
        for part in parts {
            var plan = try part.access(matcher, hint: hint)
            // The order does not matter here, and a single scan can count generated documents without creating them.
            if case .branches = plan.route, part.stored.bulkCount > 0 {
                plan = try RulePlanner.plan(part.stored, matcher, sort: nil, hint: hint)
            }
            var count = 0
            let examined = try visit(part, plan, matcher, need: .counts(of: [])) {
                (_, document, represented) throws(CommandError) in
                try budget.take(examining: document)
                guard try plan.admits(document, matcher), !isOrphan(document, in: part) else { return true }
                count += represented
                return true
            }
            counted.statistics.append(examined)
            counted.shares.append((part.shard, count))
        }
        counted.latency = DocumentCosts.read(counted.statistics)
        return counted
    }

    /// Counts from an index, without reading documents; nil where that is not possible.
    private func countFromIndex(_ matcher: Matcher, hint: BSONValue?) -> Counted? {
        guard documents == nil, hint == nil, takesShortcuts || parts.allSatisfy({ $0.fetching == .nothing }) else {
            return nil
        }
        var counted = Counted(shares: [], latency: 0)
        for part in parts {
            guard let count = countFromIndex(matcher, in: part) else { return nil }
            counted.shares.append((part.shard, count))
        }
        return counted
    }

    private func countFromIndex(_ matcher: Matcher, in part: Part) -> Int? {
        if matcher.isAlwaysTrue {
            guard part.hidden != nil else { return part.stored.count }
            return pattern.flatMap { pattern in
                part.stored.keyIndex(for: pattern).map { count([.all], in: part, pattern, $0) }
            }
        }
        for index in part.stored.storedIndexes where index.isComplete && !index.isMultikey {
            let matcher = matcher.keyed(by: index.spec.collation)
            guard let bounds = matcher.keyBounds(for: index.spec.key), bounds.rangedFields == bounds.boundFields,
                IndexScan.decides(matcher, bounds, index.spec.key)
            else { continue }
            guard part.hidden != nil, let pattern else {
                return bounds.ranges.reduce(0) { $0 + part.stored.totals(in: $1, keyIndex: index.spec.name).count }
            }
            guard pattern.isSupported(by: index.spec) else { continue }
            return count(bounds.ranges, in: part, pattern, index.spec.name)
        }
        return nil
    }

    /// The documents in ranges of the shard key's index, without orphans.
    private func count(_ ranges: [KeyRange], in part: Part, _ pattern: ShardKeyPattern, _ index: String) -> Int {
        let hidden = KeyRange.merged((part.hidden ?? []).map(pattern.keyRange))
        return ranges.reduce(0) { total, range in
            let orphans = hidden.reduce(0) {
                $0 + part.stored.totals(in: range.intersection($1), keyIndex: index).count
            }
            return total + part.stored.totals(in: range, keyIndex: index).count - orphans
        }
    }
}
