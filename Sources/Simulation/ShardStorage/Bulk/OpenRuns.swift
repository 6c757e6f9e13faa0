import SimKernel

/// Tracks the runs that a later batch can continue, so that a load does not search all runs for every batch.
///
/// A run is closed once the number that its next batch would need has been passed.
struct OpenRuns: Sendable {
    /// Ascending indexes of the runs that are not closed.
    private var indexes: [Int]
    /// No closed run expects a batch with this number or a greater one.
    private var horizon = Int64.min
    /// A fingerprint of the batch that each closed run expected.
    private var closed: Set<Int64> = []
    /// The greatest `low` of all shapes. With growing keys, each batch has a greater one, and continues no run.
    private var maxLow: Int64

    init(_ runs: [BulkRun] = []) {
        indexes = Array(runs.indices)
        maxLow = runs.reduce(.min) { max($0, $1.shape.low) }
    }

    /// The runs that a batch with this first number may continue; nil for all.
    mutating func candidates(for shape: BulkShape, at number: Int64, in runs: [BulkRun]) -> [Int]? {
        guard shape.low <= maxLow else { return [] }
        guard number >= horizon else { return nil }
        horizon = number
        indexes.removeAll { index in
            let next = runs[index].number(rank: 0, batch: runs[index].repeats)
            guard runs[index].repeats > 1, next < number else { return false }
            closed.insert(Self.fingerprint(runs[index], at: next))
            return true
        }
        return indexes
    }

    /// The runs that may be joined with `run`; nil for all.
    func candidates(for run: BulkRun) -> [Int]? {
        guard run.shape.low <= maxLow else { return [] }
        let isRecent = run.number(rank: 0, batch: run.repeats - 1) >= horizon
        return isRecent && !closed.contains(Self.fingerprint(run, at: run.firstNumber)) ? indexes : nil
    }

    /// Follows the replacement of some runs by at most one.
    mutating func replace(_ range: Range<Int>, with run: BulkRun?) {
        let start = indexes.partitioningIndex { $0 >= range.lowerBound }
        let end = indexes.partitioningIndex { $0 >= range.upperBound }
        for place in end..<indexes.count { indexes[place] += (run == nil ? 0 : 1) - range.count }
        indexes.replaceSubrange(start..<end, with: repeatElement(range.lowerBound, count: run == nil ? 0 : 1))
        maxLow = max(maxLow, run?.shape.low ?? .min)
    }

    /// A collision only causes a search of all runs.
    private static func fingerprint(_ run: BulkRun, at number: Int64) -> Int64 {
        (number &* 1_000_003 &+ run.ranks.lowerBound) &* 1_000_003 &+ run.keys.upperBound
    }
}
