import SimKernel

/// How long resharding takes in virtual time. The phases and limits are the server's; the durations of short steps are
/// this model's (Docs/reference/Models.md).
enum ReshardingTimes {
    /// Sampling the new key, writing the coordinator's document, and creating the temporary collections.
    static let initialize: Micros = .milliseconds(1_000)
    /// One pass of applying writes that have arrived.
    static let apply: Micros = .milliseconds(500)
    /// Writes are blocked while the last ones are applied.
    static let blockWrites: Micros = .milliseconds(300)
    /// Reads are blocked too while the catalog changes and temporary collections are renamed.
    static let commit: Micros = .milliseconds(200)
    /// How often a resharding checks for a primary or the config servers that it waits for.
    static let faultPollInterval: Micros = .milliseconds(1_000)

    /// Applying writes takes as long as on a migration's recipient.
    static func applying(_ writes: Int) -> Micros {
        Micros(writes) * 1_000_000 / MigrationTimes.cloneDocumentsPerSecond
    }
}
