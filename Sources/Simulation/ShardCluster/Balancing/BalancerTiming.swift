import SimKernel

/// The balancer's intervals, with the server's values.
enum BalancerTimes {
    /// The delay before the next round when a round found nothing to move.
    static let idle: Micros = .milliseconds(10_000)
}

/// How long the steps of a migration take in virtual time. The phases are the server's; the figures are this model's, for
/// nodes in one region (Docs/reference/Models.md).
enum MigrationTimes {
    /// Both shards register the migration, and the donor refreshes its metadata.
    static let register: Micros = .milliseconds(100)
    /// Bytes per second that the recipient fetches from the donor.
    static let cloneBytesPerSecond: Int64 = 40 * 1024 * 1024
    /// Documents per second that the recipient inserts while cloning, with their index entries.
    static let cloneDocumentsPerSecond: Int64 = 100_000
    /// Creating indexes, the first batch, and waiting for a majority at the end of cloning.
    static let cloneOverhead: Micros = .milliseconds(150)
    /// The minimum time in which the recipient fetches the writes that reached the donor during cloning.
    static let catchUp: Micros = .milliseconds(100)
    /// The critical section blocks writes while the last modifications are transferred.
    static let criticalSection: Micros = .milliseconds(30)
    /// Reads are blocked too while the config servers commit.
    static let commit: Micros = .milliseconds(50)
    /// Both shards unregister the migration and persist their metadata.
    static let release: Micros = .milliseconds(70)
    /// How often a recipient checks whether its own orphans in the range are deleted.
    static let rangeDeleterPollInterval: Micros = .milliseconds(1_000)
    /// How long the range deleter takes to delete a range that has no cleanup delay.
    static let rangeDeletion: Micros = .milliseconds(1_000)
    /// How often a migration checks for a primary or the config servers that it waits for.
    static let faultPollInterval: Micros = .milliseconds(1_000)
    /// A migration fails once its two shards have been partitioned for this long.
    static let partitionTimeout: Micros = .seconds(20)

    /// The duration of a migration without documents.
    static let overhead: Micros = register + cloneOverhead + catchUp + criticalSection + commit + release

    /// The duration of cloning. Fetching and inserting overlap, so the slower of the two determines it.
    ///
    /// - Parameter bytesPerSecond: Replaces the rates of both.
    static func clone(documents: Int, bytes: Int64, bytesPerSecond: Int64? = nil) -> Micros {
        if let bytesPerSecond { return cloneOverhead + micros(bytes, perSecond: max(1, bytesPerSecond)) }
        let fetching = micros(bytes, perSecond: cloneBytesPerSecond)
        let inserting = micros(Int64(documents), perSecond: cloneDocumentsPerSecond)
        return cloneOverhead + max(fetching, inserting)
    }

    private static func micros(_ amount: Int64, perSecond rate: Int64) -> Micros {
        let (scaled, overflow) = amount.multipliedReportingOverflow(by: 1_000_000)
        return overflow ? amount / rate * 1_000_000 : scaled / rate
    }
}
