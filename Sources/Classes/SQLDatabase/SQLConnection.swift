/// A connection to a database, which one thread uses at a time.
package protocol SQLConnection: AnyObject {
    var dialect: Dialect { get }

    /// Runs one statement, whose placeholders are in the dialect's notation.
    func run(_ statement: String, _ arguments: [SQLValue]) throws -> [Row]

    /// Like `run`, but the statement may wait to be sent with a later one, which then throws its error.
    func execute(_ statement: String, _ arguments: [SQLValue]) throws

    /// The number of rows that the last INSERT, UPDATE or DELETE has changed.
    var changesCount: Int { get }

    /// Lets the rest of the transaction take as long as it needs.
    func removeTimeLimits() throws

    /// Sorted by name, without the database's own tables.
    func tables() throws -> [Table]
}

extension SQLConnection {
    package func execute(_ statement: String, _ arguments: [SQLValue]) throws { _ = try run(statement, arguments) }
}

/// A table as the database describes it.
package struct Table: Sendable, Hashable {
    package struct ForeignKey: Sendable, Hashable {
        package let parent: String
        package var columns: [String] = []
        package var parentColumns: [String] = []
        /// Whether a row is deleted with its parent.
        package let cascades: Bool

        package init(parent: String, cascades: Bool) {
            (self.parent, self.cascades) = (parent, cascades)
        }
    }

    package let name: String
    package var columns: [String] = []
    package var primaryKey: [String] = []
    /// Excludes the primary key.
    package var uniqueKeys: [[String]] = []
    package var foreignKeys: [ForeignKey] = []

    package init(name: String) {
        self.name = name
    }
}
