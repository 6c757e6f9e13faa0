import LabEngine
import LabFormat
import LabLibrary
import Storage
import SystemIO

/// Opens one case of a puzzle after another, for `--again` and `:another`.
struct PuzzleOpening {
    let edition: LabEdition
    let texts: LogicTexts
    let library: LabSearchPath
    let requested: SessionIdentity
    let mode: Mode
    let className: String?
    let store: DataStore
    let canAsk: Bool

    /// An attempt that is reused becomes the current one.
    func anotherIdentity(in scope: AttemptScope?) throws -> SessionIdentity {
        switch try store.anotherCase(of: edition.lab, opening: requested, mode: mode, scope: scope) {
        case .new(let identity): return identity
        case .stored(let attempt):
            try store.resume(attempt, in: scope)
            return try store.identity(opening: requested, mode: mode, scope: scope)
        }
    }

    func progress(in scope: AttemptScope?) throws -> [String] {
        let skill = Skill(edition.lab, attempts: try store.attempts(like: requested, mode: mode, scope: scope))
        return ["Cases: \(skill.progress)."]
    }

    /// The run keeps its first attempt locked, so that one is continued without being opened again.
    func opener(after first: Attempt) -> RunLoop.CaseOpener {
        { current in
            // The assignment may have closed in the meantime.
            let assignment = try AssignmentOpening(
                edition.lab, from: library, learner: requested.learner, className: className, mode: mode,
                isPractice: false, in: store)
            guard current.isFinished || assignment.scope?.limit == nil else {
                throw PlainError(InputLimits.unfinishedCase)
            }
            let identity = try anotherIdentity(in: assignment.scope)
            let opening = AttemptOpening(
                edition: edition, texts: texts, identity: identity, mode: mode, store: store, scope: assignment.scope,
                canAsk: canAsk)
            let isFirst = identity.seed == first.session.identity.seed
            let attempt = isFirst ? first : try opening.attempt()
            var session = PersistedSession(attempt)
            let rules = try assignment.apply(to: &session)
            return (session, try progress(in: assignment.scope) + rules + attempt.notices)
        }
    }
}
