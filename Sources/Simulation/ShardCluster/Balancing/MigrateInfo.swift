/// What the balancer has decided to migrate: a chunk, or its first part if the chunk is larger than one range size.
package struct MigrateInfo: Sendable, Hashable {
    package let from: ShardID
    package let to: ShardID
    package let chunk: Chunk
    package let reason: Migration.Reason
}

/// A shard as the balancer sees it, with its part of one collection in bytes.
package struct ShardStatistics: Sendable, Hashable {
    package let shard: ShardID
    package let isDraining: Bool
    package let zones: [String]
    package let bytes: Int64
}

/// The shards that are not in a migration yet; a round gives each shard at most one.
///
/// Stored as flags by slot, because the policy calls `contains` for every chunk that it visits.
struct AvailableShards {
    private var flags: [Bool] = []
    private var count = 0

    init(_ shards: [ShardID]) { for shard in shards { insert(shard) } }

    var isEmpty: Bool { count == 0 }

    func contains(_ shard: ShardID) -> Bool { shard.slot < flags.count && flags[shard.slot] }

    func without(_ shard: ShardID) -> AvailableShards {
        var others = self
        others.remove(shard)
        return others
    }

    mutating func insert(_ shard: ShardID) {
        while flags.count <= shard.slot { flags.append(false) }
        if !flags[shard.slot] { count += 1 }
        flags[shard.slot] = true
    }

    mutating func remove(_ shard: ShardID) {
        guard contains(shard) else { return }
        flags[shard.slot] = false
        count -= 1
    }

    /// Reserves donor and recipient.
    mutating func remove(_ migration: MigrateInfo) {
        remove(migration.from)
        remove(migration.to)
    }
}
