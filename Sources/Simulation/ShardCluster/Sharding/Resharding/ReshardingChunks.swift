import BSON
import QueryLanguage

extension Cluster {
    /// `zones` of the command, which is required if the collection has zones.
    func reshardingZones(
        _ arguments: CommandArguments, of name: Namespace, _ pattern: ShardKeyPattern
    ) throws(CommandError) -> [ZoneRange] {
        guard arguments["zones"] != nil else {
            guard !catalog.zones.contains(where: { $0.namespace == name }) else {
                throw .badValue("Must specify value for zones field")
            }
            return []
        }
        var zones: [ZoneRange] = []
        for document in try arguments.documents("zones") {
            guard let min = document["min"]?.document, let max = document["max"]?.document,
                let zone = document["zone"]?.string
            else { throw .badValue("Each of zones needs min, max and zone") }
            let range = ShardKeyRange(min: try pattern.bound(min), max: try pattern.bound(max))
            guard range.min < range.max else {
                throw .failedToParse("min: \(min.serverText) should be less than max: \(max.serverText)")
            }
            try requireHashes(range, of: pattern)
            try requireZoneBounds(range)
            guard activeShards.contains(where: { self[$0].zones.contains(zone) }) else {
                throw CommandError(.zoneNotFound, "zone \(zone) does not exist")
            }
            zones.append(ZoneRange(namespace: name, range: range, zone: zone))
        }
        zones.sort { $0.range.min < $1.range.min }
        for (left, right) in zip(zones, zones.dropFirst()) where left.range.overlaps(right.range) {
            throw .badValue("Two zones can not overlap")
        }
        return zones
    }

    /// Assigns each chunk between these points to the shard that the distribution names. Otherwise it goes to the shard
    /// with the fewest chunks so far, within the chunk's zone if it has one.
    mutating func chunks(
        at points: [KeyBound], of pattern: ShardKeyPattern, zones: [ZoneRange], _ distribution: ShardDistribution
    ) -> ChunkMap {
        let available = distribution.recipients ?? activeShards.filter { !self[$0].isDraining }
        let recipients = distribution.recipients ?? initialOwners
        let since = clock.tick(at: now)
        var chunksPerShard = [Int](repeating: 0, count: shards.count)
        var version = ChunkVersion(1, 0)
        var lower = pattern.globalMin
        var chunks: [Chunk] = []
        for upper in points + [pattern.globalMax] {
            let range = ShardKeyRange(min: lower, max: upper)
            let zone = zones.zone(containing: range)
            let members = zone.map { zone in available.filter { self[$0].zones.contains(zone) } } ?? []
            let owners = distribution.owner(of: range).map { [$0] } ?? (members.isEmpty ? recipients : members)
            let owner = owners.min { chunksPerShard[$0.slot] < chunksPerShard[$1.slot] } ?? owners[0]
            chunksPerShard[owner.slot] += 1
            chunks.append(
                Chunk(
                    range: range, shard: owner, version: version, id: clock.objectID(at: now),
                    onCurrentShardSince: since))
            version = version.nextMinor
            lower = upper
        }
        return ChunkMap(chunks)
    }

    /// The single chunk of an unsharded collection.
    mutating func oneChunk(on shard: ShardID) throws(CommandError) -> ChunkMap {
        let pattern = try ShardKeyPattern(["_id": 1])
        return ChunkMap([
            Chunk(
                range: pattern.keySpace, shard: shard, version: ChunkVersion(1, 0), id: clock.objectID(at: now),
                onCurrentShardSince: clock.tick(at: now))
        ])
    }
}
