/// The position of a generated document: the run's index, and batch and rank in the run.
struct BulkPosition: Sendable, Hashable, Comparable {
    let run: Int
    let batch: Int64
    let rank: Int64

    static func < (a: BulkPosition, b: BulkPosition) -> Bool { (a.run, a.batch, a.rank) < (b.run, b.batch, b.rank) }
}

extension BulkRun {
    /// The run without some documents, given in ascending order, as several runs.
    func without(_ holes: [BulkPosition]) -> [BulkRun] {
        var pieces: [BulkRun?] = []
        var nextBatch: Int64 = 0
        var index = 0
        while index < holes.count {
            let batch = holes[index].batch
            pieces.append(restricted(toBatches: nextBatch..<batch, ranks: ranks))
            var nextRank = ranks.lowerBound
            while index < holes.count, holes[index].batch == batch {
                pieces.append(restricted(toBatches: batch..<batch + 1, ranks: nextRank..<holes[index].rank))
                nextRank = holes[index].rank + 1
                index += 1
            }
            pieces.append(restricted(toBatches: batch..<batch + 1, ranks: nextRank..<ranks.upperBound))
            nextBatch = batch + 1
        }
        pieces.append(restricted(toBatches: nextBatch..<repeats, ranks: ranks))
        return pieces.compactMap { $0 }
    }
}
