import SQLDatabase

/// The advisory lock that every writing transaction takes. Each schema has its own.
struct WriteLock {
    /// "shll" in ASCII.
    private static let number = 0x7368_6C6C

    let timeouts: PostgresTimeouts

    /// Takes the lock, and makes the database release it if this process stalls between two statements.
    func statement(isShared: Bool) -> String {
        """
        SELECT set_config('idle_in_transaction_session_timeout', '\(timeouts.idleWriting)s', TRUE),
            pg_advisory_xact_lock\(isShared ? "_shared" : "")(\(Self.number), hashtext(current_schema()))
        """
    }

    /// Terminates lock holders that stall while a statement or its result is in transit, when no timeout applies.
    func terminateStalledHolders(_ db: Database) throws {
        try db.execute(
            sql: """
                SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
                WHERE locktype = 'advisory' AND granted AND datname = current_database() AND objsubid = 2
                    AND classid = \(Self.number) AND objid = CAST(hashtext(current_schema()) AS oid)
                    AND state = 'active' AND wait_event IN ('ClientRead', 'ClientWrite')
                    AND query_start < now() - INTERVAL '\(timeouts.idleWriting) seconds'
                """)
    }
}
