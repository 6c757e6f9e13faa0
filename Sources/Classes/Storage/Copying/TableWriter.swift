import LabShell
import SQLDatabase

/// Inserts rows, many with one statement.
struct TableWriter {
    /// The allowed numbers of rows per statement. There are few, because each size is prepared and cached separately.
    private static let groupSizes: [Int] = [64, 8, 1]

    /// An index entry has at most 2,704 bytes, which include the other columns of the key.
    private static let maxKeyBytes = 1_350

    let table: Table

    func insert(_ rows: [[SQLValue]], _ db: Database) throws {
        guard db.dialect == .postgres, let problem = rows.compactMap(longKey).first else { return try write(rows, db) }
        // A long key fits if it compresses well. Otherwise PostgreSQL's error does not name the row.
        do {
            try write(rows, db)
            // Statements are only sent when a result is needed.
            _ = try Int.fetchOne(db, sql: "SELECT 1")
        } catch PostgresError.statement(_, let message) {
            throw StoreError.rejected("Nothing was copied (\(message)). \(problem)")
        }
    }

    private func write(_ rows: [[SQLValue]], _ db: Database) throws {
        let placeholders = "(\(table.columns.map { _ in "?" }.joined(separator: ", ")))"
        var rest: ArraySlice<[SQLValue]> = rows[...]
        for size in Self.groupSizes where rest.count >= size {
            let values: String = Array(repeating: placeholders, count: size).joined(separator: ", ")
            let sql = "INSERT INTO \(table.name) (\(table.columns.joined(separator: ", "))) VALUES \(values)"
            while rest.count >= size {
                try db.execute(sql: sql, arguments: StatementArguments(rest.prefix(size).joined().map(Self.portable)))
                rest = rest.dropFirst(size)
            }
        }
    }

    /// Describes a value that may be too long for an index.
    private func longKey(in row: [SQLValue]) -> String? {
        for (column, value) in zip(table.columns, row) {
            guard case .text(let text) = value, text.utf8.count > Self.maxKeyBytes,
                (table.uniqueKeys + [table.primaryKey]).joined().contains(column)
            else { continue }
            let values = Dictionary(uniqueKeysWithValues: zip(table.columns, row))
            var owner: String = "its owner"
            if case .text(let name)? = values["learner"] { owner = "the learner \(name)" }
            if case .integer(let id)? = values["person"] {
                owner = "the learner \(DataStore.argument(id: PersonID(number: id)))"
            }
            return """
                The key "\(text.abridged(maxBytes: 40))" in \(table.name).\(column) has \(text.utf8.count) bytes. \
                Export and delete \(owner), then copy again.
                """
        }
        return nil
    }

    /// A file of an earlier version can have text with U+0000, which is replaced like that of a new row.
    private static func portable(_ value: SQLValue) -> SQLValue {
        if case .text(let text) = value { text.sqlValue } else { value }
    }
}
