package import LabEngine
package import LabFormat
import LabShell

/// A session that stores every input before it takes effect.
package struct PersistedSession {
    package private(set) var session: Session
    package var limits = InputLimits()
    /// Nil if nothing is stored.
    private let attempt: Attempt?
    /// What a check would have found after the last input; empty if that was not evaluated.
    private var verdicts: [Verdict] = []

    /// Nil if it is not stored.
    package var savedID: Int64? { attempt?.saved.id }

    package init(_ attempt: Attempt) {
        session = attempt.session
        self.attempt = attempt
    }

    /// A session that is not stored.
    package init(_ session: Session) {
        self.session = session
        attempt = nil
    }

    /// Handles an input. If it is interrupted or its line cannot be stored, the session is unchanged.
    package mutating func handle(_ input: Input) throws(StoreError) -> [Effect] {
        let clock: Int64 = WallTime.now()
        if let reason = limits.refusal(of: input, in: session, now: clock) { return [.refused(Refusal(reason))] }
        var next = session
        next.allowsSolutions = limits.allowsSolutions
        let effects = next.handle(input, clock: clock).map { effect in
            effect.exerciseResult.map { Effect.exercised(limits.visible($0)) } ?? effect
        }
        let needsVerdicts = attempt != nil && !input.isExternal && !next.hasPassed(step: next.stepNumber)
        let found = needsVerdicts ? next.currentVerdicts(after: effects, from: session.state, known: verdicts) : []
        if StopRequest.current.isRequested { return [.refused(Refusal("Interrupted. Nothing was changed."))] }
        if let attempt, var pending = PendingLine(after: session, in: next, to: attempt.saved) {
            pending.outcome = InputOutcome(session: next, effects: effects, verdicts: found)
            pending.areSolutionsWithheld = !limits.allowsSolutions
            try attempt.save(pending)
        }
        (session, verdicts) = (next, found)
        guard !limits.allowsSolutions else { return effects }
        return effects.map { effect -> Effect in
            guard case .passed(let step, let words, _) = effect else { return effect }
            if let debrief = session.debrief(ofStep: step, allowsSolutions: false) {
                return .passed(step: step, words: words, review: debrief.review)
            }
            return .passed(step: step, words: [Debrief.withheldExplanation])
        }
    }

    /// Continues from another state of a demonstration. A stored session cannot.
    package mutating func rewind(to start: Session) {
        if attempt == nil { session = start }
    }

    /// Demonstrations are not stored, and neither is practice that starts at a chosen step.
    package static func isStored(mode: Mode, startsAtStep: Bool) -> Bool { mode != .demo && !startsAtStep }
}
