/// A collection's key range as a row of cells, each marked with the owning shard.
struct ChunkStrip {
    let chunks: [ClusterPicture.Chunk]
    /// The shard names; a shard's index selects its mark.
    let shards: [String]
    let surface: Surface

    static let marks: [Character] = Array("123456789abcdefghijklmnopqrstuvwxyz")

    static func mark(of shard: Int) -> String { String(marks[shard % marks.count]) }

    /// A chunk gets cells in proportion to its documents. An empty one gets a cell if there is room.
    func text(width: Int) -> String {
        var text = ""
        for (chunk, cells) in zip(chunks, Self.cells(of: chunks.map(\.documents), width: width)) where cells > 0 {
            let owner = shards.firstIndex(of: chunk.shard) ?? 0
            text += surface.paint(String(repeating: Self.mark(of: owner), count: cells), .series(owner))
        }
        return text
    }

    /// Distributes `width` cells by weight with running remainders. Each part gets at least one if there are enough.
    static func cells(of weights: [Int], width: Int) -> [Int] {
        guard !weights.isEmpty, width > 0 else { return weights.map { _ in 0 } }
        let base = weights.count <= width ? 1 : 0
        let rest = width - base * weights.count
        let total = max(weights.reduce(0.0) { $0 + Double($1) }, 0)
        var sum = 0.0
        var given = 0
        return weights.enumerated().map { index, weight in
            sum += total > 0 ? Double(weight) / total : 1 / Double(weights.count)
            let upTo = index == weights.count - 1 ? rest : Int((sum * Double(rest)).rounded())
            defer { given = max(given, upTo) }
            return base + max(upTo - given, 0)
        }
    }
}
