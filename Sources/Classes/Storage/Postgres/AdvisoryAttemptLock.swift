import Foundation
import LabEngine
import SQLDatabase
import Synchronization

/// Locks an attempt for one run with an advisory lock, which the database releases when the run's connection ends.
///
/// The lock does not survive a restart of the database. Appending still checks that the run has seen the last line.
final class AdvisoryAttemptLock: StoreLock {
    /// Owns the connection that holds the lock. Nil once it is released.
    private let session: Mutex<PostgresPool?>

    /// - Throws: `StoreError.attemptTaken` if the attempt is locked already.
    init(_ attempt: SavedAttempt, url: PostgresURL, timeouts: PostgresTimeouts) throws(StoreError) {
        let pool = PostgresPool(url, size: 1, timeouts: timeouts)
        session = Mutex(pool)
        do {
            try pool.transaction(start: ["BEGIN"], isReadOnly: false) { try Self.lock(attempt, $0) }
        } catch {
            throw StoreError(postgres: error, store: url.description)
        }
    }

    deinit { release() }

    /// Unlocks explicitly: closing the connection would also release the lock, but asynchronously.
    func release() {
        try? session.withLock { exchange(&$0, with: nil) }?.transaction(start: ["BEGIN"], isReadOnly: true) { db in
            try db.execute(sql: "SELECT pg_advisory_unlock_all()")
        }
    }

    /// Checking and locking are serialized across runs. The last lock waits only for transactions that have called
    /// `isFree`.
    private static func lock(_ attempt: SavedAttempt, _ db: Database) throws {
        try db.execute(sql: "SELECT pg_advisory_xact_lock(hashtextextended('run', ?))", arguments: [attempt.id])
        if let holder = try holder(of: attempt, db) {
            throw StoreError.attemptTaken(lab: attempt.header.lab, holder: holder)
        }
        let name = "process \(getpid()) on \(ProcessInfo.processInfo.hostName)"
        try db.execute(sql: "SELECT set_config('application_name', ?, FALSE)", arguments: [name])
        try db.execute(sql: "SELECT pg_advisory_lock(\(key(id: "?")))", arguments: [attempt.id])
    }

    /// An SQL condition. If it is true, no run can lock the attempt until the transaction ends.
    static func isFree(id: String) -> String { "pg_try_advisory_xact_lock_shared(\(key(id: id)))" }

    /// `pg_locks`, which is slow to read, is only used if the lock is not free.
    static func holder(of attempt: SavedAttempt, _ db: Database) throws -> String? {
        if try Bool.fetchOne(db, sql: "SELECT \(isFree(id: "?"))", arguments: [attempt.id]) == true { return nil }
        return try String.fetchOne(
            db,
            sql: """
                SELECT COALESCE(application_name, 'process unknown') FROM pg_locks LEFT JOIN pg_stat_activity USING (pid)
                WHERE locktype = 'advisory' AND mode = 'ExclusiveLock' AND objsubid = 1
                    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                    AND (CAST(classid AS BIGINT) << 32 | CAST(objid AS BIGINT)) = \(key(id: "?"))
                """,
            arguments: [attempt.id])
    }

    /// The key includes the schema, because a copy of the store in another schema has the same ids.
    private static func key(id: String) -> String { "hashtextextended(current_schema(), \(id))" }
}
