/// Index in `Cluster.shards`, which keeps removed shards; the name is `Shard.name`.
package struct ShardID: Sendable, Hashable, Comparable {
    package let slot: Int

    package init(_ slot: Int) { self.slot = slot }

    package static func < (left: Self, right: Self) -> Bool { left.slot < right.slot }
}

/// A process that sends and receives messages.
package enum NodeID: Sendable, Hashable {
    /// Index in `ReplicaSet.members`.
    case member(SetRef, Int)
    case router(Int)
    /// The learner's shell and the drivers, which run in the first router's region.
    case client
}

/// A stored document of one collection on one shard. Ascending in order of insertion, and never reused.
package struct RecordID: Comparable, Hashable, Sendable {
    package let raw: Int64

    @inlinable
    package init(raw: Int64) { self.raw = raw }

    @inlinable
    package static func < (a: RecordID, b: RecordID) -> Bool { a.raw < b.raw }
}
