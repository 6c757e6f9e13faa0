import SQLDatabase

/// Inserts rows, many with one statement.
struct TableWriter {
    /// The numbers of rows in a statement. There are few, because each statement is prepared and cached.
    private static let groupSizes: [Int] = [64, 8, 1]

    private let table: Table

    init(_ table: Table) {
        self.table = table
    }

    func insert(_ rows: [[SQLValue]], _ db: Database) throws {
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

    /// A file of an earlier version can have text with U+0000, which is replaced like that of a new row.
    private static func portable(_ value: SQLValue) -> SQLValue {
        if case .text(let text) = value { text.sqlValue } else { value }
    }
}
