import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// explain: the plan and the execution statistics of a command that reads, updates or deletes documents.
    mutating func explain(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: ["verbosity"])
        guard let command = request.target.document, let name = command.first?.key else {
            throw .wrongType(request.target, at: "explain.explain", expected: "object")
        }
        let verbosity = request.document["verbosity"]?.string ?? "allPlansExecution"
        guard ["queryPlanner", "executionStats", "allPlansExecution"].contains(verbosity) else {
            throw .badValue("Enumeration value '\(verbosity)' for field 'explain.verbosity' is not a valid value.")
        }
        let inner = CommandRequest(calledAs: name, document: command, database: request.database, node: request.node)
        guard inner.definition != nil else { throw UnavailableCommands.errorOfExplain(for: inner) }
        return try explain(try aggregation(behind: inner), executes: verbosity != "queryPlanner")
    }

    mutating func explainAggregate(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try Self.aggregateArguments(request)
        return try explain(try aggregation(behind: request), executes: false)
    }

    private mutating func explain(_ request: CommandRequest, executes: Bool) throws(CommandError) -> CommandOutcome {
        if request.name == "aggregate", request.target.int64 == 1,
            let stages = request.document["pipeline"]?.array, Pipeline.startsWithDocuments(stages)
        {
            return try explainDocuments(stages, request, executes: executes)
        }
        var query = try explainedQuery(request)
        let name = try request.namespace()
        let source = try source(of: name, for: query.matcher, request)
        if request.name == "aggregate" { query = query.sent(to: source) }
        let outcome = executes ? try laterStagesRun(by: request, query.matcher.constants) : nil
        let write = ExplainedWrite(request)
        let isRouted = request.isOnRouter && topology.sharded
        let filteredKey = isRouted && write == nil ? filteredKey(of: name, for: query.matcher) : nil
        let budget = StepBudget()
        var shards = try source.parts.enumerated().map { (place, part) throws(CommandError) in
            let planner = TrialPlanner(
                query: query, write: write, command: request.document, part: part, source: source,
                filteredKey: filteredKey)
            let (winner, rejected) = try planner.plans()
            var figures = executes ? StageStatistics(winner) : nil
            if executes, case let taken = outcome?.maxResults(ofPart: place) ?? .max, taken > 0 {
                figures = try PlanRun(winner, on: part, of: source, budget, maxResults: taken).figures
            }
            return ShardExplanation(
                shard: part.shard, stored: part.stored, winner: winner, rejected: rejected, figures: figures)
        }
        if let outcome, !shards.isEmpty { shards[0].joined = outcome.joined }
        if shards.isEmpty, source.documents == nil, let shard = try targets(of: query.matcher, in: name, request).first
        {
            var plan = PlanStage.empty
            if query.isCount { plan.wrap("COUNT", .count(skip: 0, limit: .max)) }
            shards = [
                ShardExplanation(shard: shard, stored: nil, winner: plan, rejected: [], figures: StageStatistics(plan))
            ]
        }
        let latency = DocumentCosts.read(shards.map(\.statistics))
        let report = ExplainReport(
            cluster: self, namespace: name, query: query, shards: shards,
            routerStage: isRouted ? Self.routerStage(query, write, shardCount: shards.count) : nil)
        var reply: BSONDocument
        if isRouted, request.name == "aggregate", !shards.isEmpty {
            reply = try split(request, among: shards.map(\.shard), query.matcher.constants)
            reply.append("shards", .document(report.byShard(executes: executes, latency: latency)))
        } else {
            reply = report.document(executes: executes, latency: latency)
        }
        reply.append(fieldsOf: ExplainReport.footer(for: request.document))
        return .reply(success(reply), latency: latency)
    }

    /// How a router divides a pipeline. A single shard runs all of it, unless another shard has to merge.
    private func split(
        _ request: CommandRequest, among targets: [ShardID], _ constants: ExpressionConstants
    ) throws(CommandError) -> BSONDocument {
        let split = try PipelineSplit(request.document["pipeline"]?.array ?? [], constants) { database, collection in
            let name = Namespace(database ?? request.database, collection)
            if let entry = catalog.collections[name], !entry.unsplittable { return nil }
            return owners(of: name).first.map { self[$0].name }
        }
        let names = targets.map { self[$0].name }
        let mergesElsewhere = split.mergeShard.map { names != [$0] } ?? false
        guard names.count > 1 || mergesElsewhere else { return ["splitPipeline": .null] }
        return split.explanation(namespace: try request.namespace().text)
    }

    /// Runs a pipeline on a copy, if the stages after its query change what is examined.
    private func laterStagesRun(by request: CommandRequest, _ constants: ExpressionConstants) throws(CommandError)
        -> PipelineQuery.Outcome?
    {
        guard request.name == "aggregate" else { return nil }
        let pipeline = try self.pipeline(request.document["pipeline"]?.array ?? [], constants)
        let hint = effectiveHint(request.document["hint"])
        let stopsEarly = try PipelineQuery(pipeline, hint: hint, constants).stopsEarly
        guard pipeline.hasJoin || stopsEarly else { return nil }
        var copy = self
        return try copy.results(of: pipeline, on: request.namespace(), hint, constants, request)
    }

    /// The shard key by which a read filters out orphans; nil if the filter fixes the whole key, since it then reaches
    /// only the owning shard.
    func filteredKey(of name: Namespace, for matcher: Matcher) -> ShardKeyPattern? {
        guard let entry = catalog.collections[name], !entry.unsplittable else { return nil }
        return entry.pattern.key(fixedBy: matcher) == nil ? entry.pattern : nil
    }

    private static func routerStage(_ query: FindQuery, _ write: ExplainedWrite?, shardCount: Int) -> String {
        if let write, !write.returnsDocument || shardCount > 1 { return "SHARD_WRITE" }
        if shardCount <= 1 { return "SINGLE_SHARD" }
        return query.sort == nil ? "SHARD_MERGE" : "SHARD_MERGE_SORT"
    }

    /// The query by which a command finds its documents.
    private func explainedQuery(_ request: CommandRequest) throws(CommandError) -> FindQuery {
        let document = request.document
        let standard = (try? request.namespace()).map(defaultCollation) ?? .simple
        var constants = constants()
        let statement = (document["updates"] ?? document["deletes"])?.array?.first?.document
        let given = (statement ?? document)["collation"]?.document ?? [:]
        constants.collation = given.isEmpty ? standard : try Collation(given)
        constants = try constants.evaluating(document["let"]?.document ?? [:])
        switch request.definition?.target {
        case .filter where request.name == "find":
            return try findQuery(try Self.findArguments(request), on: try request.namespace())
        case .filter(let field):
            var query = try FindQuery(
                firstOf: try Matcher(document[field]?.document ?? [:], constants: constants),
                sort: document["sort"]?.document, hint: effectiveHint(document["hint"]))
            if request.name == "distinct" {
                query.answer = .distinct(FieldPath(document["key"]?.string ?? ""))
            } else if request.name == "count" {
                let limit = Int(clamping: document["limit"]?.int64?.magnitude ?? 0)
                query.answer = .count(
                    skip: Int(clamping: max(0, document["skip"]?.int64 ?? 0)), limit: limit == 0 ? .max : limit)
            }
            return query
        case .pipeline:
            let pipeline = try self.pipeline(document["pipeline"]?.array ?? [], constants)
            return try PipelineQuery(pipeline, hint: effectiveHint(document["hint"]), constants).query
        case .statements:
            return try FindQuery(
                firstOf: try Matcher(statement?["q"]?.document ?? [:], constants: constants),
                sort: statement?["sort"]?.document, hint: effectiveHint(statement?["hint"]))
        case .newDocuments, .operations, nil:
            throw .illegalOperation("Cannot explain cmd: \(request.calledAs)")
        }
    }

    /// Explains a pipeline that starts with `$documents`. It reads no collection, so it has stages but no query plan.
    mutating func explainDocuments(
        _ stages: [BSONValue], _ request: CommandRequest, executes: Bool
    ) throws(CommandError) -> CommandOutcome {
        let constants = try constants(try Self.aggregateArguments(request), on: nil)
        let pipeline = try self.pipeline(stages, constants, hasCollection: false)
        var shown = stages
        if executes, var last = shown.popLast()?.document {
            let results = try pipeline.results(of: [], environment(constants, request))
            last.append("nReturned", .int64(Int64(results.count)))
            shown.append(.document(last))
        }
        var reply: BSONDocument = ["explainVersion": "1", "stages": .array(shown)]
        if request.isOnRouter, topology.sharded,
            let shard = catalog.database(request.database)?.primary ?? activeShards.first
        {
            reply.append("host", .string(host(of: .primary(shard))))
            reply = ["splitPipeline": .null, "shards": .document([self[shard].name: .document(reply)])]
        }
        reply.append(fieldsOf: ExplainReport.footer(for: request.document))
        return .reply(success(reply), latency: CommandCosts.catalogRead)
    }
}
