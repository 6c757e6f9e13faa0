package import LabEngine
import SQLCore

/// Practice shows solutions for free, so it must not have the seed of a graded attempt, whichever starts first.
extension ProgressStore {
    /// Gives practice other values if its seed is that of a graded attempt. Stored practice keeps its seed.
    package func separatedFromGradedWork(_ identity: SessionIdentity) throws(ProgressError) -> SessionIdentity {
        guard identity.isPractice else { return identity }
        let users = try self.users(ofSeed: identity)
        if users.contains(where: { $0 == (identity.learner, true) }) { return identity }
        let first = SessionIdentity(
            course: identity.course, lab: identity.lab, learner: identity.learner, salt: identity.salt)
        let isGraded = first.seed == identity.seed || users.contains { !$0.isPractice }
        return isGraded ? identity.unrelatedPractice : identity
    }

    /// Skips the numbers of a new graded attempt whose seeds have been used for practice.
    func separatedFromPractice(_ identity: SessionIdentity) throws(ProgressError) -> SessionIdentity {
        var identity = identity
        while !identity.isPractice, try users(ofSeed: identity).contains(where: { $0.isPractice }) {
            identity.attempt += 1
        }
        return identity
    }

    private func users(ofSeed identity: SessionIdentity) throws(ProgressError) -> [(learner: String, isPractice: Bool)]
    {
        try read { db in
            try Row.fetchAll(
                db, sql: "SELECT learner, practice FROM attempt WHERE lab = ? AND seed = ?",
                arguments: [identity.lab, Hex64(identity.seed).description]
            ).map { row -> (learner: String, isPractice: Bool) in
                (try row.decode(forColumn: "learner"), try row.decode(forColumn: "practice"))
            }
        }
    }
}
