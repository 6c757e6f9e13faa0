import GRDB

extension ProgressStore {
    /// The address that a class server on this store printed last, such as `https://labs.example.org/`.
    package func serverAddress() throws(ProgressError) -> String? {
        try read { db in try String.fetchOne(db, sql: "SELECT value FROM setting WHERE name = 'address'") }
    }

    package func setServerAddress(_ address: String) throws(ProgressError) {
        try write { db in
            try db.execute(
                sql: """
                    INSERT INTO setting (name, value) VALUES ('address', ?)
                    ON CONFLICT (name) DO UPDATE SET value = excluded.value
                    """,
                arguments: [address])
        }
    }
}
