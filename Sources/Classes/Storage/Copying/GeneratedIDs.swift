import SQLDatabase

/// The counters from which new rows get their ids. They are copied so that the id of a deleted row is not used again.
enum GeneratedIDs {
    /// The tables and columns that have a sequence in PostgreSQL.
    private static let identities = """
        SELECT CAST(table_name AS TEXT) AS name, CAST(column_name AS TEXT) AS id
        FROM information_schema.columns WHERE table_schema = current_schema() AND is_identity = 'YES'
        """

    /// The highest id that was ever assigned, by table.
    static func highest(_ db: Database) throws -> [String: Int64] {
        let query: String =
            db.dialect == .sqlite
            ? "SELECT name, seq FROM sqlite_sequence"
            : """
            SELECT name, COALESCE(last_value, 0) FROM (\(identities)) AS found
            JOIN pg_sequences ON format('%I.%I', schemaname, sequencename) = pg_get_serial_sequence(quote_ident(name), id)
            """
        return try [String: Int64].fetchAll(db, sql: query)
    }

    /// Afterwards a new row gets an id above those of `highest`, and above all that its table has.
    static func advance(to highest: [String: Int64], of tables: [Table], _ db: Database) throws {
        let query: String =
            db.dialect == .sqlite
            ? "SELECT name FROM sqlite_master WHERE type = 'table' AND sql LIKE '%AUTOINCREMENT%'" : identities
        let counted: Set<String> = try String.fetchSet(db, sql: query)
        for table in tables where counted.contains(table.name) {
            let (name, column): (String, String) = (table.name, table.primaryKey[0])
            let stored: Int64 = try Int64.fetchOne(db, sql: "SELECT MAX(\(column)) FROM \(name)") ?? 0
            let last: Int64 = max(stored, highest[name] ?? 0)
            guard last > 0 else { continue }
            let update: String =
                db.dialect == .sqlite
                ? "DELETE FROM sqlite_sequence WHERE name = ?1; INSERT INTO sqlite_sequence (name, seq) VALUES (?1, ?2)"
                : "SELECT setval(pg_get_serial_sequence(?1, ?3), ?2)"
            try db.execute(sql: update, arguments: [name, last, column])
        }
    }
}
