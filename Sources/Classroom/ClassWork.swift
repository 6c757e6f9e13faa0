import GRDB
import LabEngine
package import Progress

/// A stored attempt of a member of a class.
package struct MemberAttempt: Sendable, Hashable {
    package let person: Int64
    package let attempt: SavedAttempt
    package let status: AttemptStatus
}

extension ClassStore {
    /// The attempts of the class's learners, oldest first, on one lab or on all. Practice is included.
    package func attempts(in classID: Int64, lab: String? = nil) throws(ProgressError) -> [MemberAttempt] {
        var attempts: [MemberAttempt] = []
        for member in try members(of: classID) where member.role == .learner {
            for summary in try progress.summaries(learner: member.person.learner, lab: lab) {
                attempts.append(
                    MemberAttempt(person: member.person.id, attempt: summary.attempt, status: summary.status))
            }
        }
        return attempts.sorted { $0.attempt.id < $1.attempt.id }
    }

    /// The learners, in any class or none, who have not opened a lab. Sorted.
    package func namesWithoutAttempts() throws(ProgressError) -> [String] {
        try progress.read { db in
            try String.fetchAll(
                db,
                sql: """
                    SELECT name FROM learner WHERE NOT administrator AND id <> ?
                    AND NOT EXISTS (SELECT 1 FROM attempt WHERE attempt.learner = learner.id)
                    AND NOT EXISTS (SELECT 1 FROM member WHERE member.person = learner.person AND role <> ?)
                    ORDER BY lower(name)
                    """,
                arguments: [SessionIdentity.unnamed, Role.learner.rawValue])
        }
    }
}
