/// A cluster on a page that follows it: a row for each shard, with a block for each range.
///
/// Blocks keep their ids while their ranges move, so that a page can move them. The bars stretch with the page; all text is
/// HTML beside them.
package struct LiveCluster {
    private let picture: ClusterPicture
    /// The bytes that fill a whole row; equal in all pictures of a film.
    private let scale: Int64
    private let id: String

    /// Blocks in a row; beyond it, neighbours share one.
    private static let mostBlocks = 30
    private static let mostShards = 40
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
        let shards = picture.shards.prefix(Self.mostShards)
        let further = picture.shards.count - shards.count
        let rows = shards.map { shard in
            Markup.element("li", [:], [.element("b", [:], shard.name), .text(" \(facts(of: shard))")])
        }
        let note = further > 0 ? [Markup.element("p", ["class": "dim"], "\(further) more shards are not drawn.")] : []
        let place = "0 0 1000 \(shards.count * Self.rowHeight)"
        return .element(
            "figure", ["class": "cluster", "id": id],
            [
                .element("figcaption", [:], caption),
                .element(
                    "div", ["class": "shards"],
                    [
                        .element(
                            "svg", ["viewBox": place, "preserveAspectRatio": "none", "aria-hidden": "true"],
                            shards.enumerated().flatMap { bars(of: $1, row: $0) }),
                        .element("ol", ["role": "list"], rows),
                    ]),
                .element(
                    "p", ["class": "dim"], "\(ClusterText.heading(picture)). The \(ClusterText.balancer(picture))."),
            ] + note + legend)
    }

    /// Which colour is which collection, where there are several.
    private var legend: [Markup] {
        guard picture.collections.count > 1 else { return [] }
        let parts = picture.collections.prefix(Self.colours.count).enumerated().map { index, collection in
            Markup.element(
                "li", [:],
                [
                    .element(
                        "svg", ["viewBox": "0 0 10 10", "aria-hidden": "true"],
                        [.element("rect", ["width": "10", "height": "10", "class": Self.colour(index)])]),
                    .text(collection.namespace),
                ])
        }
        return [.element("ul", ["class": "legend", "role": "list"], parts)]
    }

    private func facts(of shard: ClusterPicture.Shard) -> String {
        var parts: [String] = []
        if picture.moves.contains(where: { $0.from == shard.name }) { parts.append("gives a range") }
        if picture.moves.contains(where: { $0.to == shard.name }) { parts.append("takes a range") }
        parts += [Figure.bytes(shard.bytes), shard.documents == 1 ? "1 doc" : "\(Figure.count(shard.documents)) docs"]
        if shard.chunks > 0 { parts.append(shard.chunks == 1 ? "1 range" : "\(shard.chunks) ranges") }
        if !shard.zones.isEmpty { parts.append(ClusterText.zones(of: shard)) }
        if shard.isDraining { parts.append("is being removed") }
        return parts.joined(separator: ", ")
    }

    private struct Block {
        let id: String
        let colour: String
        let documents: Int
        let title: String
    }

    /// The shard's data as one bar, in which each block is as wide as its share of the documents.
    private func bars(of shard: ClusterPicture.Shard, row: Int) -> [Markup] {
        let y = Double(row * Self.rowHeight + 25)
        let full = min(Double(shard.bytes) / Double(scale), 1) * 1_000
        let ground = Markup.element(
            "rect", ["class": "track", "x": "0", "y": Self.number(y), "width": "1000", "height": "13"])
        let blocks = blocks(on: shard)
        let others = max(shard.documents - blocks.reduce(0) { $0 + $1.documents }, 0)
        let total = Double(max(shard.documents, 1))
        // An empty range is a narrow block, so that one sees who owns it.
        let least = min(4, 400 / Double(max(blocks.count, 1)))
        let free = max(full - least * Double(blocks.count), 0)
        var x = 0.0
        var parts = [ground]
        for block in blocks {
            let width = least + free * Double(block.documents) / total
            parts.append(
                .element(
                    "rect",
                    [
                        "id": "\(id)-\(block.id)", "class": "block \(block.colour)", "x": Self.number(x),
                        "y": Self.number(y), "width": Self.number(max(width - 1, 1)), "height": "13",
                    ], [.element("title", [:], block.title)]))
            x += width
        }
        if others > 0 {
            let width = Self.number(max(free * Double(others) / total, 1))
            parts.append(
                .element(
                    "rect",
                    [
                        "id": "\(id)-rest-\(row)", "class": "block c-grey", "x": Self.number(x), "y": Self.number(y),
                        "width": width, "height": "13",
                    ], [.element("title", [:], "\(ClusterText.documents(others)) in collections that are not sharded")])
            )
        }
        return parts
    }

    private func blocks(on shard: ClusterPicture.Shard) -> [Block] {
        var found: [(collection: Int, chunk: ClusterPicture.Chunk)] = []
        for (index, collection) in picture.collections.enumerated() {
            found += collection.chunks.lazy.filter { $0.shard == shard.name }.map { (index, $0) }
        }
        let size = max((found.count + Self.mostBlocks - 1) / Self.mostBlocks, 1)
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

    private static func number(_ value: Double) -> String { Figure.decimal(value, places: 1) }
}

extension ClusterPicture {
    package var largestShardBytes: Int64 { shards.map(\.bytes).max() ?? 0 }

    /// The owners of all ranges as a table, for readers who do not see the picture.
    package var ranges: TextTable {
        var table = TextTable([
            .init("collection"), .init("from"), .init("to"), .init("shard"), .init("documents", isNumeric: true),
        ])
        for collection in collections {
            for chunk in collection.chunks.prefix(Self.mostRows) {
                table.append([
                    collection.namespace, chunk.low, chunk.high, chunk.shard, Figure.count(chunk.documents),
                ])
            }
        }
        return table
    }

    private static let mostRows = 40
}
