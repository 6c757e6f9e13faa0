import SQLDatabase

/// Pauses a job during which servers keep dying, to prevent a crash loop.
enum CrashLimit {
    /// The number of crashes within `pauseMinutes` that starts a pause. After a pause, one more crash starts the next.
    static let maxCrashes = 3
    static let pauseMinutes = 60

    private static let pauseHolder: String = "paused"

    /// Call it before taking the lease: one that expired without being released is the sign of a crash.
    ///
    /// - Throws: `StoreError.rejected` when a pause begins. The lease is then taken until it ends.
    static func check(job name: String, holder: String, in store: DataStore) throws {
        let hasCrashed: Bool = try store.write(.concurrent) { db in
            try db.execute(
                sql: "DELETE FROM lease WHERE name = ? AND holder NOT IN (?, ?) AND expires <= \(db.dialect.now)",
                arguments: [name, holder, pauseHolder])
            return db.changesCount == 1
        }
        guard hasCrashed else { return }
        let (key, nowMs, pauseMs): (String, Int64, Int64) = (
            "crash \(name)", WallTime.now() * 1_000, Int64(pauseMinutes) * 60_000
        )
        let isOverLimit: Bool = try store.updateRateLimits([key], clockMs: nowMs) { times -> Bool in
            let expiry: Int64 = (times[key] ?? nowMs) + pauseMs
            times[key] = expiry
            return expiry - nowMs > Int64(maxCrashes - 1) * pauseMs
        }
        guard isOverLimit, try store.acquireLease(name, holder: pauseHolder, seconds: pauseMinutes * 60) else { return }
        throw StoreError.rejected(
            "The job is paused for \(pauseMinutes) minutes, because a server crashed \(maxCrashes) times while running it."
        )
    }
}
