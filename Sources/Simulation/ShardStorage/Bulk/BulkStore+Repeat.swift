extension BulkStore {
    /// Adds a batch by increasing `repeats` of the runs that contain exactly these ranks of the previous batches. Returns false
    /// and changes nothing if one of them is missing.
    ///
    /// The fast path of a steady load: a batch costs a few comparisons per run.
    package mutating func repeatBatch(_ shape: BulkShape, ranks: [Range<Int64>], firstNumber: Int64) -> Bool {
        guard let places = places(of: shape, ranks: ranks, before: firstNumber) else { return false }
        for place in places {
            totals = totals + runs[place].batchTotals
            runs[place].repeatOnce(firstNumber: firstNumber)
        }
        return true
    }

    /// The runs of these ranks that a batch with this first number continues.
    private mutating func places(of shape: BulkShape, ranks: [Range<Int64>], before number: Int64) -> [Int]? {
        var places: [Int] = []
        places.reserveCapacity(ranks.count)
        let candidates = open.candidates(for: shape, at: number, in: runs) ?? Array(runs.indices)
        for index in candidates where places.count < ranks.count {
            if runs[index].ranks == ranks[places.count], runs[index].isFollowed(by: number),
                runs[index].shape == shape
            {
                places.append(index)
            }
        }
        return places.count == ranks.count ? places : nil
    }
}

extension BulkRun {
    /// The size of one batch's part of the run.
    var batchTotals: DocumentTotals {
        DocumentTotals(count: ranks.count, bytes: totals.bytes / max(1, repeats))
    }

    /// Whether a batch with this first number continues the run.
    func isFollowed(by number: Int64) -> Bool {
        let step = number &- firstNumber
        guard repeats > 1 else { return step >= shape.count }
        let (offset, overflows) = stride.multipliedReportingOverflow(by: repeats)
        return !overflows && step == offset
    }

    /// Appends one batch to the run. `isFollowed(by:)` must be true for its first number.
    mutating func repeatOnce(firstNumber number: Int64) {
        self = BulkRun(
            self, stride: repeats > 1 ? stride : number &- firstNumber, repeats: repeats + 1,
            totals: totals + batchTotals)
    }

    /// Copies a run with a new stride, repeat count and totals.
    private init(_ run: BulkRun, stride: Int64, repeats: Int64, totals: DocumentTotals) {
        shape = run.shape
        ranks = run.ranks
        firstNumber = run.firstNumber
        keys = run.keys
        self.stride = stride
        self.repeats = repeats
        self.totals = totals
    }
}
