import BSON

/// Batches of one shape, restricted to the same ranks, whose numbers increase in equal steps. A run needs as much
/// memory as a single batch.
package struct BulkRun: Sendable, Hashable {
    package let shape: BulkShape
    /// The part of each batch that the run contains.
    let ranks: Range<Int64>
    /// The number of rank 0 of the first batch.
    let firstNumber: Int64
    /// The difference between the numbers of successive batches, at least the shape's count; 0 for a single batch.
    let stride: Int64
    let repeats: Int64

    package let totals: DocumentTotals
    /// The half-open range of keys from the first rank's key through the last rank's.
    let keys: Range<Int64>

    package init(shape: BulkShape, ranks: Range<Int64>, firstNumber: Int64, stride: Int64 = 0, repeats: Int64 = 1) {
        self.shape = shape
        self.ranks = ranks
        self.firstNumber = firstNumber
        self.stride = stride
        self.repeats = repeats
        totals = DocumentTotals(count: ranks.count &* Int(repeats), bytes: shape.bytes(ofRanks: ranks) &* repeats)
        keys =
            ranks.isEmpty
            ? 0..<0 : shape.key(ofRank: ranks.lowerBound)..<shape.key(ofRank: ranks.upperBound - 1) + 1
    }

    func number(rank: Int64, batch: Int64) -> Int64 { firstNumber &+ rank &+ batch &* stride }

    /// The number of the document at a position in the order of the numbers; nil outside of the run.
    func number(at position: Int64) -> Int64? {
        guard position >= 0, position < totals.count else { return nil }
        let (batch, rank) = position.quotientAndRemainder(dividingBy: Int64(ranks.count))
        return number(rank: ranks.lowerBound + rank, batch: batch)
    }

    func document(rank: Int64, batch: Int64) -> BSONDocument {
        shape.document(rank: rank, number: number(rank: rank, batch: batch))
    }

    /// The run's ranks whose keys are in a range.
    func ranks(withKeys range: Range<Int64>) -> Range<Int64> {
        if range.lowerBound <= keys.lowerBound, keys.upperBound <= range.upperBound { return ranks }
        if range.upperBound <= keys.lowerBound || keys.upperBound <= range.lowerBound {
            return ranks.lowerBound..<ranks.lowerBound
        }
        let low = shape.firstRank(withKeyFrom: range.lowerBound)
        let high = shape.firstRank(withKeyFrom: range.upperBound)
        return (low..<max(low, high)).clamped(to: ranks)
    }

    /// The number and size of the documents whose keys are in a range; O(1).
    func totals(withKeys range: Range<Int64>) -> DocumentTotals {
        let part = ranks(withKeys: range)
        if part == ranks { return totals }
        if part.isEmpty { return DocumentTotals() }
        return DocumentTotals(count: part.count &* Int(repeats), bytes: shape.bytes(ofRanks: part) &* repeats)
    }

    /// The number and size of the documents numbered below `number`; O(1).
    package func totals(before number: Int64) -> DocumentTotals {
        let start = firstNumber &+ ranks.lowerBound
        guard number > start else { return DocumentTotals() }
        let batch = stride == 0 ? 0 : min((number &- start) / stride, repeats &- 1)
        let rest = min(number &- start &- batch &* stride, Int64(ranks.count))
        let part = ranks.lowerBound..<ranks.lowerBound &+ rest
        return DocumentTotals(
            count: Int(batch) &* ranks.count &+ part.count,
            bytes: batch &* shape.bytes(ofRanks: ranks) &+ shape.bytes(ofRanks: part))
    }

    /// Batch and rank of a number; nil if it is not in this run.
    func place(of number: Int64) -> (batch: Int64, rank: Int64)? {
        let start = firstNumber &+ ranks.lowerBound
        guard number >= start else { return nil }
        let batch = stride == 0 ? 0 : min((number &- start) / stride, repeats &- 1)
        let rank = ranks.lowerBound &+ (number &- start &- batch &* stride)
        return ranks.contains(rank) ? (batch, rank) : nil
    }

    /// The same batches with other ranks; nil if those are empty.
    func restricted(to ranks: Range<Int64>) -> BulkRun? {
        if ranks == self.ranks { return self }
        guard !ranks.isEmpty else { return nil }
        return BulkRun(shape: shape, ranks: ranks, firstNumber: firstNumber, stride: stride, repeats: repeats)
    }

    /// Some of the batches, with some of their ranks; nil if the result is empty.
    func restricted(toBatches batches: Range<Int64>, ranks: Range<Int64>) -> BulkRun? {
        guard !batches.isEmpty, !ranks.isEmpty else { return nil }
        return BulkRun(
            shape: shape, ranks: ranks, firstNumber: firstNumber &+ batches.lowerBound &* stride,
            stride: batches.count == 1 ? 0 : stride, repeats: Int64(batches.count))
    }

    /// This run and `other` as one, if their batches or ranks are adjacent.
    func joined(_ other: BulkRun) -> BulkRun? {
        guard shape == other.shape else { return nil }
        if ranks == other.ranks { return followed(by: other) ?? other.followed(by: self) }
        guard firstNumber == other.firstNumber, stride == other.stride, repeats == other.repeats else { return nil }
        if ranks.upperBound == other.ranks.lowerBound {
            return restricted(to: ranks.lowerBound..<other.ranks.upperBound)
        }
        if other.ranks.upperBound == ranks.lowerBound {
            return restricted(to: other.ranks.lowerBound..<ranks.upperBound)
        }
        return nil
    }

    private func followed(by next: BulkRun) -> BulkRun? {
        guard repeats > 1 || next.repeats > 1 || next.firstNumber > firstNumber else { return nil }
        let step = repeats > 1 ? stride : next.repeats > 1 ? next.stride : next.firstNumber - firstNumber
        let (offset, overflows) = step.multipliedReportingOverflow(by: repeats)
        guard step >= shape.count, !overflows, next.firstNumber - firstNumber == offset else { return nil }
        guard next.repeats == 1 || next.stride == step else { return nil }
        return BulkRun(
            shape: shape, ranks: ranks, firstNumber: firstNumber, stride: step, repeats: repeats + next.repeats)
    }
}
