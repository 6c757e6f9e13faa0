import BSON
import QueryLanguage

extension Cluster {
    /// find: filter, sort, skip, limit and projection over the shards that can have matching documents.
    mutating func find(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        if let reply = try findByKey(request) { return reply }
        let arguments = try Self.findArguments(request)
        let name = try request.namespace()
        let query = try findQuery(arguments, on: name)
        if try arguments.bool("tailable") ?? false {
            return try openTailableCursor(on: name, query, arguments, request)
        }
        let size = try Self.bound(arguments, "batchSize")
        let isSingle = try arguments.bool("singleBatch") ?? false
        var source = try source(of: name, for: query.matcher, request)
        // A random filter is read to the end at once, because a second read would choose other documents.
        let isRandom = query.matcher.root.isRandom
        let count = isRandom ? OpenCursor.maxPerRequest : size ?? CrudLimits.firstBatch
        let budget = StepBudget()
        let result: ReadResult
        if accessLog == nil, let found = source.lookUp(query, first: count) {
            result = found
        } else {
            let isRouted = if case .router = request.node { topology.sharded } else { false }
            let context = ExecutorContext.find(name, isRouted: isRouted)
            source = try planned(source, of: name, for: query, read: request, context)
            result = try source.running(query, context) { () throws(CommandError) in
                try source.read(query, first: count, budget)
            }
        }
        recordIndexUse(of: name, source, query, plans: result.plans)
        let cursor = OpenCursor(
            id: result.isExhausted && !isRandom || isSingle ? 0 : newCursorID(), namespace: name.text,
            origin: .query(query, source), pending: result.documents[...], readCount: result.documents.count,
            isExhausted: result.isExhausted, lastUsed: now,
            hasNoTimeout: try arguments.bool("noCursorTimeout") ?? false, ownBytes: budget.heldBytes,
            history: CursorHistory(command: request.document, read: result.statistics))
        let reply = try firstBatch(cursor, size, isSingle: isSingle)
        let latency = DocumentCosts.read(result.statistics)
        noteSearch(query, of: name, in: source, request, cost: latency, statistics: result.statistics, batchSize: count)
        return .reply(success(reply), latency: latency)
    }

    static func findArguments(_ request: CommandRequest) throws(CommandError) -> CommandArguments {
        try CommandArguments(
            request, called: "FindCommandRequest",
            fields: [
                "filter", "sort", "projection", "hint", "skip", "limit", "batchSize", "singleBatch", "let", "collation",
                "allowDiskUse", "allowPartialResults", "noCursorTimeout", "oplogReplay", "showRecordId", "returnKey",
                "min", "max",
                "tailable", "awaitData",
            ])
    }

    func findQuery(_ arguments: CommandArguments, on name: Namespace) throws(CommandError) -> FindQuery {
        let isTailable = try arguments.bool("tailable") ?? false
        if try arguments.bool("awaitData") ?? false, !isTailable {
            throw .failedToParse("Cannot set 'awaitData' without also setting 'tailable'")
        }
        for field in ["filter", "projection", "sort"] where arguments[field]?.isNull == true {
            throw .typeMismatch("Expected field \(field)to be of type object")
        }
        do throws(CommandError) { _ = try arguments.collation() } catch {
            throw error.inside("unable to parse collation")
        }
        let constants = try constants(arguments, on: name)
        var query = FindQuery(try Matcher(try arguments.document("filter") ?? [:], constants: constants))
        query.constants = constants
        if let sort = try arguments.document("sort"), !sort.isEmpty {
            query.sort = try SortPattern(sort).collated(by: constants.collation)
        }
        if let fields = try arguments.document("projection"), !fields.isEmpty {
            query.projection = try Projection(find: fields, variables: constants.variables.keys)
            query.projected = fields
        }
        query.skip = try Self.bound(arguments, "skip") ?? 0
        query.limit = try Self.bound(arguments, "limit").flatMap { $0 == 0 ? nil : $0 }
        query.hint = effectiveHint(arguments["hint"])
        query.limits = try IndexLimits(min: try arguments.document("min"), max: try arguments.document("max"))
        if try arguments.bool("returnKey") ?? false {
            query.form = .key
        } else if try arguments.bool("showRecordId") ?? false {
            query.form = .withRecordID
        }
        try query.followScan(as: arguments["sort"]?.document)
        return query
    }

    /// An empty document means no hint.
    func effectiveHint(_ given: BSONValue?) -> BSONValue? {
        if given?.document?.isEmpty == true { return Optional.none }
        return given
    }

    /// - Throws: BadValue (2) for a negative number.
    static func bound(_ arguments: CommandArguments, _ field: String) throws(CommandError) -> Int? {
        guard let value = try arguments.integer(field) else { return nil }
        guard value >= 0 else {
            throw .badValue("BSON field '\(field)' value must be >= 0, actual value '\(value)'")
        }
        return Int(clamping: value)
    }
}
