import BSON
import QueryLanguage
import ShardCluster

/// The chunks that a key cuts the oldest nine tenths of a sample into, and where the newest tenth goes.
struct SampleChunks {
    let pattern: ShardKeyPattern
    let columns: [SampleColumn]
    /// By the whole key.
    let ranking: Ranking
    /// The positions of the documents that count as inserts; empty if inserts cannot be measured.
    let inserts: Range<Int>
    /// Whether new keys sort last whatever the sample shows, as ObjectIds do after an import.
    let alwaysGrows: Bool
    /// For each chunk, the position of a document with its lowest key.
    private(set) var starts: [Int] = []
    private var chunksByRank: [Int] = []

    /// As many as reshardCollection makes.
    static let maxCount: Int = 90
    static let windowDocuments: Int = 200
    static let minDocuments: Int = 10 * windowDocuments

    init(_ pattern: ShardKeyPattern, columns: [SampleColumn], of sample: KeySample) {
        alwaysGrows = !pattern.fields[0].hashed && columns[0].isRisingID
        self.pattern = pattern
        self.columns = columns
        let rankings = zip(pattern.fields, columns).map { $0.hashed ? $1.hashed : $1.ranged }
        let ranking = rankings.dropFirst().reduce(rankings[0]) { $0.refined(by: $1) }
        self.ranking = ranking
        let total = ranking.ranks.count
        let oldCount = sample.order != nil && total >= Self.minDocuments ? total - total / 10 : total
        inserts = oldCount..<total
        let old = ranking.sorted.filter { $0 < oldCount }
        for index in 0..<Self.maxCount {
            let position = old[index * oldCount / Self.maxCount]
            if starts.last.map({ ranking.ranks[$0] }) != ranking.ranks[position] { starts.append(position) }
        }
        for (chunk, end) in (starts.dropFirst().map { ranking.ranks[$0] } + [ranking.count]).enumerated() {
            chunksByRank += repeatElement(chunk, count: end - chunksByRank.count)
        }
    }

    func chunk(of position: Int) -> Int {
        alwaysGrows && inserts.contains(position) ? starts.count - 1 : chunksByRank[ranking.ranks[position]]
    }

    /// Each chunk's share of the inserts, for one window after the other. Totals would hide a hot spot that moves.
    var windows: [[Double]] {
        (0..<inserts.count / Self.windowDocuments).map { window in
            var counts = [Double](repeating: 0, count: starts.count)
            for position in inserts.dropFirst(window * Self.windowDocuments).prefix(Self.windowDocuments) {
                counts[chunk(of: position)] += 1
            }
            return counts.map { $0 / Double(Self.windowDocuments) }
        }
    }

    /// The bounds of the chunks, from MinKey to MaxKey.
    var bounds: [KeyBound] {
        [pattern.globalMin] + starts.dropFirst().map(bound) + [pattern.globalMax]
    }

    /// How many chunks of 128 MB a range of keys fills in a collection of this size.
    func fullChunks(in range: KeyRange, sizeBytes: Int64) -> Int {
        let ranks = rank(from: range.low)..<rank(from: range.high)
        let documents = ranking.documents(in: ranks)
        // The document that a query takes its values from stands only for itself.
        let share = Double(max(documents - 1, 0)) / Double(ranking.ranks.count)
        let chunks = Int((share * Double(sizeBytes) / Double(KeyReport.chunkBytes)).rounded(.up))
        // If the keys repeat, the sample has most of them, and none can be split.
        return 2 * ranks.count > documents ? chunks : min(chunks, ranks.count)
    }

    /// The first rank whose key is not below this one.
    private func rank(from key: KeyString) -> Int {
        var ranks = 0..<ranking.count
        while !ranks.isEmpty {
            let middle = ranks.lowerBound + ranks.count / 2
            let isBelow = bound(at: ranking.first(middle)).key < key
            ranks = isBelow ? middle + 1..<ranks.upperBound : ranks.lowerBound..<middle
        }
        return ranks.lowerBound
    }

    private func bound(at position: Int) -> KeyBound {
        KeyBound(BSONDocument(columns.enumerated().map { ($1.name, pattern.routed($1.values[position], at: $0)) }))
    }
}
