import SQLDatabase
package import Storage

/// Who is in a class, for the list of classes.
package struct ClassSize: Sendable, Hashable {
    package fileprivate(set) var learners = 0
    /// The instructors' names, sorted.
    package fileprivate(set) var instructors: [String] = []
}

extension ClassStore {
    /// Keyed by class id.
    package func sizes(of classIDs: [ClassID]) throws(StoreError) -> [ClassID: ClassSize] {
        try progress.read { db in
            let members = "role = ? AND \(db.dialect.isOneOf("class", classIDs))"
            let counts = "SELECT class, COUNT(*) FROM member WHERE \(members) GROUP BY class"
            let names =
                "SELECT class, name FROM member JOIN learner USING (person) WHERE \(members) ORDER BY lower(name)"
            var sizes: [ClassID: ClassSize] = [:]
            for id in classIDs { sizes[id] = ClassSize() }
            for row in try Row.fetchAll(db, sql: counts, arguments: [Role.learner.rawValue]) {
                sizes[try row.decode(ClassID.self, atIndex: 0)]?.learners = try row.decode(atIndex: 1)
            }
            for row in try Row.fetchAll(db, sql: names, arguments: [Role.instructor.rawValue]) {
                sizes[try row.decode(ClassID.self, atIndex: 0)]?.instructors.append(try row.decode(atIndex: 1))
            }
            return sizes
        }
    }

    /// When each member last worked on one of the class's labs, in seconds since 1970.
    package func lastActivity(in labClass: LabClass) throws(StoreError) -> [PersonID: Int64] {
        try progress.read { db in
            try [PersonID: Int64].fetchAll(
                db,
                sql: """
                    SELECT person, MAX(COALESCE(last_input, began)) AS last
                    FROM member JOIN learner USING (person) JOIN attempt ON attempt.learner = learner.id
                    WHERE class = :class AND lab IN (SELECT lab FROM assignment WHERE class = :class)
                    GROUP BY person
                    """,
                arguments: ["class": labClass.id])
        }
    }

    /// How many personal links a person has, and how many sessions that have not expired.
    package func signIns(of person: PersonID, clock: Int64) throws(StoreError) -> (links: Int, sessions: Int) {
        try progress.read { db in
            let links = try Int.fetchOne(
                db, sql: "SELECT COUNT(*) FROM link WHERE person = ? AND \(DataStore.isLinkCurrent(db))",
                arguments: [person])
            let sessions = try Int.fetchOne(
                db, sql: "SELECT COUNT(*) FROM session WHERE person = ? AND expires > ?", arguments: [person, clock])
            return (links ?? 0, sessions ?? 0)
        }
    }
}
