import SQLDatabase

extension DataStore {
    /// Lets `update` read and change the expiry times of some names, atomically across all servers.
    ///
    /// It may be called twice. If it changes nothing, nothing is written. Times are in milliseconds since 1970.
    package func updateRateLimits<Value>(
        _ names: [String], clockMs: Int64, _ update: (inout [String: Int64]) -> Value
    ) throws(StoreError) -> Value {
        let known: [String: Int64] = try read { db in try Self.expiries(of: names, after: clockMs, db) }
        var expiries: [String: Int64] = known
        let value: Value = update(&expiries)
        guard expiries != known else { return value }
        return try write(.concurrent) { db in
            // This row is only a lock. An exclusive transaction would make all learners' inputs wait.
            try db.execute(
                sql: """
                    INSERT INTO rate_limit (name, expires_ms) VALUES ('', 0) ON CONFLICT (name) DO UPDATE SET expires_ms = 0;
                    DELETE FROM rate_limit WHERE expires_ms <= ? AND name <> ''
                    """,
                arguments: [clockMs])
            let known: [String: Int64] = try Self.expiries(of: names, after: clockMs, db)
            var expiries: [String: Int64] = known
            let value: Value = update(&expiries)
            for (name, time) in expiries where time != known[name] {
                try db.execute(
                    sql: """
                        INSERT INTO rate_limit (name, expires_ms) VALUES (?, ?)
                        ON CONFLICT (name) DO UPDATE SET expires_ms = excluded.expires_ms
                        """,
                    arguments: [Token.hash(name), time])
            }
            return value
        }
    }

    /// Names are stored hashed, because they contain join codes and network addresses.
    private static func expiries(of names: [String], after clockMs: Int64, _ db: Database) throws -> [String: Int64] {
        var expiries: [String: Int64] = [:]
        for name in names {
            expiries[name] = try Int64.fetchOne(
                db, sql: "SELECT expires_ms FROM rate_limit WHERE name = ? AND expires_ms > ?",
                arguments: [Token.hash(name), clockMs])
        }
        return expiries
    }
}
