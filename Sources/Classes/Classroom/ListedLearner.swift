import SQLDatabase
package import Storage

/// What a live page needs to know of a learner.
package struct ListedLearner: Sendable, Hashable {
    package let id: PersonID
    package let name: String
    package let rosterKey: String?
    package let identifier: String?
}

extension ClassStore {
    /// In the order in which they joined.
    package func learners(of classID: ClassID) throws(StoreError) -> [ListedLearner] {
        try progress.read { db in
            let query = """
                SELECT person, name, roster_key, identifier
                FROM member JOIN learner USING (person) LEFT JOIN platform_member USING (class, person)
                WHERE class = ? AND role = ? ORDER BY joined, person
                """
            return try Row.fetchAll(db, sql: query, arguments: [classID, Role.learner.rawValue]).map {
                ListedLearner(
                    id: try $0.decode(atIndex: 0), name: try $0.decode(atIndex: 1),
                    rosterKey: try $0.decode(atIndex: 2), identifier: try $0.decode(atIndex: 3)
                )
            }
        }
    }
}
