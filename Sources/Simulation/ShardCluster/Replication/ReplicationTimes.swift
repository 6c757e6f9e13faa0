import SimKernel

/// How long replication takes in a disturbed set, in virtual time. The figures are this model's
/// (Docs/reference/Models.md).
enum ReplicationTimes {
    /// The maximum number of entries in a batch.
    static let batchEntries = 5_000
    /// Applying a batch and writing it to the journal.
    static let batch: Micros = 1_000
    /// Applying an entry, with its indexes.
    static let entry: Micros = 10
    /// A member also needs time for the bytes of its entries: it applies 25 MB per second.
    static let appliedBytesPerMicrosecond: Int64 = 25
    /// The size at which a batch ends, so that a member that catches up reports its progress every second.
    static let batchBytes: Int64 = 25_000_000
    /// storage.journal.commitIntervalMs.
    static let journal: Micros = .milliseconds(100)
    static let maintenanceInterval: Micros = .seconds(1)
    /// The interval between storage checkpoints.
    static let checkpoint: Micros = .seconds(60)
    /// `maxSyncSourceLagSecs`: how far a sync source may be behind the best one.
    static let maxSyncSourceLagSeconds: UInt32 = 30
    /// Finding the common point, restoring the stable checkpoint, and applying entries up to the common point.
    static let rollback: Micros = .seconds(2)
    /// Reverting one entry and writing its document to a rollback file.
    static let rollbackEntry: Micros = 20
    /// The copy rate of a resync.
    static let copyBytesPerSecond: Int64 = 100_000_000
}
