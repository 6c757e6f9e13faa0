package import LabEngine
package import LabFormat

/// The attempt with which a learner continues in a puzzle.
package enum AnotherCase: Sendable {
    case new(SessionIdentity)
    /// It has to be resumed.
    case stored(SavedAttempt)
}

extension DataStore {
    /// Chooses the next case that is not yet solved without hints, or else the next case. It changes nothing.
    /// In an exam, it chooses the case that the learner has seen least.
    ///
    /// An untouched attempt at that case is reused only if no later attempt has work, because an `AttemptLimit` counts
    /// the oldest attempts. Once the learner has as many attempts as the quota allows, any attempt at it is reused.
    package func anotherCase(
        of puzzle: Lab, opening requested: SessionIdentity, mode: Mode, scope: AttemptScope?
    ) throws(StoreError) -> AnotherCase {
        let identity = try identity(opening: requested, of: puzzle, mode: mode, again: true, scope: scope)
        let own = try attempts(like: requested, mode: mode, scope: scope)
        guard let current = own.first(where: \.isCurrent) else { return .new(identity) }
        if scope?.origin == .exam, own.count < Quota.maxAttemptsPerPuzzle { return .new(identity) }
        let wanted = Skill(puzzle, attempts: own).nextCase(after: current)
        let earlier = own.filter { $0.attempt.header.labCase == wanted }
        let lastWorked = own.last { $0.inputs > 0 }?.attempt.id ?? .min
        if let untouched = earlier.first(where: { $0.status.lines == 0 && $0.attempt.id > lastWorked }) {
            return .stored(untouched.attempt)
        }
        if own.count >= Quota.maxAttemptsPerPuzzle,
            let reused = earlier.last(where: { !$0.status.currentStep.hasEnded }) ?? earlier.last
        {
            return .stored(reused.attempt)
        }
        return .new(try drawing(wanted, of: puzzle, identity))
    }

    /// Extends the salt until the seed draws a case, because verification demands the case that the seed draws.
    func drawing(_ wanted: String?, of puzzle: Lab, _ new: SessionIdentity) throws(StoreError) -> SessionIdentity {
        var identity = new
        while puzzle.drawnCase(seed: identity.seed)?.id != wanted {
            identity.salt = (identity.salt ?? "") + "0"
            identity = try separatedFromPractice(identity)
        }
        return identity
    }
}

extension Skill {
    /// The cases come in turn. The current one is only repeated if it has been tried, and no other is left to solve.
    fileprivate func nextCase(after current: AttemptSummary) -> String? {
        let own = current.attempt.header.labCase
        let start = cases.firstIndex { $0 == own }.map { $0 + 1 } ?? 0
        let turns = (cases[start...] + cases[..<start]).filter { $0 != own || current.status.lines > 0 }
        return turns.first { !solvedCases.contains($0) } ?? turns.first
    }
}
