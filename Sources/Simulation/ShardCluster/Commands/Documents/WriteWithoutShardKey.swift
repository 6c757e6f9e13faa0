import BSON
import QueryLanguage

/// Writes of one document whose filter targets several shards. The router sends one with an `_id` to all of them. For any
/// other it first asks the shards for a match, and then writes that one in an internal transaction.
extension Cluster {
    /// The documents that an update or delete of one document changes. An `_id` is unique only within a shard, so there
    /// may be one on each.
    mutating func findForSingleWrite(
        _ name: Namespace, _ query: FindQuery, isUpsert: Bool, _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> [FoundDocument] {
        let source = try source(of: name, for: query.matcher, request)
        guard source.parts.count > 1, !isUpsert, query.sort == nil, query.matcher.fixesID
        else { return try findOne(name, query, in: source, request, &batch).map { [$0] } ?? [] }
        var found: [FoundDocument] = []
        for part in source.parts {
            let own = ReadSource(parts: [part], pattern: source.pattern)
            if let document = try findOne(name, query, in: own, request, &batch) { found.append(document) }
        }
        return found
    }

    /// The error of a write as the router reports it, which names the internal transaction if there was one.
    mutating func reported(
        _ error: CommandError, ofWriteTo name: Namespace, matching matcher: Matcher, _ request: CommandRequest
    ) -> CommandError {
        guard !error.isBlocked, request.session?.isTransaction != true,
            let shards = try? targets(of: matcher, in: name, request), shards.count > 1, let last = shards.last
        else { return error }
        let inner = error.inside("Command error committing internal transaction")
        guard request.name != "findAndModify" else { return inner }
        return inner.inside("Write results unavailable from failing to target a host in the shard \(self[last].name)")
    }
}

extension Matcher {
    var fixesID: Bool { equalities?["_id"] != nil || fixedPaths().contains { $0.path.text == "_id" } }
}
