package import SQLDatabase

/// Records that grades may have to be sent to a platform. Each record is written in the transaction that changes the
/// grade, so that a crash cannot separate the two. Classes without a platform get none.
extension DataStore {
    /// The minimum interval between regrades of a class during a burst of changes, such as a verification.
    package static let regradePauseSeconds = 3

    /// Records that any grade of the class may have changed.
    package static func recordGradeChange(in classID: ClassID, _ db: Database) throws {
        try recordGradeChange(inClasses: "?", of: classID, db)
    }

    /// - Parameter query: SQL for the ids of classes, with `id` as its argument.
    package static func recordGradeChange(inClasses query: String, of id: some SQLConvertible, _ db: Database) throws {
        try db.execute(
            sql: """
                UPDATE platform_service SET changes = changes + 1, due = regraded + \(regradePauseSeconds)
                WHERE class IN (\(query))
                """,
            arguments: [id])
    }

    package static func recordGradeChange(of person: PersonID, in classID: ClassID, _ db: Database) throws {
        try db.execute(
            sql: """
                INSERT INTO grade_change (class, person)
                SELECT class, person FROM member JOIN platform_service USING (class) WHERE class = ? AND person = ?
                """,
            arguments: [classID, person])
    }

    /// Only inserts, so that the inputs of a class do not wait for each other.
    static func recordGradeChange(ofAttempt id: Int64, _ db: Database) throws {
        try db.execute(
            sql: """
                INSERT INTO grade_change (class, person)
                SELECT member.class, member.person FROM attempt CROSS JOIN learner CROSS JOIN class_attempt
                    CROSS JOIN member CROSS JOIN platform_service
                WHERE attempt.id = ? AND learner.id = attempt.learner AND class_attempt.attempt = attempt.id
                    AND member.class = class_attempt.class AND member.person = learner.person
                    AND platform_service.class = member.class
                """,
            arguments: [id])
    }
}
