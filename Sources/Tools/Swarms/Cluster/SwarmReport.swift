import ShardCluster
package import SimKernel

/// The result of one seed.
package struct SwarmReport: Sendable {
    package let seed: UInt64
    /// The injected bugs and the parts left out, as command line options.
    let options: String
    /// Shards, members and routers in words.
    package var topology = ""
    /// Statements and documents, as a server's opcounters count them.
    package var operations = 0
    /// Commands that clients sent, retries included.
    package var commands = 0
    package var acknowledged = 0
    package var faults = 0
    package var adminOperations = 0
    package var elections = 0
    package var rollbacks = 0
    package var migrations = 0
    /// Events of the cluster.
    package var events = 0
    /// The number of histories whose linearizability check hit its step limit.
    package var undecided = 0
    package var time: Micros = 0
    /// Digest of all events, commands, outcomes and the state at the end.
    package var traceHash: UInt64 = 0
    /// The invariant violations; empty if the seed passed.
    package var violations: [String] = []

    /// The command that runs the seed again.
    package var replay: String { "shardlab bench swarm --seed \(seed)" + options }

    init(seed: UInt64, injectedBugs: Set<InjectedBug>, parts: Set<SwarmPart>) {
        self.seed = seed
        let bugs = InjectedBug.allCases.filter(injectedBugs.contains).map(\.rawValue)
        let missing = SwarmPart.allCases.filter { !parts.contains($0) }.map(\.rawValue)
        var options = ""
        if !bugs.isEmpty { options += " --plant " + bugs.joined(separator: ",") }
        if !missing.isEmpty { options += " --without " + missing.joined(separator: ",") }
        self.options = options
    }

    package var text: String {
        "seed \(seed): \(topology); \(operations) operations (\(acknowledged) acknowledged) in \(commands) commands, \(faults) faults, "
            + "\(adminOperations) admin commands, \(elections) elections, \(rollbacks) rollbacks, \(migrations) migrations, "
            + "\(events) events in \(time / 1_000_000) virtual seconds, trace \(String(traceHash, radix: 16))"
    }
}
