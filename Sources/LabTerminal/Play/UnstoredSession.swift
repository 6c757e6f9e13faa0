package import LabEngine
package import LabFormat
package import SystemIO

/// A session of which nothing is stored: a demonstration, or practice that begins at a later step.
package enum UnstoredSession {
    package static func opened(
        _ edition: LabEdition, _ identity: SessionIdentity, mode: Mode, step: Int?
    ) throws(Problem) -> KeptSession {
        var identity = identity
        // Practice with the learner's own values.
        if step != nil { identity.practiceSeed = identity.seed }
        do throws(SessionError) {
            var session = try Session(
                edition.lab, enhancements: edition.enhancements, identity: identity, mode: mode)
            guard let step else { return KeptSession(session) }
            let count = session.plan.steps.count
            guard (1...count).contains(step) else {
                throw SessionError.noStep(lab: edition.lab.id, step: step, of: count)
            }
            try session.solveSteps(before: step)
            return KeptSession(session)
        } catch {
            throw Problem(error.description)
        }
    }

    /// What a learner should know who begins at a later step.
    package static func notice(step: Int) -> [String] {
        let solved = step == 1 ? "" : step == 2 ? "Step 1 is solved. " : "Steps 1 to \(step - 1) are solved. "
        return ["You practise from step \(step) on. \(solved)Nothing of this is kept or counts."]
    }
}
