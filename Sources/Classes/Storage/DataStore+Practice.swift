package import LabEngine
import SQLDatabase

/// Practice shows solutions for free, so it must not have the seed of a graded attempt, whichever starts first.
extension DataStore {
    /// Gives practice other values if its seed is that of a graded attempt. Stored practice keeps its seed.
    package func separatedFromGradedWork(_ identity: SessionIdentity) throws(StoreError) -> SessionIdentity {
        guard identity.isPractice else { return identity }
        let seed: String = Hex64(identity.seed).description
        let own: [String] = try read { db in
            try String.fetchAll(
                db, sql: "SELECT seed FROM attempt WHERE learner = ? AND lab = ? AND practice",
                arguments: [identity.learner, identity.lab])
        }
        if own.contains(seed) { return identity }
        let first = SessionIdentity(
            course: identity.course, lab: identity.lab, learner: identity.learner, salt: identity.salt)
        let isGraded = first.seed == identity.seed ? true : try isSeedUsed(of: identity, forPractice: false)
        return isGraded ? identity.unrelatedPractice : identity
    }

    /// Skips the numbers of a new graded attempt whose seeds have been used for practice.
    func separatedFromPractice(_ identity: SessionIdentity) throws(StoreError) -> SessionIdentity {
        var identity = identity
        while !identity.isPractice, try isSeedUsed(of: identity, forPractice: true) {
            identity.attempt += 1
        }
        return identity
    }

    private func isSeedUsed(of identity: SessionIdentity, forPractice isPractice: Bool) throws(StoreError) -> Bool {
        try read { db in
            try Int.fetchOne(
                db, sql: "SELECT 1 FROM attempt WHERE lab = ? AND seed = ? AND practice = ? LIMIT 1",
                arguments: [identity.lab, Hex64(identity.seed).description, isPractice]) != nil
        }
    }
}
