import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// Resolves a view to its underlying collection and the stages that produce its documents. A collection resolves to
    /// itself.
    func resolved(_ name: Namespace) -> (source: Namespace, stages: [BSONValue]) {
        var (source, stages) = (name, [BSONValue]())
        while !catalog.views.isEmpty, let view = catalog.views[source] {
            stages = view.pipeline + stages
            source = Namespace(name.database, view.viewOn)
        }
        return (source, stages)
    }

    /// A view's documents that match a filter. The underlying collection's indexes and shard key are used if the view's
    /// pipeline begins with filters.
    mutating func source(
        ofView name: Namespace, for matcher: Matcher, _ request: CommandRequest
    ) throws(CommandError) -> ReadSource {
        try requireCollation(matcher.collation, ofView: name)
        let (source, stages) = resolved(name)
        var constants = constants()
        constants.collation = matcher.collation
        constants.variables = matcher.constants.variables
        let filter: [BSONValue] = matcher.filter.isEmpty ? [] : [["$match": .document(matcher.filter)]]
        // The command may also read this view by a join.
        let paging = (try? request.namespace()) == name ? request.stagesOfSortAndLimit : []
        let pipeline = try self.pipeline(stages + filter + paging, constants)
        return ReadSource(documents: try results(of: pipeline, on: source, nil, constants, request).results)
    }

    /// A view's stages run under its own collation, so a command cannot name another one.
    ///
    /// - Throws: OptionNotSupportedOnView (167).
    func requireCollation(_ collation: Collation, ofView name: Namespace) throws(CommandError) {
        guard !catalog.views.isEmpty, let view = catalog.views[name], view.collation != collation else { return }
        throw CommandError(.optionNotSupportedOnView, "Cannot override a view's default collation")
    }

    /// Rewrites a read of a view as an aggregation on the underlying collection, for `explain`.
    func aggregation(behind request: CommandRequest) throws(CommandError) -> CommandRequest {
        guard !catalog.views.isEmpty, let name = try? request.namespace(), catalog.views.contains(name) else {
            return request
        }
        var (source, stages) = resolved(name)
        let document = request.document
        switch request.definition?.target {
        case .pipeline?: stages += document["pipeline"]?.array ?? []
        case .filter(let field)? where request.traits.contains(.readsDocuments):
            if let filter = document[field]?.document, !filter.isEmpty { stages.append(["$match": .document(filter)]) }
            stages += request.stagesOfSortAndLimit
        default: try requireNoView(name)
        }
        var command: BSONDocument = [
            "aggregate": .string(source.collection), "pipeline": .array(stages), "cursor": [:],
        ]
        if hasDefaultCollations {
            command.append("collation", .document(defaultCollation(of: name).option))
        }
        return CommandRequest(
            calledAs: "aggregate", document: command,
            database: request.database, node: request.node, client: request.client)
    }
}

extension CommandRequest {
    /// The stages that keep the documents of a find up to the last one that it returns.
    fileprivate var stagesOfSortAndLimit: [BSONValue] {
        guard name == "find", document["sort"]?.document?.firstKey != "$natural" else { return [] }
        var stages: [BSONValue] = []
        if let sort = document["sort"]?.document, !sort.isEmpty { stages.append(["$sort": .document(sort)]) }
        if let limit = document["limit"]?.int64, limit > 0 {
            let reach = limit.addingReportingOverflow(max(0, document["skip"]?.int64 ?? 0))
            if !reach.overflow { stages.append(["$limit": .int64(reach.partialValue)]) }
        }
        return stages
    }
}
