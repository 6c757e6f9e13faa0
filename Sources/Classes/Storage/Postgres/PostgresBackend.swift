import SQLDatabase

/// A store in PostgreSQL, which several servers can share.
final class PostgresBackend: StoreBackend {
    /// For each process.
    static let poolSize = 4
    private static let maxRunsAfterDeadlock = 3

    let url: PostgresURL
    let name: String
    /// Reading does not wait for writers here, so nothing needs to be cached.
    let revision: Int32? = nil
    let pool: PostgresPool
    private let timeouts: PostgresTimeouts
    private let writeLock: WriteLock
    private let starts: [TransactionKind: [String]]

    /// Connects, and migrates the tables. With `creates`, they are created if they are missing.
    init(_ url: PostgresURL, creates: Bool, timeouts: PostgresTimeouts) throws(ProgressError) {
        (self.url, name, self.timeouts) = (url, url.description, timeouts)
        pool = PostgresPool(url, size: Self.poolSize, timeouts: timeouts)
        writeLock = WriteLock(timeouts: timeouts)
        starts = Self.starts(writeLock)
        do {
            let isCurrent: Bool = try run(.reading) { try PostgresSchema.isCurrent($0, name: name, creates: creates) }
            if !isCurrent { try migrate() }
        } catch PostgresError.refused(let detail) {
            throw .databaseFailed(store: name, detail: detail)
        } catch {
            throw ProgressError(postgres: error, store: name)
        }
    }

    /// Another server may be migrating, which can take longer than the usual lock timeout.
    private func migrate() throws {
        let start: [String] = ["BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE", "SET LOCAL lock_timeout = 0"]
        try pool.transaction(start: start, isReadOnly: false) { db in
            try db.removeTimeLimits()
            try db.execute(sql: writeLock.statement(isShared: false))
            try PostgresSchema.migrate(db, name: name)
        }
    }

    func transaction<T>(
        _ kind: TransactionKind, savesInput: Bool, _ body: (Database) throws -> T
    ) throws(ProgressError) -> T {
        do {
            // Only these can deadlock: an exclusive transaction runs alone, and a reading one locks no rows.
            for _ in 1..<Self.maxRunsAfterDeadlock where kind == .concurrent {
                do {
                    return try run(kind, body)
                } catch PostgresError.statement(.deadlockDetected, _) {
                    continue
                }
            }
            return try run(kind, body)
        } catch {
            if case PostgresError.statement(.lockNotAvailable, _) = error {
                try? run(.reading, writeLock.terminateStalledHolders)
            }
            throw ProgressError(postgres: error, store: name, savesInput: savesInput)
        }
    }

    private func run<T>(_ kind: TransactionKind, _ body: (Database) throws -> T) throws -> T {
        try pool.transaction(start: starts[kind] ?? [], isReadOnly: kind == .reading, body)
    }

    /// A writing transaction must see what was committed while it waited for the lock, so it has no snapshot.
    private static func starts(_ lock: WriteLock) -> [TransactionKind: [String]] {
        let writing = "BEGIN ISOLATION LEVEL READ COMMITTED"
        return [
            .reading: ["BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"],
            .exclusive: [writing, lock.statement(isShared: false)],
            .concurrent: [writing, lock.statement(isShared: true)],
        ]
    }

    func lock(_ attempt: SavedAttempt) throws(ProgressError) -> (any StoreLock)? {
        try AdvisoryAttemptLock(attempt, url: url, timeouts: timeouts)
    }

    var isUnlocked: String { AdvisoryAttemptLock.isFree(id: "attempt.id") }

    func holder(of attempt: SavedAttempt, _ db: Database) throws -> String? {
        try AdvisoryAttemptLock.holder(of: attempt, db)
    }

    /// Autovacuum reclaims deleted rows.
    func cleanUp(afterDeleting attempts: [SavedAttempt]) {}

    func checkWritable() throws(ProgressError) {
        try transaction(.concurrent, savesInput: false) { try $0.execute(sql: "DELETE FROM lease WHERE FALSE") }
    }

    func onReopening(_ report: @escaping @Sendable (String) -> Void) {
        pool.observeOutages { [name] outage in
            report(outage.map { "Lost the database \(name) (\($0.detail))." } ?? "The database \(name) is back.")
        }
    }
}
