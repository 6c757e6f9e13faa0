package import ShardCluster
import ShardStorage

/// The statistics of a shard that latencies, disk usage and metrics are computed from.
struct ShardReading {
    let id: ShardID
    let name: String
    /// Documents that the shard stores, including orphans.
    var documents: Int64 = 0
    var bytes: Int64 = 0
    /// Ranges that the shard owns, over all sharded collections.
    var chunks: Int64 = 0
    let collections: Int
    let migrating: Bool
    /// Whether it takes part in a resharding or builds an index.
    let hasMaintenance: Bool
    fileprivate let hasFullDiskFault: Bool
    /// The files of collections and indexes.
    private let fileBytes: Int64
    /// The primary's tier.
    let tier: Tier

    /// - Parameter member: Whose disk is read; by default the primary's.
    init(_ shard: ShardID, member: Int? = nil, in cluster: borrowing Cluster) {
        // Reads only stored properties: a computed one copies the whole shard.
        let stored = cluster.shards[shard.slot].history.collections
        id = shard
        name = cluster.shards[shard.slot].name
        collections = stored.count
        tier = Tier.named(cluster.shards[shard.slot].replicaSet.servingTier) ?? .standard
        migrating = cluster.migrations.involving(shard) != nil
        (documents, bytes) = stored.totals
        let copied = cluster.reshardingBytes(on: shard)
        let isBuildingIndex = cluster.isBuildingIndex(on: shard)
        hasMaintenance = copied != nil || isBuildingIndex
        let acting = cluster.shards[shard.slot].acting
        hasFullDiskFault = cluster.network.hasFullDisk(.member(.shard(shard), member ?? acting))
        let overhead = (copied ?? 0) + stored.overheadBytes(on: member ?? acting)
        fileBytes = bytes + (cluster.topology.keepsFileSizes ? overhead : documents * Self.legacyIndexBytes)
        chunks = Int64(cluster.catalog.collections.chunkCount(on: shard))
    }

    /// Data, indexes and the server's own files, in GB.
    var diskUsedGB: Double { Self.baseGB + Double(fileBytes) / Volume.bytesPerGB }

    /// The index entries of one document, in a legacy edition.
    private static let legacyIndexBytes: Int64 = 36
    /// The journal, initial oplog and diagnostic data of an empty member.
    private static let baseGB = 0.35
}

extension Platform {
    /// The disk usage that statistics and metrics show.
    func usedGB(_ reading: ShardReading) -> Double {
        reading.hasFullDiskFault ? Double(hardware[reading.name].diskGB) : reading.diskUsedGB
    }

    /// Expands the disks that are nearly full, and records their peak usage.
    package mutating func observeDisks(_ cluster: Cluster) {
        for reading in cluster.shardReadings { hardware.observe(reading, model: rules.tierModel) }
    }

    package func peakDiskBytes(of shard: ShardID, in cluster: Cluster) -> Int64 {
        let reading = ShardReading(shard, in: cluster)
        return Int64(max(reading.diskUsedGB, hardware.peakUsedGB[reading.name] ?? 0) * Volume.bytesPerGB)
    }

    func abortReshardingWithoutSpace(_ cluster: inout Cluster) {
        guard cluster.resharding != nil else { return }
        for reading in cluster.shardReadings where hardware[reading.name].isFull(used: usedGB(reading)) {
            cluster.abortResharding(forFullDiskOf: reading.id)
        }
    }

    func describeDisks(to cluster: inout Cluster) {
        for shard in cluster.shards {
            let total = Double(hardware[shard.name].diskGB) * Volume.bytesPerGB
            for member in shard.replicaSet.members.indices {
                let used = usedGB(ShardReading(shard.id, member: member, in: cluster)) * Volume.bytesPerGB
                cluster.diskReadings[.member(shard.id, member)] = (Int64(used), Int64(total))
            }
        }
    }
}

extension Cluster {
    /// The cluster's shards, in the order of joining.
    var presentShards: [Shard] { shards.filter(\.isPresent) }

    /// Readings of the cluster's shards, in the order of joining.
    var shardReadings: [ShardReading] {
        var readings: [ShardReading] = []
        readings.reserveCapacity(shards.count)
        for slot in shards.indices where shards[slot].state.isPresent {
            readings.append(ShardReading(ShardID(slot), in: self))
        }
        return readings
    }
}
