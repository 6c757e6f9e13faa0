import Wording

/// A cluster on a live page: a row for each shard, with a block for each range.
///
/// Blocks keep their ids while their ranges move, so that a page can move them. The bars stretch with the page; all text is
/// HTML beside them.
package struct LiveCluster {
    private let picture: ClusterPicture
    /// The bytes that fill a whole row; equal in all pictures of a film.
    private let scale: Int64
    private let id: String

    /// Blocks in a row; beyond it, neighbours share one.
    private static let maxBlocks = 30
    private static let maxShards = 40
    private static let rowHeight = 44
    private static let colours = ["c-blue", "c-yellow", "c-green", "c-pink", "c-sky", "c-red"]

    /// - Parameter scale: the bytes that fill a row; the largest shard's without it.
    package init(_ picture: ClusterPicture, id: String, scale: Int64? = nil) {
        self.picture = picture
        self.scale = max(scale ?? picture.largestShardBytes, 1)
        self.id = id
    }

    /// The rows with their bars. `caption` says what the picture shows.
    package func markup(caption: String) -> Markup {
        let shards = picture.shards.prefix(Self.maxShards)
        let omitted = picture.shards.count - shards.count
        let rows: [Markup] = shards.map { "<li><b>\($0.name)</b> \(facts(of: $0))</li>" }
        return """
            <figure class="cluster" id="\(id)">
              <figcaption>\(caption)</figcaption>
              <div class="shards">
                <svg viewBox="0 0 1000 \(shards.count * Self.rowHeight)" preserveAspectRatio="none" aria-hidden="true">
                  \(shards.enumerated().map { bar(of: $1, row: $0) })
                </svg>
                <ol role="list">\(rows)</ol>
              </div>
              <p class="dim">\(ClusterText.heading(picture)). The \(ClusterText.balancer(picture)).</p>
              \(if: omitted > 0, "<p class=\"dim\">\(counted(omitted, "more shard")) not shown.</p>")
              \(if: picture.collections.count > 1, legend)
            </figure>
            """
    }

    private var legend: Markup {
        Legend.markup(
            picture.collections.prefix(Self.colours.count).enumerated().map { (Self.colour($0), $1.namespace) })
    }

    private func facts(of shard: ClusterPicture.Shard) -> String {
        var parts: [String] = []
        if picture.moves.contains(where: { $0.from == shard.name }) { parts.append("sending a range") }
        if picture.moves.contains(where: { $0.to == shard.name }) { parts.append("receiving a range") }
        parts += [
            Figure.bytes(shard.bytes), "\(Figure.count(shard.documents)) \(inflected("doc", for: shard.documents))",
        ]
        if shard.chunks > 0 { parts.append(counted(shard.chunks, "range")) }
        if !shard.zones.isEmpty { parts.append(ClusterText.zones(of: shard)) }
        if shard.isDraining { parts.append("draining") }
        return parts.joined(separator: ", ")
    }

    private struct Block {
        let id: String
        let colour: String
        let documents: Int
        let title: String
    }

    /// The shard's data as one bar, in which each block is as wide as its share of the documents.
    private func bar(of shard: ClusterPicture.Shard, row: Int) -> Markup {
        let y = row * Self.rowHeight + 25
        let fullWidth = min(Double(shard.bytes) / Double(scale), 1) * 1_000
        let blocks = blocks(on: shard)
        let total = Double(max(shard.documents, 1))
        // An empty range is a narrow block, so that its owner is visible.
        let minWidth = min(4, 400 / Double(max(blocks.count, 1)))
        let freeWidth = max(fullWidth - minWidth * Double(blocks.count), 0)
        var x = 0.0
        var bar: Markup = #"<rect class="track" x="0" y="\#(y)" width="1000" height="13"></rect>"#
        for block in blocks {
            let width = minWidth + freeWidth * Double(block.documents) / total
            bar += rectangle(block, x: x, y: y, width: width - 1)
            x += width
        }
        let unsharded = shard.documents - blocks.reduce(0) { $0 + $1.documents }
        if unsharded > 0 {
            let title = "\(ClusterText.documents(unsharded)) in unsharded collections"
            let block = Block(id: "rest-\(row)", colour: "c-grey", documents: unsharded, title: title)
            bar += rectangle(block, x: x, y: y, width: freeWidth * Double(unsharded) / total)
        }
        return bar
    }

    private func rectangle(_ block: Block, x: Double, y: Int, width: Double) -> Markup {
        """
        <rect id="\(id)-\(block.id)" class="block \(block.colour)" x="\(px: x)" y="\(y)" width="\(px: max(width, 1))"
          height="13"><title>\(block.title)</title></rect>
        """
    }

    private func blocks(on shard: ClusterPicture.Shard) -> [Block] {
        var found: [(collection: Int, chunk: ClusterPicture.Chunk)] = []
        for (index, collection) in picture.collections.enumerated() {
            found += collection.chunks.lazy.filter { $0.shard == shard.name }.map { (index, $0) }
        }
        let size = max((found.count + Self.maxBlocks - 1) / Self.maxBlocks, 1)
        return stride(from: 0, to: found.count, by: size).map { start in
            let part = found[start..<min(start + size, found.count)]
            let first = found[start]
            let documents = part.reduce(0) { $0 + $1.chunk.documents }
            let name = picture.collections[first.collection].namespace
            let range =
                part.count == 1
                ? "[\(first.chunk.low), \(first.chunk.high))" : "\(part.count) ranges from \(first.chunk.low)"
            return Block(
                id: "\(first.collection)-\(Self.mark(of: first.chunk.low))", colour: Self.colour(first.collection),
                documents: documents, title: "\(range) of \(name): \(ClusterText.documents(documents))")
        }
    }

    private static func colour(_ index: Int) -> String { colours[index % colours.count] }

    /// Short, and the same for the same key in every picture.
    private static func mark(of key: String) -> String {
        let hash = key.utf8.reduce(UInt32(2_166_136_261)) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return String(hash, radix: 36)
    }
}

extension ClusterPicture {
    package var largestShardBytes: Int64 { shards.map(\.bytes).max() ?? 0 }

    /// The owners of all ranges as a table, for readers who do not see the picture.
    package var ranges: TextTable {
        var table = TextTable([
            .init("collection"), .init("from"), .init("to"), .init("shard"), .init("documents", isNumeric: true),
        ])
        for collection in collections {
            for chunk in collection.chunks.prefix(Self.maxRows) {
                table.append([
                    collection.namespace, chunk.low, chunk.high, chunk.shard, Figure.count(chunk.documents),
                ])
            }
        }
        return table
    }

    private static let maxRows = 40
}
