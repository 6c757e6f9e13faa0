import SQLDatabase

/// A lease lets one of several servers do a background job. If that server dies, the lease expires.
extension DataStore {
    /// Takes or renews a lease. False if another holder has it.
    ///
    /// - Parameter holder: Unique among all processes, such as a `Token.random()`.
    package func acquireLease(_ name: String, holder: String, seconds: Int) throws(StoreError) -> Bool {
        try write(.concurrent) { db in
            try db.execute(
                sql: """
                    INSERT INTO lease (name, holder, expires) VALUES (?, ?, \(db.dialect.now) + ?)
                    ON CONFLICT (name) DO UPDATE SET holder = excluded.holder, expires = excluded.expires
                    WHERE lease.holder = excluded.holder OR lease.expires <= \(db.dialect.now)
                    """,
                arguments: [name, holder, seconds])
            return db.changesCount == 1
        }
    }

    package func releaseLease(_ name: String, holder: String) throws(StoreError) {
        try write(.concurrent) { db in
            try db.execute(sql: "DELETE FROM lease WHERE name = ? AND holder = ?", arguments: [name, holder])
        }
    }
}
