import BSON
import QueryLanguage

/// A write that changes a shard key may have to run on two shards, for which the router needs a transaction number.
extension Cluster {
    /// - Throws: IllegalOperation (20).
    func requireTransactionNumber(toChangeKey request: CommandRequest) throws(CommandError) {
        guard lacksTransactionNumber(request) else { return }
        let error = CommandError.illegalOperation(
            "Must run update to shard key field in a multi-statement transaction or with retryWrites: true.")
        throw error.duringPlan(of: request)
    }

    /// Refuses an upsert whose document belongs on another shard than the one that its filter targets.
    ///
    /// - Throws: IllegalOperation (20).
    mutating func requireTransactionNumber(
        toUpsert document: BSONDocument, matching matcher: Matcher, into name: Namespace, _ route: WriteRoute,
        _ request: CommandRequest
    ) throws(CommandError) {
        guard lacksTransactionNumber(request), isSharded(name),
            let key = catalog.collections[name]?.pattern.key(fixedBy: matcher)
        else { return }
        guard try shardOwning(name, key: key, router: request.router) != route.shard(for: document) else { return }
        throw .illegalOperation(
            "The upsert document could not be inserted onto the shard targeted by the query, since its shard key "
                + "belongs on a different shard. Cross-shard upserts are only allowed when running in a transaction or "
                + "with retryWrites: true.")
    }

    private func lacksTransactionNumber(_ request: CommandRequest) -> Bool {
        request.session?.number == nil && request.isOnRouter && rules.changesKeysOnlyWithTransactionNumber
    }
}
