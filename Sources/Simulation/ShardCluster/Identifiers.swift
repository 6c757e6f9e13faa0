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

/// Identifies a document within one collection on one shard. IDs ascend in insertion order and are never reused.
package struct RecordID: Comparable, Hashable, Sendable {
    package let raw: Int64

    @inlinable
    package init(raw: Int64) { self.raw = raw }

    @inlinable
    package static func < (a: RecordID, b: RecordID) -> Bool { a.raw < b.raw }
}
