package import LabEngine
package import LabFormat
package import Storage
package import SystemIO

/// A session that is not stored: a demonstration, or practice that begins at a later step.
package enum UnstoredSession {
    /// The identity for practice from a step. Its solutions are free, so its values must differ from graded work.
    ///
    /// `shardlab test` tells authors to reproduce a failure with `--learner NAME --step N`. So a learner who is named
    /// explicitly and is unknown to the store keeps the values of that name.
    package static func practice(
        _ identity: SessionIdentity, isNamed: Bool, in store: DataStore
    ) throws(StoreError) -> SessionIdentity {
        var practice = identity
        practice.practiceSeed = identity.seed
        let isKnown = try store.person(learner: identity.learner) != nil
        if identity.isPractice { return try store.separatedFromGradedWork(identity) }
        return isNamed && !isKnown ? practice : identity.unrelatedPractice
    }

    package static func opened(
        _ edition: LabEdition, _ identity: SessionIdentity, mode: Mode, step: Int?
    ) throws(PlainError) -> PersistedSession {
        do throws(SessionError) {
            var session = try Session(
                edition.lab, enhancements: edition.enhancements, identity: identity, mode: mode)
            guard let step else { return PersistedSession(session) }
            let count = session.plan.steps.count
            guard (1...count).contains(step) else {
                throw SessionError.noStep(lab: edition.lab.id, step: step, of: count)
            }
            try session.solveSteps(before: step)
            return PersistedSession(session)
        } catch {
            throw PlainError(error.description)
        }
    }

    /// Shown before practice that starts at a chosen step.
    package static func notice(step: Int) -> [String] {
        let solved = step == 1 ? "" : step == 2 ? "Step 1 is solved. " : "Steps 1 to \(step - 1) are solved. "
        return ["Practice starts at step \(step). \(solved)Nothing is saved or graded."]
    }
}
