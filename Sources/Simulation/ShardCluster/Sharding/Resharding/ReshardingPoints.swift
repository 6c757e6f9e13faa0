import BSON
import QueryLanguage

extension Cluster {
    /// The default of `numInitialChunks`.
    private static let defaultChunks: Int64 = 90

    /// The bounds of the new chunks: those of the shard distribution, or the zone bounds plus sampled keys.
    ///
    /// - Throws: Location4952606 if the samples have too few distinct keys.
    func reshardingPoints(
        _ data: ReshardedData, _ arguments: CommandArguments, zones: [ZoneRange], _ distribution: ShardDistribution
    ) throws(CommandError) -> [KeyBound] {
        let wanted = Int(clamping: try arguments.integer("numInitialChunks") ?? Self.defaultChunks)
        if !distribution.ranges.isEmpty { return distribution.bounds }
        try requireChunkCount(wanted, data)
        var given = zones.flatMap { [$0.range.min, $0.range.max] } + distribution.bounds
        given.removeAll { $0 == data.pattern.globalMin || $0 == data.pattern.globalMax }
        var points = Set(given)
        data.fill(&points, chunks: wanted)
        guard points.count >= wanted - 1 else {
            throw .location(
                4_952_606,
                "The shard key provided does not have enough cardinality to make the required number of chunks "
                    + "of \(wanted), it can only make \(points.count + 1) chunks")
        }
        return points.sorted()
    }

    private func requireChunkCount(_ wanted: Int, _ data: ReshardedData) throws(CommandError) {
        guard wanted >= 0 else { throw .location(28747, "size argument to $sample must not be negative") }
        guard wanted > 0 else { throw .location(4_952_602, "numInitialChunks should be > 0") }
        let possible = min(wanted, data.maxSplitPoints + 1)
        guard possible <= InitialChunks.maxPerShard * activeShards.count else {
            throw .badValue("numInitialChunks must be at most \(InitialChunks.maxPerShard) for each shard")
        }
    }

    /// - Throws: ShardKeyNotFound (61), which on a server the first recipient reports while cloning.
    func requireNoArrays(in data: ReshardedData, for chunks: ChunkMap) throws(CommandError) {
        guard try data.hasArrayInKey else { return }
        throw ShardKeyPattern.arrayInKey.inside("Executor error during getMore")
            .inside("Recipient shard \(self[chunks.chunks[0].shard].name) reached an unrecoverable error")
    }
}
