import ShardCluster

/// The part of the logs that is drawn: a row of cells, each of which stands for the same number of entries.
struct LogWindow: Equatable {
    let cellSize: Int
    /// The number of the first cell, counted from the beginning of the log.
    let firstCell: Int

    static let cells = 11

    /// - Parameters:
    ///   - branch: Entries that the newest primary does not have. They stay in view, even if longer logs do not.
    ///   - writesPerSecond: A cell holds at least a second's writes.
    ///   - origin: A position that stays in view, unless a log has diverged.
    ///   - fixed: The size of a cell during a playback.
    init(
        _ logs: [ReplicaLog], branch: Range<Int>?, writesPerSecond: Double, origin: Int? = nil,
        cellSize fixed: Int? = nil
    ) {
        let minimum = Int(min(writesPerSecond, 1e9).rounded(.up))
        let end = logs.map(\.length).max() ?? 0
        if let branch {
            cellSize = fixed ?? FailureHeap.unit(for: max(minimum, (branch.count + 5) / 6), cells: 1)
            firstCell = max(
                0,
                min(branch.lowerBound / cellSize - 3, Self.firstCell(endingAt: max(end, branch.upperBound), cellSize)))
        } else {
            let span = end - min(logs.map(\.settled).min() ?? 0, origin ?? end)
            cellSize = fixed ?? FailureHeap.unit(for: max(minimum, (span + 7) / 8), cells: 1)
            firstCell = max(0, min(Self.firstCell(endingAt: end, cellSize), (end - span) / cellSize - 1))
        }
    }

    var positions: Range<Int> { firstCell * cellSize..<(firstCell + Self.cells) * cellSize }

    /// The first visible cell, chosen so that the last one stays free for new entries.
    private static func firstCell(endingAt end: Int, _ size: Int) -> Int {
        max(0, (end + size - 1) / size - (cells - 1))
    }
}
