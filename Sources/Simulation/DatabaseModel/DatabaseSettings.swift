import PlatformCore
package import SimKernel

/// The settings of a replicated database. Those that a learner can change later are `var`.
package struct DatabaseSettings: Sendable, Hashable {
    package enum Engine: String, Sendable, CaseIterable {
        case postgres, redis
    }

    /// Which members serve reads, and which are backups.
    package enum Reads: String, Sendable, CaseIterable {
        /// Round robin over the replicas; the primary is the backup.
        case replicas
        /// The primary; the replicas are backups.
        case primary
        /// Round robin over all.
        case all
    }

    package enum FailOver: String, Sendable, CaseIterable {
        /// Failover happens only through `databases.promote`.
        case manual
        /// Failover by an operator with a lease, like Patroni, or by Sentinels.
        case automatic
    }

    package let engine: Engine
    // Each member's container limits.
    package internal(set) var cpus: Double
    package internal(set) var memoryBytes: Int64
    let dataBytes: Int64
    /// Bytes that each write adds to the data.
    let growthBytes: Int64
    /// Bytes of log that each write generates.
    package let writeBytes: Int64
    // Processor time of each kind of work.
    let readCost: Micros
    let writeCost: Micros
    let replayCost: Micros
    /// One-way latency between two members.
    var delay: Micros
    /// The bandwidth of the primary's link to its replicas.
    var bytesPerSecond: Int64
    /// The maximum number of concurrent requests per member.
    let connections: Int64
    /// The log retained for a reconnecting replica: the WAL kept for its slot, or Redis's replication backlog.
    var backlogBytes: Int64

    package internal(set) var synchronous = SynchronousStandbys.off
    /// A commit waits until its standbys have replayed it (remote_apply), not only until they have it on disk.
    var waitsForReplay = false
    package internal(set) var reads = Reads.replicas
    package internal(set) var failOver = FailOver.automatic

    // PostgreSQL's operator: Patroni's ttl, loop_wait and maximum_lag_on_failover, with its defaults.
    package internal(set) var lease: Micros = .seconds(30 as Int64)
    var loopWait: Micros = .seconds(10 as Int64)
    var maximumLagBytes: Int64 = 1_048_576

    // Redis's Sentinels and its guard on writes, with its defaults.
    package internal(set) var sentinels = 3
    var quorum = 2
    package internal(set) var downAfter: Micros = .seconds(30 as Int64)
    package internal(set) var minimumReplicas = 0
    var minimumReplicasLag: Micros = .seconds(10 as Int64)

    // HAProxy's inter, rise and fall.
    var checkInterval: Micros = .seconds(2 as Int64)
    var rise = 2
    package internal(set) var fall = 3

    /// How long a write on the primary waits for the disk. Redis flushes in the background.
    var flushTime: Micros { engine == .postgres ? .milliseconds(1) : 0 }

    /// A member's processor time for requests in a tick. Redis uses a single thread.
    func capacity(of tick: Micros) -> Double {
        (engine == .redis ? min(1, cpus) : cpus) * Double(tick)
    }

    /// Replay runs in one process.
    func replayCapacity(of tick: Micros) -> Double { min(1, cpus) * Double(tick) }

    /// A connected replica that is further behind is dropped: max_slot_wal_keep_size, client-output-buffer-limit.
    var dropBytes: Int64 { engine == .postgres ? backlogBytes : 268_435_456 }

    func hash(into trace: inout TraceHash) {
        var hasher: [Int64] = [
            memoryBytes, dataBytes, growthBytes, writeBytes, readCost, writeCost, replayCost, delay, bytesPerSecond,
            connections, backlogBytes, lease, loopWait, maximumLagBytes, downAfter, minimumReplicasLag, checkInterval,
        ]
        hasher += [sentinels, quorum, minimumReplicas, rise, fall].map { Int64($0) }
        for number in hasher { trace.combine(number) }
        trace.combine(cpus)
        for text in [engine.rawValue, reads.rawValue, failOver.rawValue, synchronous.text] { trace.combine(text) }
        trace.combine(waitsForReplay ? UInt64(1) : 0)
    }
}
