/// The generated documents of a collection. Each query of a key range is O(runs), independent of the number of documents.
package struct BulkStore: Sendable {
    package var runs: [BulkRun] = []
    var totals = DocumentTotals()
    /// The index of the run that the next part of a repeated batch probably continues.
    private var hint = 0
    var open = OpenRuns()

    package var isEmpty: Bool { runs.isEmpty }

    /// The field of the keys, which is the same for all runs.
    package var field: String? { runs.first?.shape.field }

    /// Adds a run, merged with adjacent ones.
    package mutating func append(_ run: BulkRun) {
        totals = totals + run.totals
        var joined = run
        // The run that was joined last is overwritten, which avoids moving all later runs twice.
        var replaced = hint..<hint
        while let index = neighbour(of: joined, without: replaced), let union = runs[index].joined(joined) {
            joined = union
            if !replaced.isEmpty {
                runs.removeSubrange(replaced)
                open.replace(replaced, with: nil)
            }
            hint = index < hint ? index : index - replaced.count
            replaced = hint..<hint + 1
        }
        if replaced.isEmpty { runs.insert(joined, at: hint) } else { runs[hint] = joined }
        open.replace(replaced, with: joined)
        hint += 1
    }

    package func totals(withKeys range: Range<Int64>) -> DocumentTotals {
        runs.reduce(DocumentTotals()) { $0 + $1.totals(withKeys: range) }
    }

    func totals(withNumbers range: Range<Int64>) -> DocumentTotals {
        runs.reduce(DocumentTotals()) { $0 + $1.totals(before: range.upperBound) - $1.totals(before: range.lowerBound) }
    }

    func contains(number: Int64) -> Bool { runs.contains { $0.place(of: number) != nil } }

    /// The smallest existing key that is at least `key`.
    func firstKey(from key: Int64) -> Int64? {
        runs.lazy.filter { key < $0.keys.upperBound }.map { run in
            key <= run.keys.lowerBound
                ? run.keys.lowerBound : run.shape.key(ofRank: run.shape.firstRank(withKeyFrom: key))
        }.min()
    }

    /// The greatest existing key below `key`.
    func lastKey(before key: Int64) -> Int64? {
        runs.lazy.filter { key > $0.keys.lowerBound }.map { run in
            run.shape.key(ofRank: min(run.ranks.upperBound, run.shape.firstRank(withKeyFrom: key)) - 1)
        }.max()
    }

    /// The smallest existing number that is at least `number`.
    func firstNumber(from number: Int64) -> Int64? {
        runs.lazy.compactMap { $0.number(at: Int64($0.totals(before: number).count)) }.min()
    }

    /// The greatest existing number below `number`.
    func lastNumber(before number: Int64) -> Int64? {
        runs.lazy.compactMap { $0.number(at: Int64($0.totals(before: number).count) - 1) }.max()
    }

    /// The parts of all runs whose keys are in a range.
    package func runs(withKeys range: Range<Int64>) -> [BulkRun] {
        runs.compactMap { $0.restricted(to: $0.ranks(withKeys: range)) }
    }

    mutating func remove(withKeys range: Range<Int64>) {
        rebuild { run in
            let gone = run.ranks(withKeys: range)
            if gone.isEmpty { return [run] }
            return [
                run.restricted(to: run.ranks.lowerBound..<gone.lowerBound),
                run.restricted(to: gone.upperBound..<run.ranks.upperBound),
            ].compactMap { $0 }
        }
    }

    /// Removes single documents, given in ascending order.
    mutating func remove(_ holes: [BulkPosition]) {
        var index = 0
        var next = 0
        rebuild { run in
            var here: [BulkPosition] = []
            while next < holes.count, holes[next].run == index {
                here.append(holes[next])
                next += 1
            }
            index += 1
            return here.isEmpty ? [run] : run.without(here)
        }
    }

    private mutating func rebuild(_ pieces: (BulkRun) -> [BulkRun]) {
        runs = runs.flatMap(pieces)
        totals = runs.reduce(DocumentTotals()) { $0 + $1.totals }
        hint = 0
        open = OpenRuns(runs)
    }

    /// A run that can be joined with `run`; tries the probable ones first.
    private func neighbour(of run: BulkRun, without gap: Range<Int>) -> Int? {
        let (low, high, number) = (run.ranks.lowerBound, run.ranks.upperBound, run.firstNumber)
        @inline(__always) func joins(_ index: Int) -> Bool {
            // These comparisons rule out most runs without copying them.
            let ranks = runs[index].ranks
            let isBeside = (ranks.upperBound == low || ranks.lowerBound == high) && runs[index].firstNumber == number
            return (isBeside || ranks.lowerBound == low && ranks.upperBound == high)
                && !gap.contains(index) && runs[index].joined(run) != nil
        }
        if gap.upperBound < runs.count, joins(gap.upperBound) { return gap.upperBound }
        if gap.lowerBound > 0, joins(gap.lowerBound - 1) { return gap.lowerBound - 1 }
        if let candidates = open.candidates(for: run) { return candidates.first(where: joins) }
        for index in runs.indices where joins(index) { return index }
        return nil
    }
}

/// The position of a generated document: the run's index, and batch and rank in the run.
package struct BulkPosition: Sendable, Hashable, Comparable {
    package let run: Int
    let batch: Int64
    let rank: Int64

    package static func < (a: BulkPosition, b: BulkPosition) -> Bool {
        (a.run, a.batch, a.rank) < (b.run, b.batch, b.rank)
    }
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
