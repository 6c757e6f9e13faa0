package import SQLDatabase

extension DataStore {
    /// Makes all servers read the `Schedule` of a class again; by default of all classes.
    ///
    /// The revision is random, because a counter would repeat its values after a backup was restored.
    package static func markSchedulesChanged(of classID: ClassID? = nil, _ db: Database) throws {
        let condition: String = classID == nil ? "TRUE" : "id = ?2"
        try db.execute(
            sql: "UPDATE class SET schedule_revision = ?1 WHERE \(condition)", arguments: [Token.random(), classID])
    }
}
