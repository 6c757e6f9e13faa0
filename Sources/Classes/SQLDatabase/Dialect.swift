/// The few things that SQLite and PostgreSQL write differently. All other SQL must be valid in both.
package enum Dialect: Sendable, Hashable {
    case sqlite
    case postgres

    /// Ends a query whose rows must stay unchanged until the transaction ends. SQLite has only one writer anyway.
    package var forUpdate: String { self == .postgres ? "FOR NO KEY UPDATE" : "" }

    /// The database's clock in seconds since 1970. Unlike their own clocks, it is the same for all servers.
    package var now: String {
        switch self {
        case .sqlite: "CAST(strftime('%s', 'now') AS INTEGER)"
        case .postgres: "CAST(floor(extract(epoch FROM clock_timestamp())) AS BIGINT)"
        }
    }

    /// A statement after which foreign keys are checked only at the end of the transaction.
    package var deferForeignKeys: String {
        self == .postgres ? "SET CONSTRAINTS ALL DEFERRED" : "PRAGMA defer_foreign_keys = ON"
    }

    /// A field of the JSON object in a text column.
    package func field(_ name: String, ofJSON column: String) -> String {
        switch self {
        case .sqlite: "json_extract(\(column), '$.\(name)')"
        // An escaped U+0000 anywhere in the object would be an error.
        case .postgres: #"(CAST(replace(\#(column), '\u0000', '\ufffd') AS json) ->> '\#(name)')"#
        }
    }

    /// Restricts ids to numbers, because they are interpolated into the query.
    package typealias ID = ExpressibleByIntegerLiteral & CustomStringConvertible

    /// A condition on a column of ids. PostgreSQL does not accept an empty list.
    package func isOneOf(_ column: String, _ ids: [some ID]) -> String {
        ids.isEmpty ? "FALSE" : "\(column) IN (\(ids.map(\.description).joined(separator: ", ")))"
    }

    /// Like `isOneOf`; nil stands for all ids.
    package func isAmong(_ column: String, _ ids: [some ID]?) -> String { ids.map { isOneOf(column, $0) } ?? "TRUE" }

    func placeholder(_ number: Int) -> String { (self == .postgres ? "$" : "?") + String(number) }
}
