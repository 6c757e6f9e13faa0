import SQLDatabase

/// Reads a table in the order of its key, a few megabytes at a time.
struct TableReader {
    static let maxRows = 1_024
    /// A larger row is read in a batch of its own.
    static let maxBytes = 4 << 20

    private let table: Table
    /// The key of the last row that was read.
    private var position: [SQLValue] = []
    /// Adapts to the size of the rows, so that large ones are not measured repeatedly.
    private var lookahead = 16

    init(_ table: Table) {
        self.table = table
    }

    /// The values in the order of `Table.columns`; nil after the last row.
    mutating func next(_ db: Database) throws -> [[SQLValue]]? {
        let key: [String] = key(in: db.dialect)
        let size: String = table.columns.map { Self.size(of: $0, in: db.dialect) }.joined(separator: " + ")
        var (count, bytes) = (0, 0)
        for row in try select([size], limit: lookahead, by: key, db) {
            bytes += try row.decode(Int.self, atIndex: 0)
            if count > 0, bytes > Self.maxBytes { break }
            count += 1
        }
        guard count > 0, case let rows = try select(key + table.columns, limit: count, by: key, db),
            let last = rows.last
        else { return nil }
        (position, lookahead) = (Array(last.values.prefix(key.count)), min(2 * count, Self.maxRows))
        return rows.map { Array($0.values.dropFirst(key.count)) }
    }

    private func select(_ values: [String], limit: Int, by key: [String], _ db: Database) throws -> [Row] {
        let order: String = key.map { "\(table.name).\($0)" }.joined(separator: ", ")
        let after: String = position.map { _ in "?" }.joined(separator: ", ")
        let condition: String = position.isEmpty ? "" : "WHERE (\(order)) > (\(after))"
        return try Row.fetchAll(
            db,
            sql: "SELECT \(values.joined(separator: ", ")) FROM \(table.name) \(condition) ORDER BY \(order) LIMIT ?",
            arguments: StatementArguments(position + [limit.sqlValue]))
    }

    /// A table without a primary key is read by the addresses of its rows.
    private func key(in dialect: Dialect) -> [String] {
        dialect == .postgres && table.primaryKey == ["rowid"] ? ["ctid"] : table.primaryKey
    }

    private static func size(of column: String, in dialect: Dialect) -> String {
        let bytes: String =
            dialect == .postgres ? "octet_length(CAST(\(column) AS TEXT))" : "length(CAST(\(column) AS BLOB))"
        return "COALESCE(\(bytes), 0)"
    }
}
