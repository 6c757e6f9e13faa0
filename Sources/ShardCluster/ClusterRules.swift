/// Rules that have changed between releases. Only a replay of older work turns one off.
package struct ClusterRules: Sendable, Hashable {
    /// Whether a router targets the shards that mongos does. Otherwise it uses the bounds of an index scan.
    package var targetsLikeMongos = true
    /// Whether `find` of `split` and `moveChunk` is read as a query. Otherwise it is read as a document.
    package var readsFindAsQuery = true

    package init() {}
}
