import BSON
import QueryLanguage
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
        query.hint = Self.hint(arguments)
        recordIndexUse(of: name, source, query)
        if rules.distinctSeesOrphans { source = try source.showingOrphans(toDistinct: path, query) }
        var seen: Set<KeyString> = []
        var values: [BSONValue] = []
        var bytes = 0
        let statistics = try source.running(query, .distinct) { () throws(CommandError) in
            try source.distinct(query, path) { value in
                guard bytes <= BSONLimits.documentBytes else { return }
                let key = KeyString(matcher.collation.key(value))
                WorkMeter.spend(key.bytes.count / 256)
                guard seen.insert(key).inserted else { return }
                bytes += key.bytes.count
                values.append(value)
            }
        }
        guard bytes <= BSONLimits.documentBytes else { throw .location(17217, "distinct too big, 16mb cap") }
        var fields: BSONDocument = ["values": .array(StableSort.sorted(values, by: matcher.collation.compare))]
        if let time = shownReadTime { fields.append("atClusterTime", .timestamp(time)) }
        return .reply(success(fields), latency: DocumentCosts.read(statistics))
    }
}

extension ReadSource {
    fileprivate func showingOrphans(toDistinct path: FieldPath, _ query: FindQuery) throws(CommandError) -> ReadSource {
        guard parts.contains(where: { $0.hidden != nil }) else { return self }
        let parts = try parts.map { (part) throws(CommandError) in
            try part.stored.distinctScan(of: path, query) == nil
                ? part : Part(shard: part.shard, stored: part.stored, hidden: nil)
        }
        return ReadSource(parts: parts, pattern: pattern)
    }

    /// The values of a field, possibly with duplicates.
    func distinct(
        _ query: FindQuery, _ path: FieldPath, _ body: (BSONValue) -> Void
    ) throws(CommandError) -> [ReadStatistics] {
        guard documents == nil else { return try values(of: path, query, body) }
        var statistics: [ReadStatistics] = []
        let budget = StepBudget()
        for part in parts {
            guard let scan = DistinctScan(part, query, path) else {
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
        of path: FieldPath, _ query: FindQuery, _ body: (BSONValue) -> Void
    ) throws(CommandError) -> [ReadStatistics] {
        try forEach(query, StepBudget()) { (document) throws(CommandError) in
            _ = path.visit(document, leaf: .expanded) { element in
                guard let value = element.value else { return false }
                if case .array(let elements) = value, !elements.isEmpty || element.arrayOffset == nil { return false }
                body(value)
                return false
            }
            return true
        }
    }

    /// Passes the matching documents to `body`, in no particular order, until it returns false.
    @discardableResult
    func forEach(
        _ query: FindQuery, _ budget: StepBudget, _ body: (BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) -> [ReadStatistics] {
        var statistics: [ReadStatistics] = []
        if let documents {
            for document in documents where try query.matcher.matches(document) {
                guard try body(document) else { break }
            }
            return statistics
        }
        var continues = true
        for part in parts where continues {
            let plan = try AccessPlan(part.stored, query.matcher, sort: nil, hint: query.hint)
            var examined = ReadStatistics()
            var returned = 0
            try plan.visit(part.stored, &examined) { (_, document) throws(CommandError) in
                try budget.take(examining: document)
                if part.hidden != nil, isOrphan(document, in: part) { return true }
                guard try plan.admits(document, query.matcher) else { return true }
                returned += 1
                continues = try body(document)
                return continues
            }
            examined.returned = returned
            statistics.append(examined)
        }
        return statistics
    }
}

extension DistinctScan {
    /// Visits each value once; a document without the field has none.
    func visit(
        _ stored: StoredCollection, _ statistics: inout ReadStatistics, _ budget: StepBudget, of path: FieldPath,
        _ body: (BSONValue) -> Void
    ) throws(CommandError) {
        let hasField = { (document: BSONDocument) in document.value(at: path.parts) != nil }
        try visit(stored, &statistics, budget, where: hasField) { document in
            if let value = document.value(at: path.parts) { body(value) }
            return true
        }
    }
}
