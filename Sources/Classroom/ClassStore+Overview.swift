package import Progress
import SQLCore

/// Who is in a class, for the list of classes.
package struct ClassSize: Sendable, Hashable {
    package let learners: Int
    /// Their names, sorted.
    package let instructors: [String]
}

extension ClassStore {
    package func size(of classID: Int64) throws(ProgressError) -> ClassSize {
        let members = "FROM member JOIN learner USING (person) WHERE class = ? AND role = ?"
        return try progress.read { db in
            ClassSize(
                learners: try Int.fetchOne(
                    db, sql: "SELECT COUNT(*) \(members)", arguments: [classID, Role.learner.rawValue]) ?? 0,
                instructors: try String.fetchAll(
                    db, sql: "SELECT name \(members) ORDER BY lower(name)",
                    arguments: [classID, Role.instructor.rawValue]))
        }
    }

    /// When each member last worked on one of the class's labs, in seconds since 1970.
    package func lastActivity(in labClass: LabClass) throws(ProgressError) -> [Int64: Int64] {
        try progress.read { db in
            let rows = try Row.fetchAll(
                db,
                sql: """
                    SELECT person, MAX(COALESCE(last_input, began)) AS last
                    FROM member JOIN learner USING (person) JOIN attempt ON attempt.learner = learner.id
                    WHERE class = :class AND (:all OR lab IN (SELECT lab FROM assignment WHERE class = :class))
                    GROUP BY person
                    """,
                arguments: ["class": labClass.id, "all": labClass.hasAllLabs])
            var times: [Int64: Int64] = [:]
            for row in rows {
                let person: Int64 = try row.decode(forColumn: "person")
                times[person] = try row.decode(Int64.self, forColumn: "last")
            }
            return times
        }
    }

    /// How many personal links a person has, and how many sessions that have not expired.
    package func signIns(of person: Int64, clock: Int64) throws(ProgressError) -> (links: Int, sessions: Int) {
        try progress.read { db in
            let links = try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM link WHERE person = ?", arguments: [person])
            let sessions = try Int.fetchOne(
                db, sql: "SELECT COUNT(*) FROM session WHERE person = ? AND expires > ?", arguments: [person, clock])
            return (links ?? 0, sessions ?? 0)
        }
    }
}
