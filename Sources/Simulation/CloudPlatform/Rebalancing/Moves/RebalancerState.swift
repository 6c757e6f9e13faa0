import ShardCluster
import SimKernel

/// The rebalancer's settings, and its current and past rebalances.
package struct RebalancerState: Sendable {
    /// The number of rebalances that are kept.
    static let historyLimit = 100

    var settings = RebalancerSettings()
    private(set) var runs: [Rebalance] = []
    private(set) var count = 0
    /// The total number of partition moves.
    package var totalMoved = 0
    /// The last ticket issued for a `moveDone` event.
    private var tickets = 0
    /// The event, key and byte counts at the last automatic check.
    var lastObserved: [Int64] = []
    var notes = RingNotes()

    /// The most recent rebalance.
    var current: Rebalance? {
        get { runs.last }
        set {
            guard let newValue, !runs.isEmpty else { return }
            runs[runs.count - 1] = newValue
        }
    }

    package var isInProgress: Bool { !runs.isEmpty && runs[runs.count - 1].status == .inProgress }

    mutating func begin(_ run: Rebalance) {
        if runs.count == Self.historyLimit { runs.removeFirst() }
        runs.append(run)
        count += 1
    }

    mutating func newTicket() -> Int {
        tickets += 1
        return tickets
    }

    func activeMoveCount(of node: Int) -> Int {
        guard isInProgress, let run = runs.last else { return 0 }
        return run.underWay.reduce(0) {
            let move = run.moves[$1.move]
            return $0 + ($1.left == nil && (move.from == node || move.to == node) ? 1 : 0)
        }
    }

    func hash(into trace: inout TraceHash) {
        settings.hash(into: &trace)
        for run in runs { run.hash(into: &trace) }
    }
}
