/// A connection to a database, which one thread uses at a time.
package protocol SQLConnection: AnyObject {
    var dialect: Dialect { get }

    /// Runs one statement, whose placeholders are in the dialect's notation.
    func run(_ statement: String, _ arguments: [SQLValue]) throws -> QueryResult

    /// Sorted by name, without the database's own tables.
    func tables() throws -> [Table]
}

package struct QueryResult: Sendable {
    package let rows: [Row]
    /// The number of rows that an INSERT, UPDATE or DELETE has changed.
    package let changesCount: Int

    package init(rows: [Row], changesCount: Int) {
        (self.rows, self.changesCount) = (rows, changesCount)
    }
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
    /// Without the primary key.
    package var uniqueKeys: [[String]] = []
    package var foreignKeys: [ForeignKey] = []

    package init(name: String) {
        self.name = name
    }
}
