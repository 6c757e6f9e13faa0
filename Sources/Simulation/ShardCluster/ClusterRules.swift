/// Rules that have changed between releases. Only a replay of older work turns one off.
package struct ClusterRules: Sendable, Hashable {
    /// The behaviour number under which the current input was recorded.
    package let behaviour: Int

    package init(behaviour: Int = .max) { self.behaviour = behaviour }

    /// Whether a router targets the shards that mongos does. Otherwise it uses the bounds of an index scan.
    var targetsLikeMongos: Bool { behaviour >= 10 }
    /// Whether `find` of `split` and `moveChunk` is read as a query. Otherwise it is read as a document.
    var readsFindAsQuery: Bool { behaviour >= 10 }
}
