/// Adjacent chunks with an index for routing and balancing. Immutable, so that routing tables, snapshots and forks share all
/// blocks that did not change.
package final class ChunkBlock: Sendable {
    /// The maximum number of chunks in a block. A change copies a whole block.
    static let limit = 256
    /// A block with fewer chunks is merged with an adjacent one.
    static let few = 64

    package let chunks: [Chunk]
    /// The lower bounds of all chunks, contiguous so that a search touches few cache lines.
    let lows: [IndexKey]
    /// Adjacent chunks of one shard as one interval.
    package let spans: [RoutingTable.Span]
    /// The number of chunks by shard slot; 0 for slots after the last.
    let counts: [Int32]
    let jumboCount: Int

    /// - Parameter chunks: at least one, in key order.
    init(_ chunks: [Chunk]) {
        self.chunks = chunks
        lows = chunks.map { IndexKey($0.min.key) }
        var spans: [RoutingTable.Span] = []
        var counts: [Int32] = []
        var jumbo = 0
        for chunk in chunks {
            if let last = spans.last, last.shard == chunk.shard { spans.removeLast() }
            spans.append(RoutingTable.Span(upper: chunk.max.key, shard: chunk.shard))
            while counts.count <= chunk.shard.slot { counts.append(0) }
            counts[chunk.shard.slot] += 1
            if chunk.jumbo { jumbo += 1 }
        }
        self.spans = spans
        self.counts = counts
        jumboCount = jumbo
    }

    func holds(_ shard: ShardID) -> Bool { shard.slot < counts.count && counts[shard.slot] > 0 }
}
