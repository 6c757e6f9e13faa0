import SQLDatabase

/// A learner who began a lab, or joined to do so.
package struct SavedLearner: Sendable, Hashable, Codable {
    /// The name under which new journals are recorded: `Person.learner`.
    package var id: String
    /// The display name.
    package var name: String
    /// `Person.id`.
    package var person: PersonID
    /// When the learner joined or began the first attempt, in seconds since 1970.
    package var since: Int64
    package var attempts: Int

    static let query = "SELECT *, (SELECT COUNT(*) FROM attempt WHERE learner = learner.id) AS attempts FROM learner"

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        name = try row.decode(forColumn: "name")
        person = try row.decode(forColumn: "person")
        since = try row.decode(forColumn: "since")
        attempts = try row.decode(forColumn: "attempts")
    }
}

extension DataStore {
    /// Everybody except staff who have no attempts, sorted by name.
    package func learners() throws(StoreError) -> [SavedLearner] {
        try read { db in
            try Row.fetchAll(
                db,
                sql: """
                    \(SavedLearner.query)
                    WHERE id IN (SELECT learner FROM attempt)
                        OR person IN (SELECT person FROM member WHERE role = 'learner')
                        OR (NOT administrator AND person NOT IN (SELECT person FROM member))
                    ORDER BY name, id
                    """
            ).map(SavedLearner.init)
        }
    }
}
