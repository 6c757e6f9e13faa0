import BSON
import QueryLanguage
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
            let results = try pipeline.results(of: [], environment(constants, request))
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
        let outcome = try results(
            of: pipeline, on: view.source, effectiveHint(arguments["hint"]), constants, request)
        return try deliver(
            outcome.results, after: outcome.latency, to: pipeline.output, namespace: name.text, constants,
            batchSize: size, request)
    }

    /// Parses and optimises the pipeline of a command on a collection.
    func pipeline(_ stages: [BSONValue], _ constants: ExpressionConstants, hasCollection: Bool = true)
        throws(CommandError) -> Pipeline
    {
        let parsed = try Pipeline(
            stages, variables: constants.variables.keys, constants: constants, hasCollection: hasCollection)
        return try parsed.optimised()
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
    ) throws(CommandError) -> PipelineQuery.Outcome {
        let split = try PipelineQuery(pipeline, hint: hint, constants)
        let query = split.query
        var source = try source(of: name, for: query.matcher, request)
        let chance = generator.split()
        source = try planned(source, of: name, for: query, read: request, .aggregate)
        recordIndexUse(of: name, source, query)
        let joins = JoinWork(in: self, request)
        let environment = PipelineEnvironment(
            constants: constants, budget: StepBudget(), chance: chance, join: joins.open)
        var outcome = try source.running(query, .aggregate) { () throws(CommandError) in
            try split.run(on: source, environment, maxBytes: CrudLimits.cursorBytes)
        }
        outcome.latency += joins.cost
        outcome.joined = joins.total
        noteSearch(
            query, of: name, in: source, request, cost: outcome.latency, statistics: outcome.statistics,
            stopsEarly: split.stopsEarly)
        guard joins.hasRun else { return outcome }
        indexUses = joins.cluster.indexUses
        querySamplers = joins.cluster.querySamplers
        if case .noMember(let shard, let preference)? = joins.cluster.running.context.obstacle {
            running.context.block(on: .noMember(shard, preference))
        }
        if let first = source.parts.first { running.work.update(first.shard) { $0.examined.add(joins.total) } }
        return outcome
    }

    /// For a pipeline that does not start from a collection.
    mutating func environment(_ constants: ExpressionConstants, _ request: CommandRequest) -> PipelineEnvironment {
        PipelineEnvironment(
            constants: constants, budget: StepBudget(), chance: generator.split(),
            join: JoinWork(in: self, request).open)
    }
}
