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

    /// Some queries contain lists of ids, so their number has no bound.
    package static let maxCachedStatements = 500
    private static let parsed = Mutex<[Key: [ParsedStatement]]>([:])

    private let connection: any SQLConnection
    /// The number of rows that the last INSERT, UPDATE or DELETE has changed.
    package private(set) var changesCount = 0

    package init(_ connection: any SQLConnection) {
        self.connection = connection
    }

    package var dialect: Dialect { connection.dialect }

    package func tables() throws -> [Table] { try connection.tables() }

    /// Runs one or more statements.
    package func execute(sql: String, arguments: StatementArguments = []) throws {
        _ = try rows(sql, arguments)
    }

    /// The rows of the last statement.
    fileprivate func rows(_ sql: String, _ arguments: StatementArguments) throws -> [Row] {
        var rows: [Row] = []
        for statement in statements(in: sql) {
            let values: [SQLValue] = try statement.placeholders.map {
                guard let value = arguments.value(for: $0) else { throw MissingArgument(sql: sql) }
                return value
            }
            let result: QueryResult = try connection.run(statement.text, values)
            (rows, changesCount) = (result.rows, result.changesCount)
        }
        return rows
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

/// These read the first column.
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
