package import SQLDatabase

/// A learner or a member of staff.
package struct Person: Sendable, Hashable, Codable {
    /// Never changes, and is not reused.
    package let id: PersonID
    /// The name under which the person's new journals are recorded. It never changes, because seeds depend on it.
    package let learner: String
    /// The name that pages and grades show.
    package var name: String
    package var isAdministrator: Bool

    /// From a row with the columns of the table `learner`.
    package init(_ row: Row) throws {
        id = try row.decode(forColumn: "person")
        learner = try row.decode(forColumn: "id")
        name = try row.decode(forColumn: "name")
        isAdministrator = try row.decode(forColumn: "administrator")
    }
}
