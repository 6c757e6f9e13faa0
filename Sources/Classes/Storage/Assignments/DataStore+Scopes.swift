import LabEngine
package import SQLDatabase

/// An attempt counts in the classes that `class_attempt` lists for it.
extension DataStore {
    /// A learner's graded attempts in an assignment, in all modes, oldest first.
    package func gradedAttempts(
        of learner: String, lab: String, in scope: AttemptScope
    ) throws(StoreError) -> [SavedAttempt] {
        try read { db in try Self.attempts(of: learner, lab: lab, in: scope, db).filter(\.header.isGraded) }
    }

    /// Like `gradedAttempts`, with their progress.
    package func summaries(of learner: String, lab: String, in scope: AttemptScope) throws(StoreError)
        -> [AttemptSummary]
    {
        try read { db in try Self.summaries(of: learner, lab: lab, in: scope, db) }
    }

    static func summaries(of learner: String, lab: String, in scope: AttemptScope, _ db: Database) throws
        -> [AttemptSummary]
    {
        try rows(ofAttemptsOf: learner, lab: lab, in: scope, db).map { row in
            let saved = try attempt(row)
            return AttemptSummary(
                attempt: saved, status: try status(of: saved.id, stored: row.decode(forColumn: "status"), db))
        }.filter(\.attempt.header.isGraded)
    }

    /// The attempts that an instructor lets count regardless of the assignment's rules.
    package func acceptedAttempts(of learner: String, lab: String, in classID: ClassID) throws(StoreError) -> Set<Int64>
    {
        let query = """
            SELECT attempt.id FROM attempt JOIN class_attempt ON class_attempt.attempt = attempt.id
            WHERE learner = ? AND lab = ? AND class = ? AND is_accepted
            """
        return try read { db in Set(try Int64.fetchAll(db, sql: query, arguments: [learner, lab, classID])) }
    }

    /// Oldest first. Without a scope, those of all classes.
    static func attempts(
        of learner: String, lab: String, in scope: AttemptScope?, _ db: Database
    ) throws -> [SavedAttempt] {
        try rows(ofAttemptsOf: learner, lab: lab, in: scope, db).map(attempt)
    }

    private static func rows(ofAttemptsOf learner: String, lab: String, in scope: AttemptScope?, _ db: Database) throws
        -> [Row]
    {
        try Row.fetchAll(
            db,
            sql:
                "SELECT * FROM attempt WHERE learner = :learner AND lab = :lab AND \(scope?.condition ?? "TRUE") ORDER BY id",
            arguments: ["learner": learner, "lab": lab, "class": scope?.classID]
        )
    }

    /// Adds a new attempt to its assignment.
    ///
    /// - Throws: `StoreError.rejected` if the learner has used up their attempts, or has not started the exam.
    static func add(_ attempt: SavedAttempt, to scope: AttemptScope?, _ db: Database) throws {
        guard let scope, scope.classID != nil else {
            try adoptAttempts(where: "attempt.id = ?", attempt.id, db)
            // An ended class may have released the solutions, so a later class must not adopt this work automatically.
            return try link(as: .other, where: "attempt.id = ? AND ended IS NOT NULL", attempt.id, db)
        }
        if scope.origin == .exam, try !hasStartedExam(of: attempt, in: scope, db) {
            throw StoreError.rejected("You have not started this exam yet.")
        }
        if let limit = scope.limit,
            limit.usage(by: try summaries(of: attempt.owner, lab: attempt.header.lab, in: scope, db)).isUsedUp
        {
            throw limit.refusal
        }
        try db.execute(
            sql: "INSERT INTO class_attempt (class, attempt, origin) SELECT id, ?, ? FROM class WHERE id = ?",
            arguments: [attempt.id, scope.origin.rawValue, scope.classID])
    }

    private static func hasStartedExam(of attempt: SavedAttempt, in scope: AttemptScope, _ db: Database) throws -> Bool
    {
        let query = """
            SELECT 1 FROM assignment JOIN exam_start USING (class, exam) JOIN learner USING (person)
            WHERE class = ? AND lab = ? AND learner.id = ?
            """
        return try Int.fetchOne(db, sql: query, arguments: [scope.classID, attempt.header.lab, attempt.owner]) != nil
    }

    /// An SQL condition on the table `attempt`.
    package static let hasNoClass =
        "NOT lost_class AND NOT EXISTS (SELECT 1 FROM class_attempt AS link WHERE link.attempt = attempt.id)"

    /// Adds attempts that belong to no class to those classes of their learner that have the lab.
    ///
    /// Call it whenever a class gains a member or a lab.
    ///
    /// - Parameter condition: SQL for the tables `class`, `member` and `attempt`, with `id` as its argument.
    package static func adoptAttempts(where condition: String, _ id: some SQLConvertible, _ db: Database) throws {
        try link(as: .regular, where: "\(condition) AND ended IS NULL", id, db)
    }

    private static func link(
        as origin: AttemptOrigin, where condition: String, _ id: some SQLConvertible, _ db: Database
    ) throws {
        try db.execute(
            sql: """
                INSERT INTO class_attempt (class, attempt, origin)
                SELECT class.id, attempt.id, '\(origin.rawValue)'
                FROM class JOIN member ON member.class = class.id JOIN learner ON learner.person = member.person
                    JOIN attempt ON attempt.learner = learner.id
                WHERE \(condition) AND \(hasNoClass)
                    AND attempt.lab IN (SELECT lab FROM assignment WHERE assignment.class = class.id)
                """,
            arguments: [id])
    }
}
