package import SimKernel

/// Limits of a sandbox. Past one of them comes an error that names it and changes nothing.
package enum Limits {
    /// Stored data with indexes and oplogs, the shell's values, and earlier states for undo.
    package static let memoryBytes: Int64 = 1 << 30
    /// The longest `wait`.
    package static let wait: Micros = .hours(24 * 7)
    /// How old a sandbox may become, unless its configuration says less.
    package static let virtualTime: Micros = .hours(24 * 60)
    /// The longest time that a command may take, such as a migration.
    package static let command: Micros = .hours(24)
    /// The work of an external client's command, in units of `WorkMeter`: about 20 seconds.
    package static let clientWork = 20_000_000
    /// At the start; a cluster may grow to `Topology.shardLimit`.
    package static let shards = 20
    /// The server's limit on voting members.
    package static let replicas = 7
    package static let routers = 8
    /// For a cluster that the learner builds.
    package static let hosts = 32
}
