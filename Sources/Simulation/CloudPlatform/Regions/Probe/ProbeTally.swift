import SimKernel

/// Running totals of a probe's finished operations, for readers that cannot afford to visit all of them.
struct ProbeTally: Sendable {
    private(set) var successes: Int64 = 0
    private(set) var failures: Int64 = 0
    private(set) var staleReads: Int64 = 0
    private(set) var maxStaleness: Micros = 0
    /// The latency of the last successful operation.
    private(set) var lastLatency: Micros?

    mutating func add(_ operation: Probe.Operation, _ outcome: Probe.Outcome, at time: Micros) {
        if outcome == .success {
            successes += 1
            lastLatency = time - operation.started
        } else {
            failures += 1
        }
        guard let staleness = operation.staleness else { return }
        staleReads += 1
        maxStaleness = max(maxStaleness, staleness)
    }
}
