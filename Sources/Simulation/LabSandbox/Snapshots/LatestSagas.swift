import ShardCluster

extension Sandbox {
    /// The most recently started sagas, oldest first.
    package var latestSagas: [Saga] {
        cluster.latestDocuments(in: Namespace("saga", "log"), limit: 8).compactMap(Saga.init)
    }
}
