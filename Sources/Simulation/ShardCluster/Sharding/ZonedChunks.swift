import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// The first chunks of an empty collection with zones: one per zone range, and one per gap between them. They are assigned
    /// round-robin to the zone's shards, or to the `initialOwners` for gaps. With `presplit`, a zone range gets one chunk of
    /// hashes per shard of the zone.
    mutating func zonedChunks(
        _ pattern: ShardKeyPattern, zones: [ZoneRange], presplit: Bool, since: BSONTimestamp
    ) -> [Chunk] {
        let gapOwners = initialOwners
        var chunksPerZone: [String: Int] = [:]
        var chunks: [Chunk] = []
        var version = ChunkVersion(1, 0)
        var lower = pattern.globalMin
        func add(upTo upper: KeyBound, _ zone: String?) {
            // The server gives chunks to the draining shards of a zone too.
            let members = zone.map { zone in activeShards.filter { self[$0].zones.contains(zone) } } ?? []
            let owners = members.isEmpty ? gapOwners : members
            let turn = chunksPerZone[zone ?? "", default: 0]
            chunksPerZone[zone ?? "", default: 0] += 1
            chunks.append(
                Chunk(
                    range: ShardKeyRange(min: lower, max: upper), shard: owners[turn % owners.count], version: version,
                    id: clock.objectID(at: now), onCurrentShardSince: since))
            version = version.nextMinor
            lower = upper
        }
        for zone in zones {
            if lower < zone.range.min { add(upTo: zone.range.min, nil) }
            if presplit {
                let members = activeShards.filter { self[$0].zones.contains(zone.zone) }.count
                for point in Self.hashBounds(in: zone.range, of: pattern, count: members) {
                    add(upTo: point, zone.zone)
                }
            }
            add(upTo: zone.range.max, zone.zone)
        }
        if lower < pattern.globalMax { add(upTo: pattern.globalMax, nil) }
        return chunks
    }

    /// Bounds of equal intervals of hashes inside a range; fields before the hashed one are those of the range's minimum.
    private static func hashBounds(in range: ShardKeyRange, of pattern: ShardKeyPattern, count: Int) -> [KeyBound] {
        InitialChunks.hashedSplitPoints(count).compactMap { point in
            var hashed = false
            let bound = KeyBound(
                BSONDocument(
                    pattern.fields.map { field in
                        defer { hashed = hashed || field.hashed }
                        if field.hashed { return (field.name, .int64(point)) }
                        return (field.name, hashed ? .minKey : range.min.document[field.name] ?? .minKey)
                    }))
            return range.min < bound && bound < range.max ? bound : nil
        }
    }

    /// `presplitHashedZones` needs an empty collection, a hashed key, and zones that contain all hashes of a prefix.
    ///
    /// - Throws: Location31387 to Location31391, Location31412.
    func requirePresplittable(
        _ pattern: ShardKeyPattern, zones: [ZoneRange], empty: Bool
    ) throws(CommandError) {
        guard let hashed = pattern.fields.firstIndex(where: \.hashed), empty, !zones.isEmpty else {
            throw .location(
                31387,
                "'presplitHashedZones' is only supported when the collection is empty, zones are set up and shard key "
                    + "pattern has a hashed field")
        }
        if hashed > 0 {
            for zone in zones { try Self.requireAllHashes(in: zone, at: hashed) }
        } else if zones.map(\.range) != [pattern.keySpace] {
            throw .location(
                31412,
                "For hashed prefix shard keys, 'presplitHashedZones' is only supported when there is a single zone "
                    + "defined which covers entire shard key range")
        }
    }

    private static func requireAllHashes(in zone: ZoneRange, at hashed: Int) throws(CommandError) {
        func refusal(_ code: Int32, _ reason: String) -> CommandError {
            .location(
                code,
                "One or more zones are not defined in a manner that supports hashed pre-splitting. \(reason), for zone "
                    + zone.zone)
        }
        let (lower, upper) = (zone.range.min.document.map(\.value), zone.range.max.document.map(\.value))
        if lower.prefix(hashed).contains(where: { $0 == .minKey || $0 == .maxKey }) {
            throw refusal(
                31388,
                "Cannot have MinKey or MaxKey in the lower bound for fields preceding the hashed field but found one")
        }
        if zip(lower, upper).prefix(hashed).allSatisfy({ BSONValue.compare($0, $1) == 0 }) {
            throw refusal(
                31390, "The value preceding hashed field of the upper bound should be greater than that of lower bound")
        }
        if lower[hashed] != .minKey { throw refusal(31389, "The hashed field value for lower bound must be MinKey") }
        if lower.dropFirst(hashed).contains(where: { $0 != .minKey }) {
            throw refusal(31391, "The fields after the hashed field must have MinKey value")
        }
    }
}
