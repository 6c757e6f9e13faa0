/// Which chunks of one collection to move next: first off draining shards, then out of wrong zones, then from the shard
/// with the most data to the one with the least.
package struct BalancerPolicy: Sendable {
    package let shards: [ShardStatistics]
    package let chunks: ChunkMap
    /// In the order of their ranges, which don't overlap.
    package let zones: [ZoneRange]
    package let rangeSizeBytes: Int64
    private let zoneNames: [String]

    /// A difference between two shards below this many range sizes counts as balanced.
    package static let imbalanceRanges: Int64 = 3

    package init(shards: [ShardStatistics], chunks: ChunkMap, zones: [ZoneRange], rangeSizeBytes: Int64) {
        self.shards = shards
        self.chunks = chunks
        self.zones = zones
        self.rangeSizeBytes = rangeSizeBytes
        var names: [String] = []
        for zone in zones where !names.contains(zone.zone) { names.append(zone.zone) }
        zoneNames = names.sorted()
    }

    /// The migrations of one round; their shards are removed from `availableShards`.
    package func selectChunksToMove(availableShards: inout [ShardID]) -> [MigrateInfo] {
        var available = AvailableShards(availableShards)
        var migrations = moveOffDrainingShards(&available)
        migrations += moveToCorrectZones(&available)
        for zone in zoneNames.map(Optional.some) + [Optional.none] {
            while let migration = nextMigration(inZone: zone, available) {
                available.remove(migration)
                migrations.append(migration)
            }
        }
        availableShards.removeAll { !available.contains($0) }
        return migrations
    }

    /// `firstComplianceViolation` of balancerCollectionStatus: the first of the three rules that the collection breaks,
    /// regardless of active migrations.
    package func firstComplianceViolation() -> Migration.Reason? {
        if shards.contains(where: { $0.isDraining && chunks.count(on: $0.shard) > 0 }) { return .draining }
        let all = AvailableShards(shards.map(\.shard))
        var available = all
        if !moveToCorrectZones(&available).isEmpty { return .zoneViolation }
        let zones = zoneNames.map(Optional.some) + [Optional.none]
        return zones.contains { nextMigration(inZone: $0, all) != nil } ? .chunksImbalance : nil
    }

    private func moveOffDrainingShards(_ available: inout AvailableShards) -> [MigrateInfo] {
        var migrations: [MigrateInfo] = []
        for donor in shards where donor.isDraining && available.contains(donor.shard) {
            let others = available.without(donor.shard)
            var to: ShardID?
            let index = chunks.chunks.first(on: donor.shard) { chunk in
                guard !chunk.jumbo else { return false }
                to = leastLoadedReceiver(inZone: zones.zone(containing: chunk.range), others)
                return to != nil
            }
            guard let index, let to else { continue }
            let migration = MigrateInfo(from: donor.shard, to: to, chunk: chunks.chunks[index], reason: .draining)
            available.remove(migration)
            migrations.append(migration)
        }
        return migrations
    }

    /// Moves chunks off shards that are not in the chunks' zone, one per shard.
    private func moveToCorrectZones(_ available: inout AvailableShards) -> [MigrateInfo] {
        guard !zones.isEmpty else { return [] }
        let misplaced = misplacedChunks(available)
        var migrations: [MigrateInfo] = []
        for donor in shards {
            for (zone, chunk) in misplaced where chunk.shard == donor.shard && available.contains(donor.shard) {
                guard let to = leastLoadedReceiver(inZone: zone, available.without(donor.shard)) else { continue }
                let migration = MigrateInfo(from: donor.shard, to: to, chunk: chunk, reason: .zoneViolation)
                available.remove(migration)
                migrations.append(migration)
            }
        }
        return migrations
    }

    /// For each available shard and each zone that it isn't in, its first chunk there; walks the zones' chunks once.
    private func misplacedChunks(_ available: AvailableShards) -> [(zone: String, chunk: Chunk)] {
        var found: [(zone: String, chunk: Chunk)] = []
        for range in zones {
            var donors = AvailableShards([])
            for shard in shards where available.contains(shard.shard) && !shard.zones.contains(range.zone) {
                let isFound = found.contains { $0.zone == range.zone && $0.chunk.shard == shard.shard }
                if !isFound { donors.insert(shard.shard) }
            }
            guard !donors.isEmpty else { continue }
            let first = chunks.chunks.place(of: chunks.index(containing: range.range.min.key)).block
            walk: for block in chunks.chunks.blocks[first...] {
                for chunk in block.chunks where donors.contains(chunk.shard) && !chunk.jumbo {
                    guard chunk.min < range.range.max else { break walk }
                    guard range.range.contains(chunk.range) else { continue }
                    found.append((range.zone, chunk))
                    donors.remove(chunk.shard)
                }
                if donors.isEmpty || block.chunks[0].min >= range.range.max { break }
            }
        }
        return found
    }

    /// From the shard with the most data to the one with the least, if one is above the average, the other below, and
    /// they differ by `imbalanceRanges`.
    private func nextMigration(inZone zone: String?, _ available: AvailableShards) -> MigrateInfo? {
        var total: Int64 = 0
        var count: Int64 = 0
        var from: ShardStatistics?
        var to: ShardStatistics?
        for shard in shards where isMember(shard, of: zone) {
            total &+= shard.bytes
            count += 1
            guard available.contains(shard.shard) else { continue }
            if shard.bytes > from?.bytes ?? -1 { from = shard }
            if !shard.isDraining, shard.bytes < to?.bytes ?? .max { to = shard }
        }
        guard count > 0, let from, let to, from.shard != to.shard, from.bytes > total / count, to.bytes < total / count,
            from.bytes - to.bytes >= Self.imbalanceRanges * rangeSizeBytes,
            let index = chunks.chunks.first(
                on: from.shard, where: { !$0.jumbo && zones.zone(containing: $0.range) == zone })
        else { return nil }
        return MigrateInfo(from: from.shard, to: to.shard, chunk: chunks.chunks[index], reason: .chunksImbalance)
    }

    /// The eligible shard with the least data. Ties go to the shard that was added first.
    private func leastLoadedReceiver(inZone zone: String?, _ available: AvailableShards) -> ShardID? {
        var best: ShardStatistics?
        for shard in shards where !shard.isDraining && available.contains(shard.shard) && isMember(shard, of: zone) {
            if shard.bytes < best?.bytes ?? .max { best = shard }
        }
        return best?.shard
    }

    private func isMember(_ shard: ShardStatistics, of zone: String?) -> Bool {
        zone.map(shard.zones.contains) ?? true
    }
}
