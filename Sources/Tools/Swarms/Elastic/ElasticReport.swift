package import SimKernel

/// The result of one seed of the elastic swarm.
package struct ElasticReport: Sendable {
    package let seed: UInt64
    let injectedBugs: Set<InjectedElasticBug>
    /// Services, servers and nodes in words.
    package var topology = ""
    package var requests: Int64 = 0
    package var answered: Int64 = 0
    /// Requests through connection pools, and writes of the database.
    package var poolRequests: Int64 = 0
    package var databaseWrites: Int64 = 0
    package var faults = 0
    package var decisions = 0
    package var moves = 0
    /// Calls that the platform refused.
    package var refusals = 0
    package var time: Micros = 0
    /// Digest of all events and of the state at the end.
    package var traceHash: UInt64 = 0
    /// The invariant violations; empty if the seed passed.
    package var violations: [String] = []

    /// The command that runs the seed again.
    package var replay: String {
        let bugs = InjectedElasticBug.allCases.filter(injectedBugs.contains).map(\.rawValue)
        return "shardlab bench elastic-swarm --seed \(seed)"
            + (bugs.isEmpty ? "" : " --plant " + bugs.joined(separator: ","))
    }

    package var text: String {
        "seed \(seed): \(topology); \(requests) requests (\(answered) answered), "
            + "\(poolRequests) through pools, \(databaseWrites) writes of a database, \(faults) faults, \(refusals) refusals, "
            + "\(decisions) scaling decisions, \(moves) moves in \(time / 1_000_000) virtual seconds, "
            + "trace \(String(traceHash, radix: 16))"
    }
}
