package import BSON

/// The collection that one `$lookup`, `$graphLookup` or `$unionWith` stage reads.
package protocol JoinedCollection: AnyObject {
    func results(of query: JoinQuery) throws(CommandError) -> [BSONDocument]

    /// Whether the queries so far have cost more than reading all documents. To avoid quadratic time, a stage then looks
    /// up further matches in `allDocuments`, and reports each query that it saves.
    var isWorthReading: Bool { get }
    func allDocuments(_ budget: StepBudget) throws(CommandError) -> [BSONDocument]
    func countSaved(_ query: () throws(CommandError) -> JoinQuery)
}

/// A query on a joined collection.
package struct JoinQuery {
    package enum Kind {
        case ordinary
        /// A `$lookup` that the server makes part of the outer query's plan, unless the other collection is sharded.
        case pushedDown
        case graph
    }

    package let pipeline: Pipeline
    package let environment: PipelineEnvironment

    /// - Parameter filter: Applies before the pipeline.
    init(filter: BSONDocument? = nil, pipeline: Pipeline?, _ environment: PipelineEnvironment) throws(CommandError) {
        var whole = if let pipeline { pipeline } else { try Pipeline([]) }
        if let filter { whole.stages.insert(.match(try Matcher(filter, constants: environment.constants)), at: 0) }
        self.pipeline = whole
        self.environment = environment
    }
}

extension FieldPath {
    /// The filter for documents that have one of these values. A pattern counts as a value.
    func filter(equalToAnyOf given: [BSONValue]) -> BSONDocument {
        let values = given.map { $0 == .undefined ? .null : $0 }
        if values.count == 1 { return [text: ["$eq": values[0]]] }
        guard values.contains(where: { $0.type == .regex || $0.type == .document }) else {
            return [text: ["$in": .array(values)]]
        }
        return ["$or": .array(values.map { [text: ["$eq": $0]] })]
    }
}

extension Pipeline {
    /// Whether a stage reads another collection.
    package var hasJoin: Bool {
        stages.contains { stage in
            switch stage {
            case .lookup, .graphLookup, .unionWith: true
            case .facet(let facets): facets.contains(where: \.pipeline.hasJoin)
            default: false
            }
        }
    }

    /// Marks the plain `$lookup`s before the first stage that the server cannot make part of the query's plan.
    mutating func markPushedDownJoins() {
        for place in stages.indices {
            switch stages[place] {
            case .match, .sort, .limit, .skip, .group, .document(.project): continue
            case .lookup(var lookup) where lookup.pipeline == nil:
                if case .unwind(let next)? = stages.dropFirst(place + 1).first, next.path == lookup.name { return }
                lookup.kind = .pushedDown
                stages[place] = .lookup(lookup)
            default: return
            }
        }
    }
}
