package import BSON

/// A query that a server would run on another collection for `$lookup`, `$graphLookup` or `$unionWith`.
///
/// The stages themselves read that collection only once, and report these queries so that their work can be counted.
package struct JoinQuery {
    package enum Kind {
        case ordinary
        /// A `$lookup` that the server makes part of the outer query's plan, unless the other collection is sharded.
        case pushedDown
        case graph
    }

    /// Is called for each query of one stage, and builds only those that it needs.
    package typealias Observer = (() throws(CommandError) -> JoinQuery) -> Void

    package let filter: BSONDocument
    package let pipeline: Pipeline?
    package let constants: ExpressionConstants

    /// - Parameter conditions: Filters in addition to those that the pipeline begins with.
    init(_ conditions: [BSONValue], pipeline: Pipeline?, _ constants: ExpressionConstants) {
        filter = ["$and": .array(conditions + [.document(pipeline?.leadingFilter ?? [:])])]
        self.pipeline = pipeline
        self.constants = constants
    }

    /// Appends the sorts, skips and limits that follow the query's filter.
    package func limiting(_ search: Pipeline) -> Pipeline {
        var search = search
        for stage in pipeline?.afterLeadingFilter.stages ?? [] {
            switch stage {
            case .sort, .skip, .limit: search.stages.append(stage)
            default: return search
            }
        }
        return search
    }
}

extension Pipeline {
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
