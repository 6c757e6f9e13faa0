import SimKernel

/// Times of the election protocol that a configuration does not set: the server's values or, where it has none, this
/// model's (Docs/reference/Models.md).
enum ElectionTimes {
    /// `electionTimeoutOffsetLimitFraction`: a random extension of the election timeout, so that members rarely start
    /// elections at the same time.
    static let jitter = 0.15
    /// `priorityTakeoverFreshnessWindowSeconds`: how far a candidate for a priority takeover may be behind the primary.
    static let takeoverFreshnessSeconds: UInt32 = 2
    /// From the end of catching up to the first write of the term, while the applier is drained.
    static let drain: Micros = .milliseconds(10)
    /// How long a disturbed set must be healthy before it becomes calm.
    static let settling: Micros = .seconds(10)
    /// The part of an initial sync that does not depend on size: listing collections and indexes, applying the oplog.
    static let initialSyncStart: Micros = .seconds(5)
    /// 100 MB per second.
    static let initialSyncBytesPerMicrosecond: Int64 = 100
    /// From the start of a mongod to its first heartbeat, while the storage engine replays its journal.
    static let processStart: Micros = .seconds(5)
}

extension SetSettings {
    var heartbeatInterval: Micros { .milliseconds(heartbeatIntervalMillis) }
    var heartbeatTimeout: Micros { .seconds(heartbeatTimeoutSecs) }
    var electionTimeout: Micros { .milliseconds(electionTimeoutMillis) }
}
