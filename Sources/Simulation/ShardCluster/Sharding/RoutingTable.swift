package import BSON
package import QueryLanguage

/// The chunks of a collection at some version, as routers cache them. Immutable, so that routers, snapshots and forks share
/// one.
package final class RoutingTable: Sendable {
    /// Adjacent chunks of one shard as one interval, which ends before `upper`.
    package struct Span: Sendable, Hashable {
        package let upper: KeyString
        package let shard: ShardID
    }

    package let namespace: Namespace
    package let pattern: ShardKeyPattern
    package let generation: CollectionGeneration
    package let chunks: ChunkMap

    package init(namespace: Namespace, pattern: ShardKeyPattern, generation: CollectionGeneration, chunks: ChunkMap) {
        self.namespace = namespace
        self.pattern = pattern
        self.generation = generation
        self.chunks = chunks
    }

    /// The key space as intervals of one shard each. At the border of two blocks, adjacent intervals may have the same shard.
    package var spans: some Sequence<Span> { chunks.chunks.blocks.lazy.flatMap(\.spans) }

    /// O(log n). MaxKey itself belongs to the last chunk.
    package func shard(owning key: KeyString) -> ShardID { chunks.chunks[chunks.index(containing: key)].shard }

    /// The shards that own a part of these half-open intervals, by slot.
    package func shards(owning intervals: [KeyRange]) -> [ShardID] {
        let all = chunks.shards
        var owners: [ShardID] = []
        for interval in intervals where owners.count < all.count { add(ownersIn: interval, to: &owners, of: all.count) }
        return owners.sorted()
    }

    /// Adds the owners of an interval, and stops early once all shards are found.
    private func add(ownersIn interval: KeyRange, to owners: inout [ShardID], of all: Int) {
        let index = chunks.index(containing: interval.low)
        let chunk = chunks.chunks[index]
        if !owners.contains(chunk.shard) { owners.append(chunk.shard) }
        if chunk.max.key >= interval.high { return }
        for block in chunks.chunks.blocks[chunks.chunks.place(of: index).block...] {
            for span in block.spans where chunk.max.key < span.upper {
                if !owners.contains(span.shard) { owners.append(span.shard) }
                if span.upper >= interval.high || owners.count == all { return }
            }
        }
    }
}
