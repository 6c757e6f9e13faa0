import Foundation
package import SQLDatabase

/// Some rows and all that would be deleted with them, by table, for an export.
///
/// Merge, export and deletion all follow foreign keys, so a new table is covered as soon as it declares its keys.
package struct StoredRows: Sendable, Hashable, Encodable {
    /// A value of a column. Bytes are encoded as text if they are UTF-8, and otherwise as `{"base64": "…"}`.
    struct Value: Sendable, Hashable, Encodable {
        let stored: SQLValue

        func encode(to encoder: any Encoder) throws {
            var value = encoder.singleValueContainer()
            switch stored {
            case .null: try value.encodeNil()
            case .integer(let number): try value.encode(number)
            case .real(let number): try value.encode(number)
            case .text(let text): try value.encode(text)
            case .blob(let bytes):
                guard let text = String(validating: bytes, as: UTF8.self) else {
                    return try value.encode(["base64": bytes.base64EncodedString()])
                }
                try value.encode(text)
            }
        }
    }

    private(set) var tables: [String: [[String: Value]]] = [:]

    /// Columns that are not exported: they are secrets of the server, and say nothing about a person.
    private static let secrets: Set<String> = [
        "link.hash", "session.hash", "session.link_key", "class.secret", "exam.start_code",
    ]
    /// Columns that are not exported because they are internal to the server.
    private static let internals: Set<String> = ["class.schedule_revision", "scratch.token", "scratch.line_bytes"]
    /// Attempts are exported as journals, packs and grades are downloaded as files, and `name_key` is an index.
    private static let omittedTables: Set<String> = ["attempt", "line", "pack_part", "grade_preview", "name_key"]

    /// - Parameters:
    ///   - condition: SQL that selects the rows of `table`.
    ///   - filter: SQL that rows of a dependent table must also satisfy; nil for all.
    package init(
        from table: String, where condition: String, _ db: Database, filter: (Table) throws -> String? = { _ in nil }
    ) throws {
        let known: [Table] = try db.tables()
        let keys: [(Table, Table.ForeignKey)] = known.flatMap { table in
            table.foreignKeys.filter(\.cascades).map { (table, $0) }
        }
        var conditions: [String: [String]] = [:]
        var pending: [(table: String, condition: String)] = [(table, condition)]
        while let (parent, condition) = pending.popLast() {
            conditions[parent, default: []].append(condition)
            for (child, key) in keys where key.parent == parent && child.name != parent {
                let (own, theirs) = (key.columns.joined(separator: ", "), key.parentColumns.joined(separator: ", "))
                let owned = "(\(own)) IN (SELECT \(theirs) FROM \(parent) WHERE \(condition))"
                pending.append((child.name, try filter(child).map { "(\(owned) AND \($0))" } ?? owned))
            }
        }
        for (table, conditions) in conditions where !Self.omittedTables.contains(table) {
            let key: [String] = known.first { $0.name == table }?.primaryKey ?? []
            let order: String = key.isEmpty ? "" : " ORDER BY " + key.joined(separator: ", ")
            let rows = try Row.fetchAll(
                db, sql: "SELECT * FROM \(table) WHERE \(conditions.joined(separator: " OR "))\(order)")
            if !rows.isEmpty { tables[table] = rows.map { Self.values(of: $0, in: table) } }
        }
    }

    private static func values(of row: Row, in table: String) -> [String: Value] {
        var values: [String: Value] = [:]
        for (column, value) in zip(row.columns.names, row.values) where !secrets.contains("\(table).\(column)") {
            if internals.contains("\(table).\(column)") { continue }
            values[column] = Value(stored: value)
        }
        return values
    }

    package func encode(to encoder: any Encoder) throws {
        try tables.encode(to: encoder)
    }
}
