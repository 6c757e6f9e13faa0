import SQLDatabase
package import Storage

/// A grade that an instructor has set. Later work does not change it.
package struct GradeOverride: Sendable, Hashable, Codable {
    package static let maxReasonBytes = 2_000

    /// Out of the assignment's maximum; nil if the learner is excused.
    package let points: Double?
    package let reason: String

    package init(points: Double?, reason: String) { (self.points, self.reason) = (points, reason) }

    init(_ row: Row) throws {
        (points, reason) = (try row.decode(forColumn: "points"), try row.decode(forColumn: "reason"))
    }
}

extension ClassStore {
    /// Nil lets the learner's work count again.
    package func setOverride(
        _ override: GradeOverride?, of lab: String, for person: PersonID, in classID: ClassID
    ) throws(ProgressError) {
        try progress.write { db in
            try Self.replaceRow(
                in: "grade_override", ["class": classID, "person": person, "lab": lab],
                with: override.map { ["points": $0.points, "reason": $0.reason] }, db)
            try ProgressStore.recordGradeChange(of: person, in: classID, db)
            try ProgressStore.markSchedulesChanged(of: classID, db)
        }
    }

    /// Lets an attempt count although it belongs to another class or breaks a rule, or takes that back.
    package func setAccepted(_ isAccepted: Bool, _ work: MemberAttempt, in classID: ClassID) throws(ProgressError) {
        try progress.write { db in
            try db.execute(
                sql: """
                    INSERT INTO class_attempt (class, attempt, origin, is_accepted) VALUES (?, ?, ?, ?)
                    ON CONFLICT (attempt, class) DO UPDATE SET is_accepted = excluded.is_accepted
                    """,
                arguments: [classID, work.attempt.id, AttemptOrigin.other.rawValue, isAccepted])
            try ProgressStore.recordGradeChange(of: work.person, in: classID, db)
        }
    }
}
