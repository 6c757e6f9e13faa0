import BSON
import QueryLanguage

extension Cluster {
    /// Applies `notablescan`, which exempts queries without a filter and the server's own collections.
    ///
    /// - Throws: NoQueryExecutionPlans (291).
    func refuseTableScans(of name: Namespace, in source: ReadSource, for matcher: Matcher, _ request: CommandRequest)
        throws(CommandError)
    {
        guard !processes.isEmpty, !matcher.filter.isEmpty, name.database != "local", name.database != "admin",
            !name.collection.hasPrefix("system.")
        else { return }
        for part in source.parts where parameter(.notablescan, of: .shard(part.shard)).truthy {
            let query = try FindQuery(firstOf: matcher, sort: nil, hint: effectiveHint(request.document["hint"]))
            guard case .scan = try PlanEnumerator(part.stored, query).plans()[0].route else { continue }
            throw CommandError(
                .noQueryExecutionPlans,
                "error processing query: ns=\(name): planner returned error :: caused by :: "
                    + "No indexed plans available, and running with 'notablescan'")
        }
    }
}
