import ShardCluster

/// The statistics of a shard that latencies, disk usage and metrics are computed from.
struct ShardReading {
    let name: String
    /// Documents that the shard stores, including orphans.
    var documents: Int64 = 0
    var bytes: Int64 = 0
    /// Ranges that the shard owns, over all sharded collections.
    var chunks: Int64 = 0
    let collections: Int
    let migrating: Bool
    /// The primary's tier.
    let tier: Tier

    init(_ shard: borrowing Shard, in cluster: borrowing Cluster) {
        name = shard.name
        collections = shard.collections.count
        tier = Tier.named(shard.replicaSet.servingTier) ?? .standard
        migrating = cluster.migrations.involving(shard.id) != nil
        var documents: Int64 = 0
        var bytes: Int64 = 0
        shard.collections.forEachValue { collection in
            documents += Int64(collection.count)
            bytes += collection.dataBytes
        }
        self.documents = documents
        self.bytes = bytes
        var chunks: Int64 = 0
        let id = shard.id
        cluster.catalog.collections.forEachValue { chunks += Int64($0.chunks.count(on: id)) }
        self.chunks = chunks
    }

    /// Disk space for one document's index entries: `_id` and the shard key.
    private static let indexBytes: Int64 = 36

    /// Data, indexes and the server's own files, in GB.
    var diskUsedGB: Double {
        Self.baseGB + Double(bytes + documents * Self.indexBytes) / Volume.bytesPerGB
    }

    /// The journal, initial oplog and diagnostic data of an empty member.
    private static let baseGB = 0.35
}

extension Cluster {
    /// The cluster's shards, in the order of joining.
    var presentShards: [Shard] { shards.filter(\.isPresent) }

    /// Readings of the cluster's shards, in the order of joining.
    var shardReadings: [ShardReading] {
        var readings: [ShardReading] = []
        forEachPresentShard { readings.append(ShardReading($0, in: self)) }
        return readings
    }

    /// Reads the cluster's shards in place, in the order of joining: a copy of a shard retains some dozens of objects.
    func forEachPresentShard(_ body: (borrowing Shard) -> Void) {
        shards.withUnsafeBufferPointer { shards in
            guard let start = shards.baseAddress else { return }
            for place in shards.indices where (start + place).pointee.isPresent { body((start + place).pointee) }
        }
    }
}
