package import LabFormat

/// Caches the session at the end of each solved step, so that after an edit only the changed step and later ones run
/// again.
package struct SolvedSteps: Sendable {
    private struct Variant: Hashable {
        let seed: UInt64
        let mode: Mode
    }

    private struct Solved {
        /// The digest of everything that decides how the step ends.
        let logic: String
        let session: Session
    }

    /// Limits the cached variants, because a session can hold a lot of memory.
    private static let maxVariants = 3

    /// The steps that are solved, in order.
    private var solved: [Variant: [Solved]] = [:]

    package init() {}

    /// A session that has just entered a step, counted from 1 among those of the mode.
    package mutating func session(
        entering step: Int, of edition: LabEdition, identity: SessionIdentity, mode: Mode
    ) throws(SessionError) -> Session {
        let lab = edition.lab
        let places = lab.steps.indices.filter { lab.steps[$0].isPlayed(in: mode) }
        guard places.isEmpty || places[number: step] != nil else {
            throw .noStep(lab: lab.id, step: step, of: places.count)
        }
        let variant = Variant(seed: identity.seed, mode: mode)
        let known = (solved[variant] ?? []).enumerated().prefix { index, solved in
            index < places.count && solved.logic == LabDigest.logic(lab, steps: places[index] + 1)
        }
        var steps = known.map(\.element)
        defer {
            if solved[variant] == nil, solved.count >= Self.maxVariants { solved = [:] }
            solved[variant] = steps
        }
        var session: Session
        if let last = steps.prefix(step - 1).last {
            session = try Session(continuing: last.session, in: edition)
            try session.enterSolved()
        } else {
            session = try Session(lab, enhancements: edition.enhancements, identity: identity, mode: mode)
        }
        while session.stepNumber < step {
            try session.solveStep()
            steps.append(
                Solved(logic: LabDigest.logic(lab, steps: places[session.stepNumber - 1] + 1), session: session))
            try session.enterSolved()
        }
        return session
    }
}
