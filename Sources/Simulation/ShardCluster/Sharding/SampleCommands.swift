import BSON
import QueryLanguage

/// Offers queries to the sampler of their collection. O(1) while nothing is sampled.
extension Cluster {
    mutating func sample(read request: CommandRequest) {
        guard !querySamplers.isEmpty, CommandTable.sampledCommands.reads.contains(request.name),
            request.document["explain"]?.bool != true, let name = try? request.namespace(),
            admitSample(of: name, request)
        else { return }
        let document = request.document
        var query: BSONDocument = [
            "filter": document["filter"] ?? document["query"] ?? [:], "collation": document["collation"] ?? [:],
        ]
        query["let"] = document["let"]
        addRead(request.name, query, stages: document["pipeline"]?.array, on: name)
    }

    mutating func sample(join: () throws(CommandError) -> JoinQuery, on name: Namespace, _ request: CommandRequest) {
        guard admitSample(of: name, request), let join = try? join() else { return }
        let constants = join.environment.constants
        let query: BSONDocument = [
            "filter": .document(join.pipeline.leadingFilter), "collation": .document(constants.collation.option),
            "let": .document(BSONDocument(constants.variables.map { ($0.key, ["$literal": $0.value]) })),
        ]
        addRead("aggregate", query, stages: nil, on: name)
    }

    /// Returns whether the write is sampled.
    ///
    /// - Parameter statement: Nil for findAndModify.
    @discardableResult
    mutating func sample(write statement: BSONDocument?, on name: Namespace, _ request: CommandRequest) -> Bool {
        guard querySamplers.contains(name), admitSample(of: name, request) else { return false }
        var command: BSONDocument = [request.name: request.target]
        if let statement, case .statements(let field)? = request.definition?.target {
            command.append(field, [.document(statement)])
            command["let"] = request.document["let"]
        } else {
            command = BSONDocument(request.document.filter { !CommandArguments.isGeneric($0.key) })
        }
        command["$db"] = .string(name.database)
        _ = querySamplers.update(name) { $0.add(request.name, command) }
        return true
    }

    /// A shard does not sample its direct clients.
    private mutating func admitSample(of name: Namespace, _ request: CommandRequest) -> Bool {
        guard !querySamplers.isEmpty, request.isOnRouter || !topology.sharded || independentSet(at: request.node) != nil
        else { return false }
        return querySamplers.update(resolved(name).source) { [now] in $0.admit(at: now) } ?? false
    }

    /// A pipeline, or a read of a view, is sampled with the filter that it begins with once it is optimised.
    private mutating func addRead(_ command: String, _ query: BSONDocument, stages: [BSONValue]?, on name: Namespace) {
        let view = resolved(name)
        let isPipeline = stages != nil || view.source != name
        var query = query
        if isPipeline {
            let own: [BSONValue] = stages ?? [["$match": query["filter"] ?? [:]]]
            let parsed = try? pipeline(view.stages + own, constants().evaluating(query["let"]?.document ?? [:]))
            query["filter"] = .document(parsed?.leadingFilter ?? [:])
        }
        _ = querySamplers.update(view.source) { $0.add(isPipeline ? "aggregate" : command, query) }
    }
}
