import SimKernel

/// Running totals of a run, so that a scene does not have to read all of its requests.
struct RunTally: Sendable {
    /// Answered reads, by the server's position in `PoolRun.served`.
    private(set) var reads: [Int64] = []
    private(set) var maxStaleness: Micros = 0
    /// When the latest write was answered.
    private(set) var lastWrite: Micros?

    mutating func add(_ request: PoolRun.Ended) {
        guard request.problem == nil, let server = request.served.map(Int.init) else { return }
        if request.isWrite {
            lastWrite = request.ended
            return
        }
        while reads.count <= server { reads.append(0) }
        reads[server] += 1
        maxStaleness = max(maxStaleness, request.staleness ?? 0)
    }
}
