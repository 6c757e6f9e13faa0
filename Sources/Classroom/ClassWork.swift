import GRDB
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
                let status = AttemptStatus(try progress.lines(of: summary.attempt))
                attempts.append(MemberAttempt(person: member.person.id, attempt: summary.attempt, status: status))
            }
        }
        return attempts.sorted { $0.attempt.id < $1.attempt.id }
    }
}
