import SQLDatabase
package import Storage

/// A grade that an instructor has set. Later work does not change it.
package struct GradeOverride: Sendable, Hashable, Codable {
    package static let maxReasonBytes = 2_000

    /// The fraction of the assignment's maximum; nil if the learner is excused.
    package let share: Double?
    package let reason: String

    package init(share: Double?, reason: String) { (self.share, self.reason) = (share, reason) }

    init(_ row: Row) throws {
        (share, reason) = (try row.decode(forColumn: "share"), try row.decode(forColumn: "reason"))
    }
}

extension ClassStore {
    /// Nil lets the learner's work count again.
    package func setOverride(
        _ override: GradeOverride?, of lab: String, for person: PersonID, in classID: ClassID
    ) throws(StoreError) {
        try progress.write { db in
            try Self.replaceRow(
                in: "grade_override", ["class": classID, "person": person, "lab": lab],
                with: override.map { ["share": $0.share, "reason": $0.reason] }, db)
            try DataStore.recordGradeChange(of: person, in: classID, db)
            try DataStore.markSchedulesChanged(of: classID, db)
        }
    }

    /// Takes attempts out of an exam, so that their learner can start it again with a new clock.
    ///
    /// - Parameters:
    ///   - counting: The attempts that still count, with the points that they had at `cutoff`.
    ///   - due: The learner's due date before the retake.
    package func endSitting(
        _ attempts: [Int64], counting: Set<Int64>, at cutoff: Int64, due: Int64?, in classID: ClassID
    )
        throws(StoreError)
    {
        try progress.write { db in
            for attempt in attempts {
                try db.execute(
                    sql: """
                        UPDATE class_attempt SET origin = ?, is_accepted = ?, cutoff = ?, due_cutoff = ?
                        WHERE class = ? AND attempt = ?
                        """,
                    arguments: [
                        AttemptOrigin.regular.rawValue, counting.contains(attempt), cutoff,
                        due.flatMap { $0 < cutoff ? $0 : nil }, classID, attempt,
                    ])
            }
            try DataStore.recordGradeChange(in: classID, db)
        }
    }

    /// Takes attempts out of their assignment, where they then only count if they are accepted.
    package func setAside(_ attempts: [Int64], in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql:
                    "UPDATE class_attempt SET origin = ? WHERE class = ? AND \(db.dialect.isOneOf("attempt", attempts))",
                arguments: [AttemptOrigin.other.rawValue, classID])
            try DataStore.recordGradeChange(in: classID, db)
        }
    }

    /// Lets other attempts earn all points again, although steps were given up in these.
    package func liftCaps(of attempts: [Int64], in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(sql: "UPDATE attempt SET capped_steps = 0 WHERE \(db.dialect.isOneOf("id", attempts))")
            try DataStore.recordGradeChange(in: classID, db)
        }
    }

    /// Sets whether an attempt counts even though it belongs to another class or breaks a rule.
    package func setAccepted(_ isAccepted: Bool, _ work: MemberAttempt, in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql: """
                    INSERT INTO class_attempt (class, attempt, origin, is_accepted) VALUES (?, ?, ?, ?)
                    ON CONFLICT (attempt, class) DO UPDATE SET is_accepted = excluded.is_accepted
                    """,
                arguments: [classID, work.attempt.id, AttemptOrigin.other.rawValue, isAccepted])
            try DataStore.recordGradeChange(of: work.person, in: classID, db)
        }
    }
}
