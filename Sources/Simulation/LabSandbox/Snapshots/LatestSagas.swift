import ShardCluster

extension Sandbox {
    /// The sagas that were started last, the oldest first.
    package var latestSagas: [Saga] {
        cluster.latestDocuments(in: Namespace("saga", "log"), limit: 8).compactMap(Saga.init)
    }
}
