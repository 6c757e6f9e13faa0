package import BSON
import ShardStorage
import SimKernel

/// Chunks in key order, in blocks of bounded size: copies of the list share blocks, and a change copies one block.
///
/// Access by index or key is O(log n), iteration O(1) per chunk, a change O(blocks + one block's chunks).
package struct ChunkList: Sendable {
    package private(set) var blocks: [ChunkBlock] = []
    /// The index of each block's first chunk.
    private var starts: [Int] = []
    /// The lower bound of each block.
    private var lows: [IndexKey] = []
    package private(set) var count = 0

    /// - Parameter chunks: in key order.
    package init(_ chunks: [Chunk]) { rebuild(Self.blocks(of: chunks), from: 0) }

    /// The chunk that owns this key.
    package func index(containing key: KeyString) -> Int {
        let key = IndexKey(key)
        let block = Self.last(of: lows, upTo: key)
        return starts[block] + Self.last(of: blocks[block].lows, upTo: key)
    }

    /// The index of the last lower bound up to a key, or 0 if all are above it.
    private static func last(of lows: [IndexKey], upTo key: IndexKey) -> Int {
        lows.withUnsafeBufferPointer { lows in
            Swift.max(0, lows.indices.partitioningIndex { IndexKey.precedes(key, lows[$0]) } - 1)
        }
    }

    /// The first chunk of a shard that passes a test; skips blocks without chunks of the shard.
    package func first(on shard: ShardID, where passes: (Chunk) -> Bool = { _ in true }) -> Int? {
        for (place, block) in blocks.enumerated() where block.holds(shard) {
            if let found = block.chunks.firstIndex(where: { $0.shard == shard && passes($0) }) {
                return starts[place] + found
            }
            // The balancer scans past all jumbo chunks in every round, and a load can create any number of them.
            WorkMeter.spend(block.chunks.count / 64)
        }
        return nil
    }

    /// The block that contains a chunk, and the chunk's offset in it.
    func place(of index: Int) -> (block: Int, offset: Int) {
        let block = Swift.max(0, starts.indices.partitioningIndex { starts[$0] > index } - 1)
        return (block, index - starts[block])
    }

    mutating func replaceSubrange(_ range: Range<Int>, with new: [Chunk]) {
        guard let lower = range.first, let upper = range.last else { return }
        let first = place(of: lower)
        let last = place(of: upper)
        var chunks = Array(blocks[first.block].chunks[..<first.offset])
        chunks += new
        chunks += blocks[last.block].chunks[(last.offset + 1)...]
        var from = first.block
        var to = last.block
        if chunks.count < ChunkBlock.few, to + 1 < blocks.count {
            to += 1
            chunks += blocks[to].chunks
        } else if chunks.count < ChunkBlock.few, from > 0 {
            from -= 1
            chunks = blocks[from].chunks + chunks
        }
        blocks.replaceSubrange(from...to, with: Self.blocks(of: chunks))
        rebuild(blocks, from: from)
    }

    /// Divides chunks into half-full blocks.
    private static func blocks(of chunks: [Chunk]) -> [ChunkBlock] {
        guard chunks.count > ChunkBlock.limit else { return chunks.isEmpty ? [] : [ChunkBlock(chunks)] }
        let number = (chunks.count * 2 + ChunkBlock.limit - 1) / ChunkBlock.limit
        return (0..<number).map { part in
            ChunkBlock(Array(chunks[chunks.count * part / number..<chunks.count * (part + 1) / number]))
        }
    }

    private mutating func rebuild(_ new: [ChunkBlock], from place: Int) {
        blocks = new
        starts = Array(starts.prefix(place))
        lows = Array(lows.prefix(place))
        for index in place..<blocks.count {
            starts.append(index == 0 ? 0 : starts[index - 1] + blocks[index - 1].chunks.count)
            lows.append(blocks[index].lows[0])
        }
        count = (starts.last ?? 0) + (blocks.last?.chunks.count ?? 0)
    }
}

extension ChunkList: RandomAccessCollection {
    package var startIndex: Int { 0 }
    package var endIndex: Int { count }

    package subscript(index: Int) -> Chunk {
        let place = place(of: index)
        return blocks[place.block].chunks[place.offset]
    }

    package struct Iterator: IteratorProtocol {
        private let blocks: [ChunkBlock]
        private var block = 0
        private var offset = 0

        fileprivate init(_ blocks: [ChunkBlock]) { self.blocks = blocks }

        package mutating func next() -> Chunk? {
            guard block < blocks.count else { return nil }
            let chunks = blocks[block].chunks
            defer {
                offset += 1
                if offset == chunks.count { (block, offset) = (block + 1, 0) }
            }
            return chunks[offset]
        }
    }

    package func makeIterator() -> Iterator { Iterator(blocks) }
}

extension ChunkList: Equatable {
    /// Compares shared blocks by identity first.
    package static func == (left: Self, right: Self) -> Bool {
        if left.blocks.count == right.blocks.count, zip(left.blocks, right.blocks).allSatisfy({ $0 === $1 }) {
            return true
        }
        return left.count == right.count && left.elementsEqual(right)
    }
}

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

    /// - Parameter chunks: at least one, in key order.
    init(_ chunks: [Chunk]) {
        self.chunks = chunks
        lows = chunks.map { IndexKey($0.min.key) }
        var spans: [RoutingTable.Span] = []
        var counts: [Int32] = []
        for chunk in chunks {
            if let last = spans.last, last.shard == chunk.shard { spans.removeLast() }
            spans.append(RoutingTable.Span(upper: chunk.max.key, shard: chunk.shard))
            while counts.count <= chunk.shard.slot { counts.append(0) }
            counts[chunk.shard.slot] += 1
        }
        self.spans = spans
        self.counts = counts
    }

    func holds(_ shard: ShardID) -> Bool { shard.slot < counts.count && counts[shard.slot] > 0 }
}
