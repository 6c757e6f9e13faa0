import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// explain: the plan and the execution statistics of a command that reads, updates or deletes documents.
    mutating func explain(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: ["verbosity"])
        guard let command = request.target.document, let name = command.first?.key else {
            throw .typeMismatch(
                "BSON field 'explain.explain' is the wrong type '\(request.target.typeName)', expected type 'object'")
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
        let query = try explainedQuery(request)
        let name = try request.namespace()
        let source = try source(of: name, for: query.matcher, request)
        let isWrite = request.traits.contains(.changesDocuments)
        let isRouted = if case .router = request.node { topology.sharded } else { false }
        var report = ExplainReport(
            cluster: self, namespace: name, query: query, source: source, isWrite: isWrite, isRouted: isRouted,
            command: request.document)
        if executes { report.execution = try report.run() }
        let latency = DocumentCosts.read(report.execution?.statistics ?? [])
        return .reply(success(try report.document(latency: latency)), latency: latency)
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
                sort: document["sort"]?.document, hint: document["hint"])
            if request.name == "distinct" {
                query.answer = .distinct(FieldPath(document["key"]?.string ?? ""))
            } else if request.name == "count" {
                let limit = Int(clamping: document["limit"]?.int64?.magnitude ?? 0)
                query.answer = .count(
                    skip: Int(clamping: max(0, document["skip"]?.int64 ?? 0)), limit: limit == 0 ? .max : limit)
            }
            return query
        case .pipeline:
            let pipeline = try Pipeline(
                document["pipeline"]?.array ?? [], variables: constants.variables.keys, constants: constants)
            return pipeline.query(try Matcher(pipeline.leadingFilter, constants: constants), hint: document["hint"])
        case .statements:
            var query = try FindQuery(
                firstOf: try Matcher(statement?["q"]?.document ?? [:], constants: constants),
                sort: statement?["sort"]?.document, hint: statement?["hint"])
            if statement?["limit"]?.int64 == 1 || statement?["multi"]?.truthy == false { query.limit = 1 }
            return query
        case .newDocuments, .operations, nil:
            throw .illegalOperation("Cannot explain cmd: \(request.calledAs)")
        }
    }
}
