import SimKernel

/// Running totals of a run, so that a scene does not have to read all of its requests.
struct RunTally: Sendable {
    /// Answered reads, by the server's position in `PoolRun.served`.
    private(set) var reads: [Int64] = []
    /// The subset of `reads` that missed their user's own write.
    private(set) var lostReads: [Int64] = []
    /// Failed requests, by the position in `PoolRun.problems`.
    private(set) var failures: [Int64] = []
    private(set) var maxStaleness: Micros = 0

    mutating func add(_ request: PoolRun.Ended) {
        if let problem = request.problem { return Self.count(Int(problem), in: &failures) }
        guard !request.isWrite, let server = request.served.map(Int.init) else { return }
        Self.count(server, in: &reads)
        if request.isStale { Self.count(server, in: &lostReads) }
        maxStaleness = max(maxStaleness, request.staleness ?? 0)
    }

    private static func count(_ place: Int, in counts: inout [Int64]) {
        while counts.count <= place { counts.append(0) }
        counts[place] += 1
    }
}
