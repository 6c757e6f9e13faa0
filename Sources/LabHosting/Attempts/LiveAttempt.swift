package import LabEngine
package import LabScenes

/// A snapshot of an attempt with everything that its page shows. A page can be rendered while the next input runs.
package struct LiveAttempt: Sendable {
    private(set) var own: Workspace
    /// A copy of the sandbox to try things on. Its inputs are not stored and earn no points.
    package internal(set) var trial: Workspace?
    /// What a `:check` would find now.
    package private(set) var currentVerdicts: [Verdict]
    /// What the learner should know about how the attempt was resumed.
    package internal(set) var notices: [String] = []
    /// The learner's other attempts at this lab in this mode, oldest first.
    package internal(set) var otherAttempts: [OtherAttempt] = []

    package init(_ session: Session, exchanges: [Exchange] = [], playable: Playable? = nil) {
        own = Workspace(session, exchanges: exchanges, playable: playable)
        currentVerdicts = session.currentVerdicts
    }

    package var session: Session { own.session }
    package var exchanges: [Exchange] { own.exchanges }
    /// The copy if there is one, otherwise the learner's own workspace.
    package var shown: Workspace { trial ?? own }

    /// The scene of the shown workspace; `kind` is one that the learner has chosen instead of the step's.
    package func stage(kind: String?) -> Stage {
        guard let copy = trial?.session else { return Stage(session, verdicts: currentVerdicts, kind: kind) }
        return Stage(copy, quantities: copy.quantities(in: copy.state.sandbox), kind: kind)
    }

    /// The number that a page sends with its forms.
    package var version: Int { pageVersion.number }
    package var pageVersion: PageVersion { PageVersion(self) }

    /// The attempt after an input to the learner's own workspace.
    package func handling(_ typed: TypedInput, clock: Int64? = nil) throws(HostingError) -> LiveAttempt {
        var next = self
        next.own = try own.handling(typed, clock: clock)
        next.currentVerdicts = next.session.currentVerdicts(
            after: next.exchanges.last?.effects ?? [], from: session.state, known: currentVerdicts)
        next.notices = []
        return next
    }

    /// Estimated.
    var heldBytes: Int { Self.baseBytes + own.heldBytes + (trial?.heldBytes ?? 0) }

    /// What a newly started lab holds besides its documents.
    private static let baseBytes = 600 << 10
}

/// An attempt that a learner can switch to.
package struct OtherAttempt: Sendable, Hashable {
    package let id: Int64
    /// Its position among the learner's attempts, from 1.
    package let number: Int
    package let passedSteps: Int
    package let points: Int
}
