import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// distinct: the sorted values of a field; an array counts as its elements.
    mutating func distinct(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request, called: "distinctCommandRequest", fields: ["key", "query", "hint", "collation"])
        let name = try request.namespace()
        let key = try arguments.require(try arguments.string("key"), "key")
        guard !key.isEmpty else { throw .location(40352, "FieldPath cannot be constructed with empty string") }
        let path = FieldPath(key)
        let matcher = try Matcher(try arguments.document("query") ?? [:], constants: constants(arguments, on: name))
        var source = try source(of: name, for: matcher, request)
        var query = FindQuery(matcher)
        query.hint = effectiveHint(arguments["hint"])
        query.answer = .distinct(path)
        source = try source.showingOrphans(toDistinct: path, query)
        source = try planned(source, of: name, for: query, read: request, .distinct)
        recordIndexUse(of: name, source, query)
        var seen: Set<KeyString> = []
        var values: [BSONValue] = []
        var bytes = 0
        let statistics = try source.running(query, .distinct) { () throws(CommandError) in
            try source.distinct(query, path) { value in
                guard bytes <= BSONLimits.documentBytes else { return false }
                let key = KeyString(matcher.collation.key(value))
                WorkMeter.spend(key.bytes.count / 256)
                guard seen.insert(key).inserted else { return true }
                bytes += key.bytes.count
                values.append(value)
                return true
            }
        }
        guard bytes <= BSONLimits.documentBytes else { throw .location(17217, "distinct too big, 16mb cap") }
        var fields: BSONDocument = ["values": .array(StableSort.sorted(values, by: matcher.collation.compare))]
        if let time = shownReadTime { fields.append("atClusterTime", .timestamp(time)) }
        let latency = DocumentCosts.read(statistics)
        noteSearch(query, of: name, in: source, request, cost: latency, statistics: statistics)
        return .reply(success(fields), latency: latency)
    }
}

extension ReadSource {
    fileprivate func showingOrphans(toDistinct path: FieldPath, _ query: FindQuery) throws(CommandError) -> ReadSource {
        guard parts.contains(where: { $0.hidden != nil }) else { return self }
        let parts = try parts.map { (part) throws(CommandError) in
            try part.stored.distinctScan(of: path, query) == nil
                ? part : Part(shard: part.shard, stored: part.stored, hidden: nil, computesBulk: part.computesBulk)
        }
        return ReadSource(parts: parts, pattern: pattern)
    }

    /// Passes the values of a field to `body`, possibly with duplicates. False ends the scan of the current shard.
    func distinct(
        _ query: FindQuery, _ path: FieldPath, _ body: (BSONValue) -> Bool
    ) throws(CommandError) -> [ReadStatistics] {
        guard documents == nil else { return try values(of: path, query, body) }
        var statistics: [ReadStatistics] = []
        let budget = StepBudget()
        let scanned = parts.filter { $0.computesBulk && DistinctScan($0, query, path) == nil }
        try ReadSource(parts: scanned, pattern: pattern).requireAffordable(
            query, need: .counts(of: Set(path.parts.prefix(1))), budget)
        for part in parts {
            guard takesShortcuts || part.fetching == .nothing, let scan = DistinctScan(part, query, path) else {
                statistics += try ReadSource(parts: [part], pattern: pattern).values(of: path, query, body)
                continue
            }
            var own = ReadStatistics()
            try scan.visit(part.stored, &own, budget, of: path, body)
            statistics.append(own)
        }
        return statistics
    }

    private func values(
        of path: FieldPath, _ query: FindQuery, _ body: (BSONValue) -> Bool
    ) throws(CommandError) -> [ReadStatistics] {
        try forEach(query, need: .counts(of: Set(path.parts.prefix(1))), StepBudget()) { _, document, _ in
            !path.visit(document, leaf: .expanded) { element in
                guard let value = element.value else { return false }
                if case .array(let elements) = value, !elements.isEmpty || element.arrayOffset == nil { return false }
                return !body(value)
            }
        }
    }
}

extension DistinctScan {
    /// Visits each value once; a document without the field has none.
    func visit(
        _ stored: StoredCollection, _ statistics: inout ReadStatistics, _ budget: StepBudget, of path: FieldPath,
        _ body: (BSONValue) -> Bool
    ) throws(CommandError) {
        let hasField = { (document: BSONDocument) in document.value(at: path.parts) != nil }
        try visit(stored, &statistics, budget, isCovered: true, where: hasField) { document in
            document.value(at: path.parts).map(body) ?? true
        }
    }
}
