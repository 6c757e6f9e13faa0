package import SimKernel

/// Limits of a sandbox. Exceeding one causes an error that names the limit and changes nothing.
package enum Limits {
    /// Stored data with indexes and oplogs, the shell's values, and earlier states for undo.
    package static let memoryBytes: Int64 = 1 << 30
    /// The longest `wait`.
    package static let wait: Micros = .hours(24 * 7)
    /// The default maximum age of a sandbox.
    package static let virtualTime: Micros = .hours(24 * 60)
    /// The maximum age of a `shardlab sandbox`, which is long because applications have TTL indexes of a year.
    package static let standaloneTime: Micros = .hours(24 * 1000)
    /// The longest time that a command may take, such as a migration.
    package static let command: Micros = .hours(24)
    /// The work of an external client's command, in units of `WorkMeter`: about 20 seconds.
    package static let clientWork = 20_000_000
    /// The maximum number of initial shards; a cluster may grow to `Topology.shardLimit`.
    package static let shards = 20
    /// The server's limit on voting members.
    package static let replicas = 7
    package static let routers = 8
    /// The maximum number of hosts for a cluster that the learner builds.
    package static let hosts = 32
}
