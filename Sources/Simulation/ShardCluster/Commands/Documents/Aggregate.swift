import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// aggregate: the shards apply the leading filter, and the remaining stages run on their results.
    mutating func aggregate(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        if let explain = request.document["explain"] {
            guard let isExplained = explain.bool else { throw .typeMismatch("explain must be a boolean") }
            if isExplained { return try explainAggregate(request) }
        }
        let arguments = try Self.aggregateArguments(request)
        let isCollectionless = request.target.int64 == 1
        guard request.target.string != nil || isCollectionless else {
            throw .failedToParse(
                "Invalid command format: the 'aggregate' field must specify a collection name or 1")
        }
        guard let options = try arguments.document("cursor") else {
            throw .failedToParse(
                "The 'cursor' option is required, except for aggregate with the explain argument")
        }
        let constants = try constants(arguments, on: try? request.namespace())
        let stages = try arguments.require(try arguments.array("pipeline"), "pipeline")
        let size = try Self.batchSize(in: options)
        if stages.first?.document?.firstKey == ChangeStreamOptions.stage {
            // A change stream does not inherit the collection's collation.
            return try openChangeStream(request, stages, try self.constants(arguments, on: nil), batchSize: size)
        }
        if isCollectionless, Pipeline.startsWithDocuments(stages) {
            let pipeline = try self.pipeline(stages, constants, hasCollection: false)
            try Self.requireWritableConcern(pipeline.output, request)
            let results = try pipeline.results(of: [], environment(request.database, constants, StepBudget(), request))
            return try deliver(
                results, after: CommandCosts.catalogRead, to: pipeline.output,
                namespace: "\(request.database).$cmd.aggregate",
                constants, batchSize: size, request)
        }
        if isCollectionless { return try aggregateWithoutCollection(request, stages, constants, batchSize: size) }
        let name = try request.namespace()
        if let first = stages.first?.document?.first?.key, let source = SourceStage(rawValue: first),
            source != .collectionStatistics, source != .indexStatistics
        {
            guard source != .localSessions else {
                throw .invalidNamespace(
                    "\(first) must be run against the database with {aggregate: 1}, not a collection")
            }
            try Self.requireAdmin(request, first, isCollectionless: false)
        }
        var begun = try collectionStatistics(stages.first, of: name, request)
        if begun == nil { begun = try indexStatistics(stages.first, of: name, request) }
        if let begun {
            contact(owners(of: name))
            return try aggregate(
                begun, behind: stages, namespace: name.text, constants, batchSize: size, request)
        }
        try requireCollation(constants.collation, ofView: name)
        let view = resolved(name)
        let pipeline = try self.pipeline(view.stages + stages, constants)
        try Self.requireWritableConcern(pipeline.output, request)
        let (results, latency) = try results(
            of: pipeline, on: view.source, effectiveHint(arguments["hint"]), constants, request)
        return try deliver(
            results, after: latency, to: pipeline.output, namespace: name.text, constants, batchSize: size, request)
    }

    /// Parses and optimises the pipeline of a command on a collection.
    func pipeline(_ stages: [BSONValue], _ constants: ExpressionConstants, hasCollection: Bool = true)
        throws(CommandError) -> Pipeline
    {
        let parsed = try Pipeline(
            stages, variables: constants.variables.keys, constants: constants, hasCollection: hasCollection)
        return try parsed.movingFiltersForward()
    }

    private static func batchSize(in options: BSONDocument) throws(CommandError) -> Int? {
        let fields = try CommandArguments(statement: options, at: "cursor", fields: ["batchSize"])
        return try bound(fields, "batchSize")
    }

    /// Writes the results if the pipeline has an output stage, and otherwise opens a cursor on them.
    private mutating func deliver(
        _ results: [BSONDocument], after latency: Micros, to output: Stage?, namespace: String,
        _ constants: ExpressionConstants, batchSize size: Int?, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        var (results, latency) = (results, latency)
        if let output {
            do throws(CommandError) {
                latency += try write(results, by: output, constants, request)
            } catch {
                // Errors that the server finds while it writes the results.
                let executorCodes: [ErrorCode] = [
                    .illegalOperation, .documentValidationFailure, .commandNotSupportedOnView, .duplicateKey,
                    .mergeStageNoMatchingDocument, .location(17_152), .location(51_132), .location(51_185),
                ]
                let isFromExecutor = executorCodes.contains(number: error.code)
                throw isFromExecutor ? ExecutorContext.aggregate.around(error) : error
            }
            results = []
        }
        var cursor = newCursor(over: results, in: namespace, ownBytes: results.reduce(0) { $0 + $1.bytes.count })
        cursor.history = CursorHistory(command: request.document, work: running.work.shards)
        return .reply(success(try firstBatch(cursor, size)), latency: latency)
    }

    static func aggregateArguments(_ request: CommandRequest) throws(CommandError) -> CommandArguments {
        let arguments = try CommandArguments(
            request,
            fields: [
                "pipeline", "cursor", "explain", "allowDiskUse", "bypassDocumentValidation", "collation", "hint", "let",
                "fromMongos", "needsMerge",
            ])
        if let value = arguments["allowDiskUse"], value.bool == nil {
            throw .typeMismatch("Field 'allowDiskUse' should be a boolean value, but found: \(value.typeName)")
        }
        let isFromRouter = try arguments.strictBool("fromMongos") ?? false
        let needsMerge = try arguments.strictBool("needsMerge") ?? false
        if isFromRouter || needsMerge {
            throw .location(
                51089, "Internal parameter(s) [needsMerge, fromMongos] cannot be set to 'true' when sent to mongos")
        }
        return arguments
    }

    /// All results of a pipeline, within the size that a cursor may keep.
    mutating func results(
        of pipeline: Pipeline, on name: Namespace, _ hint: BSONValue?, _ constants: ExpressionConstants,
        _ request: CommandRequest
    ) throws(CommandError) -> ([BSONDocument], Micros) {
        let matcher = try Matcher(pipeline.leadingFilter, constants: constants)
        var source = try source(of: name, for: matcher, request)
        let budget = StepBudget()
        var environment = self.environment(name.database, constants, budget, request)
        let query = pipeline.query(matcher, hint: hint)
        source = try planned(source, of: name, for: query, read: request, .aggregate)
        recordIndexUse(of: name, source, query)
        let joins = JoinWork(of: pipeline, in: self, request)
        environment.observeJoin = joins?.observer
        let run = try source.running(query, .aggregate) { () throws(CommandError) in
            try Self.results(of: pipeline.afterLeadingFilter, on: source, query, environment)
        }
        let latency = run.latency + (joins?.cost ?? 0)
        noteSearch(
            query, of: name, in: source, request, cost: latency, statistics: run.statistics,
            stopsEarly: query.limit == nil && !pipeline.readsAllInput)
        if let joins {
            indexUses = joins.cluster.indexUses
            querySamplers = joins.cluster.querySamplers
            if case .noMember(let shard, let preference)? = joins.cluster.running.context.obstacle {
                running.context.block(on: .noMember(shard, preference))
            }
            if let first = source.parts.first { running.work.update(first.shard) { $0.examined.add(joins.total) } }
        }
        return (run.results, latency)
    }

    private static func results(
        of pipeline: Pipeline, on source: ReadSource, _ query: FindQuery, _ environment: PipelineEnvironment
    ) throws(CommandError) -> (results: [BSONDocument], latency: Micros, statistics: [ReadStatistics]) {
        let budget = environment.budget
        if let (document, counted) = try counted(by: pipeline, query, source, budget) {
            let results = try pipeline.droppingFirst().results(of: document.map { [$0] } ?? [], environment)
            return (results, counted.latency, counted.statistics)
        }
        var results: [BSONDocument] = []
        var bytes = 0
        let run = PipelineRun(pipeline, environment) { (document) throws(CommandError) in
            bytes += document.bytes.count
            guard bytes <= CrudLimits.cursorBytes else { throw resultsTooLarge }
            try budget.hold(document)
            results.append(document)
            return true
        }
        let statistics: [ReadStatistics]
        if let (walk, part) = source.distinctScan(query) {
            var own = ReadStatistics()
            try walk.visit(part.stored, &own, budget, for: query) { (document) throws(CommandError) in
                try run.push(document)
            }
            statistics = [own]
        } else if query.sort != nil, let limit = query.limit {
            // The shards do a leading sort with a limit: they may have an index for it.
            let read = try source.read(query, first: limit, budget)
            for document in read.documents {
                guard try run.push(document) else { break }
            }
            statistics = read.statistics
        } else if case .sample(let size)? = pipeline.stages.first,
            let sampled = try source.sample(size, of: query, environment, run.push(_:))
        {
            statistics = sampled
        } else {
            var need = BulkSelection.Need.all
            if case .group(let group)? = pipeline.stages.first { need = .counts(of: group.countedFields) }
            if pipeline.readsAllInput {
                let hasStages = pipeline.stages.count > (pipeline.output == nil ? 0 : 1)
                let input = try source.requireAffordable(query, need: need, stages: hasStages ? 1 : 0, budget)
                guard hasStages || input.bytes <= CrudLimits.cursorBytes else { throw resultsTooLarge }
                try pipeline.requireMemory(documents: input.count, bytes: input.bytes, budget)
            }
            statistics = try source.forEach(query, need: need, budget) { (_, document, count) throws(CommandError) in
                try run.push(document, count: count)
            }
        }
        try run.finish()
        return (results, DocumentCosts.read(statistics), statistics)
    }

    private static let resultsTooLarge = CommandError.beyondLimit(
        .exceededMemoryLimit,
        "has a memory limit of \(CrudLimits.cursorBytes >> 20) MiB for the results of an aggregation",
        advice: "Add a $match or a $limit.")

    /// Fast path for a pipeline that begins with a `$group` that only counts; nil for any other pipeline. The document
    /// is nil if nothing matches.
    private static func counted(
        by pipeline: Pipeline, _ query: FindQuery, _ source: ReadSource, _ budget: StepBudget
    ) throws(CommandError) -> (document: BSONDocument?, counted: ReadSource.Counted)? {
        guard case .group(let group)? = pipeline.stages.first, let (id, names) = group.countOnly else { return nil }
        let counted = try source.count(query.matcher, hint: query.hint, budget)
        let count = counted.count
        guard count > 0 else { return (nil, counted) }
        var document: BSONDocument = ["_id": id]
        for name in names { document.append(name, .integer(count)) }
        return (document, counted)
    }

    /// What `$lookup` and similar stages read from: the cluster's present state.
    mutating func environment(
        _ database: String, _ constants: ExpressionConstants, _ budget: StepBudget, _ request: CommandRequest
    ) -> PipelineEnvironment {
        let snapshot = self
        var environment = PipelineEnvironment(
            constants: constants, budget: budget,
            read: { (collection) throws(CommandError) in
                var cluster = snapshot
                // A server would not read the whole collection.
                cluster.accessLog = nil
                let all = Matcher(root: .always, constants: .comparing(by: constants.collation))
                let source = try cluster.source(of: Namespace(database, collection), for: all, request)
                var documents: [BSONDocument] = []
                let generated = try source.requireAffordable(FindQuery(.all), need: .all, budget)
                try budget.requireMemory(documents: generated.count, bytes: generated.bytes)
                try source.forEach(FindQuery(.all), budget) { (_, document, _) throws(CommandError) in
                    try budget.hold(document)
                    documents.append(document)
                    return true
                }
                return documents
            }, chance: generator.split())
        if accessLog != nil {
            environment.observeJoin = { collection, _ in snapshot.accessObserver(of: collection, request) ?? { _ in } }
        }
        return environment
    }
}

extension Pipeline {
    /// A leading sort with the limit that follows it.
    var leadingSort: (sort: SortPattern, limit: Int?)? {
        guard case .sort(let pattern)? = stages.first else { return nil }
        guard stages.count > 1, case .limit(let count) = stages[1] else { return (pattern, nil) }
        return (pattern, count)
    }
}
