import BSON
import QueryLanguage

/// The first chunks of a newly sharded collection.
enum InitialChunks {
    /// The limit of `numInitialChunks` per shard.
    static let maxPerShard = 8192

    /// Ascending bounds that divide the 64-bit hashes into `count` intervals of equal width around 0.
    static func hashedSplitPoints(_ count: Int) -> [Int64] {
        guard count > 1 else { return [] }
        let width = Int64.max / Int64(count) * 2
        var points: [Int64] = []
        var current: Int64 = 0
        if count % 2 == 0 {
            points.append(0)
            current = width
        } else {
            current = width / 2
        }
        for _ in 0..<(count - 1) / 2 {
            points.append(current)
            points.append(-current)
            current &+= width
        }
        return points.sorted()
    }

    /// Bounds of a compound key: the hashed field at a point, all others at MinKey.
    static func bounds(_ points: [Int64], of pattern: ShardKeyPattern) -> [KeyBound] {
        points.map { point in
            KeyBound(BSONDocument(pattern.fields.map { ($0.name, $0.hashed ? .int64(point) : .minKey) }))
        }
    }
}

extension Cluster {
    /// One chunk on the primary shard, or for a hashed key an equal run of chunks on each shard.
    mutating func initialChunks(
        _ pattern: ShardKeyPattern, count: Int, primary: ShardID, since: BSONTimestamp
    ) -> [Chunk] {
        let inner = InitialChunks.bounds(InitialChunks.hashedSplitPoints(count), of: pattern)
        let bounds = [pattern.globalMin] + inner + [pattern.globalMax]
        let owners = count > 1 ? initialOwners : [primary]
        let perShard = requestedChunkCount == nil ? 1 : max(1, count / owners.count)
        var version = ChunkVersion(1, 0)
        return (0..<bounds.count - 1).map { index in
            defer { version = version.nextMinor }
            return Chunk(
                range: ShardKeyRange(min: bounds[index], max: bounds[index + 1]),
                shard: owners[(index / perShard) % owners.count], version: version, id: clock.objectID(at: now),
                onCurrentShardSince: since)
        }
    }

    /// An empty collection whose key begins with a hashed field gets as many chunks as there are shards. Draining shards
    /// count, although they get none.
    func initialChunkCount(_ pattern: ShardKeyPattern, empty: Bool) -> Int {
        requestedChunkCount ?? (pattern.hasHashedPrefix && empty ? max(1, activeShards.count) : 1)
    }

    /// Shards an empty collection by a hashed field into many chunks, for benchmarks and swarms. MongoDB 8.0 has no command
    /// for this.
    package mutating func shardCollection(_ name: Namespace, hashing field: String, chunks: Int) -> CommandOutcome {
        requestedChunkCount = chunks
        defer { requestedChunkCount = nil }
        let key = BSONDocument([(field, "hashed")])
        return begin(["shardCollection": .string(name.text), "key": .document(key)], database: "admin")
    }
}
