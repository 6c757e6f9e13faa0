import BSON
import ShardStorage

/// `defragmentationPhase` of config.collections and `currentPhase` of balancerCollectionStatus.
package enum Defragmentation: String, Sendable, Hashable {
    /// Adjacent chunks of one shard are merged.
    case mergeAndMeasureChunks
    /// Small chunks move to the shard of an adjacent chunk, to be merged with it.
    case moveAndMergeChunks
    /// Chunks that are adjacent now are merged.
    case mergeChunks
}

extension Cluster {
    /// Chunks below a quarter of the range size are moved to be merged.
    private static let smallChunkDivisor: Int64 = 4

    /// One balancer round of a collection that is being defragmented; returns the number of migrations started.
    mutating func defragment(_ name: Namespace, availableShards: inout [ShardID]) -> Int {
        guard let entry = catalog.collections[name], let phase = entry.defragmentation,
            !migrations.active.contains(where: { $0.namespace == name })
        else { return 0 }
        for run in mergeableRuns(of: entry, before: .max).reversed() { merge(run, of: name, what: "merge") }
        switch phase {
        case .mergeAndMeasureChunks: setDefragmentation(.moveAndMergeChunks, of: name)
        case .moveAndMergeChunks:
            let (started, left) = moveSmallChunks(of: name, &availableShards)
            if left == 0 { setDefragmentation(.mergeChunks, of: name) }
            return started
        case .mergeChunks: setDefragmentation(nil, of: name)
        }
        return 0
    }

    private mutating func setDefragmentation(_ phase: Defragmentation?, of name: Namespace) {
        _ = catalog.collections.update(name) { $0.defragmentation = phase }
    }

    /// Starts as many migrations as the available shards allow; `left` counts all small chunks that can be merged.
    private mutating func moveSmallChunks(
        of name: Namespace, _ availableShards: inout [ShardID]
    ) -> (started: Int, left: Int) {
        guard let entry = catalog.collections[name] else { return (0, 0) }
        var (started, left) = (0, 0)
        for (chunk, to) in smallChunks(of: entry) {
            left += 1
            guard availableShards.contains(chunk.shard), availableShards.contains(to) else { continue }
            let begun = try? startMigration(
                of: chunk.range, in: entry, from: chunk.shard, to: to, by: .balancer(.chunksImbalance),
                forceJumbo: false)
            guard begun != nil else { continue }
            started += 1
            availableShards.removeAll { $0 == chunk.shard || $0 == to }
        }
        return (started, left)
    }

    /// Small chunks, each with the shard of an adjacent chunk of the same zone that isn't draining.
    func smallChunks(of entry: CollectionEntry) -> [(chunk: Chunk, to: ShardID)] {
        let chunks = Array(entry.chunks.chunks)
        let zones = catalog.zones(of: entry.namespace)
        let weight = weight(of: entry.namespace)
        let small = rangeSizeBytes(of: entry) / Self.smallChunkDivisor
        var found: [(chunk: Chunk, to: ShardID)] = []
        for (index, chunk) in chunks.enumerated() where !chunk.jumbo {
            let zone = zones.zone(containing: chunk.range)
            let neighbours = [index - 1, index + 1].filter(chunks.indices.contains).map { chunks[$0] }
            let other = neighbours.first {
                $0.shard != chunk.shard && zones.zone(containing: $0.range) == zone && !self[$0.shard].isDraining
                    && !$0.jumbo
            }
            guard let other, weight.scaled(share(of: chunk.range, in: entry, on: chunk.shard).bytes) < small else {
                continue
            }
            found.append((chunk, other.shard))
        }
        return found
    }
}
