import Synchronization

/// Runs SQL within a transaction. Statements are parsed and prepared once, and then cached.
package final class Database {
    /// A query has a placeholder without an argument.
    package struct MissingArgument: Error {
        package let sql: String
    }

    private struct Key: Hashable {
        let sql: String
        let dialect: Dialect
    }

    /// Bounds the cache: some queries contain lists of ids, so there is no limit to the number of distinct queries.
    package static let maxCachedStatements = 500
    private static let parsed = Mutex<[Key: [ParsedStatement]]>([:])

    private let connection: any SQLConnection

    package init(_ connection: any SQLConnection) {
        self.connection = connection
    }

    package var dialect: Dialect { connection.dialect }

    package func tables() throws -> [Table] { try connection.tables() }

    /// The number of rows that the last INSERT, UPDATE or DELETE has changed.
    package var changesCount: Int { connection.changesCount }

    /// For a migration or a copy, whose statements take time proportional to the size of the store.
    package func removeTimeLimits() throws { try connection.removeTimeLimits() }

    /// Runs one or more statements. An error fails the transaction, but a later call may be the one that throws it.
    package func execute(sql: String, arguments: StatementArguments = []) throws {
        try forEachStatement(in: sql, arguments) { try connection.execute($0, $1) }
    }

    /// The rows of the last statement.
    fileprivate func rows(_ sql: String, _ arguments: StatementArguments) throws -> [Row] {
        var rows: [Row] = []
        try forEachStatement(in: sql, arguments) { rows = try connection.run($0, $1) }
        return rows
    }

    private func forEachStatement(
        in sql: String, _ arguments: StatementArguments, _ body: (String, [SQLValue]) throws -> Void
    ) throws {
        for statement in statements(in: sql) {
            let values: [SQLValue] = try statement.placeholders.map {
                guard let value = arguments.value(for: $0) else { throw MissingArgument(sql: sql) }
                return value
            }
            try body(statement.text, values)
        }
    }

    private func statements(in sql: String) -> [ParsedStatement] {
        let key = Key(sql: sql, dialect: dialect)
        if let known = Self.parsed.withLock({ $0[key] }) { return known }
        let statements: [ParsedStatement] = ParsedStatement.all(in: sql, dialect: dialect)
        Self.parsed.withLock { parsed in
            if parsed.count >= Self.maxCachedStatements { parsed = [:] }
            parsed[key] = statements
        }
        return statements
    }
}

extension Row {
    package static func fetchAll(_ db: Database, sql: String, arguments: StatementArguments = []) throws -> [Row] {
        try db.rows(sql, arguments)
    }

    /// The whole result is read, so a query that can have many rows needs `LIMIT 1`.
    package static func fetchOne(_ db: Database, sql: String, arguments: StatementArguments = []) throws -> Row? {
        try db.rows(sql, arguments).first
    }
}

/// These methods read the first column of the result.
extension SQLConvertible {
    package static func fetchAll(_ db: Database, sql: String, arguments: StatementArguments = []) throws -> [Self] {
        try db.rows(sql, arguments).map { try $0.decode(atIndex: 0) }
    }

    /// Nil if there is no row, or the value is NULL.
    package static func fetchOne(_ db: Database, sql: String, arguments: StatementArguments = []) throws -> Self? {
        guard let row = try db.rows(sql, arguments).first else { return nil }
        return try row.decode(Self?.self, atIndex: 0)
    }
}

extension SQLConvertible where Self: Hashable {
    package static func fetchSet(_ db: Database, sql: String, arguments: StatementArguments = []) throws -> Set<Self> {
        Set(try fetchAll(db, sql: sql, arguments: arguments))
    }
}

extension Dictionary where Key: SQLConvertible, Value: SQLConvertible {
    /// Reads the keys from the first column and the values from the second.
    package static func fetchAll(_ db: Database, sql: String, arguments: StatementArguments = []) throws -> Self {
        try db.rows(sql, arguments).reduce(into: Self()) { values, row in
            values[try row.decode(Key.self, atIndex: 0)] = try row.decode(Value.self, atIndex: 1)
        }
    }
}
