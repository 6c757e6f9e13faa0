/// A shard's index in `Cluster.shards`, which keeps removed shards. Its name is `Shard.name`.
package struct ShardID: Sendable, Hashable, Comparable {
    package let slot: Int

    package init(_ slot: Int) { self.slot = slot }

    package static func < (left: Self, right: Self) -> Bool { left.slot < right.slot }
}

/// A process that sends and receives messages.
package enum NodeID: Sendable, Hashable {
    /// A replica set member, by its index in `ReplicaSet.members`.
    case member(SetRef, Int)
    case router(Int)
    /// The learner's shell and the drivers, which run in the first router's region.
    case client
}
