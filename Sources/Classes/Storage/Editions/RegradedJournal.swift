package import LabEngine
package import LabFormat

/// An attempt's journal as it would be in another edition of its lab.
package struct RegradedJournal: Sendable, Codable {
    /// Why an attempt cannot move, in a sentence.
    package struct Obstacle: Error, Sendable, Codable {
        package let reason: String

        package init(_ reason: String) { self.reason = reason }
    }

    struct Line: Sendable, Codable {
        let json: String
        let uncheckedPoints: Int
    }

    /// The edition and the length of the journal that was replayed.
    private let oldLogic: String
    private let oldLength: Int
    private(set) var lines: [Line] = []
    package private(set) var status = AttemptStatus()

    /// - Parameter logic: The hash of `lab`.
    package init(_ header: JournalHeader, _ old: [JournalLine], in lab: Lab, logic: String) throws(Obstacle) {
        (oldLogic, oldLength) = (header.logic, old.count)
        var (target, verdicts, previous): (JournalHeader, [Verdict], SessionState?) = (header, [], nil)
        target.logic = logic
        let session: Session
        do {
            session = try Replay.regraded(in: lab, header: target, lines: old) { session, event in
                defer { previous = session.state }
                guard case .done(let line, let effects) = event, let previous else { return }
                let step: StepPoints = session.points(ofStep: session.stepNumber)
                let canGain: Bool = !session.hasPassed(step: step.step) || step.points < step.of
                verdicts =
                    canGain && !line.input.isExternal
                    ? session.currentVerdicts(after: effects, from: previous, known: verdicts) : []
                let outcome = InputOutcome(session: session, effects: effects, verdicts: verdicts)
                status.add(line, outcome)
                lines.append(Line(json: session.journal.lastLineJSON ?? "", uncheckedPoints: outcome.uncheckedPoints))
            }
        } catch {
            if case .lab(let cause) = error { throw Obstacle(cause.message) }
            throw Obstacle(error.description)
        }
        let before = AttemptStatus(old)
        try Self.checkSteps(of: session, against: before)
        guard status.written.map(\.digest) == before.written.map(\.digest) else {
            throw Obstacle("Its written answers do not fit the questions of the new edition.")
        }
        guard status.lines == lines.count else { throw Obstacle("Its journal would exceed the size limit.") }
    }

    private static func checkSteps(of session: Session, against old: AttemptStatus) throws(Obstacle) {
        for (number, step) in zip(1..., old.steps) {
            if number > session.plan.steps.count { throw Obstacle("The new edition has no step \(number).") }
            if number > session.stepNumber { throw Obstacle("Step \(number) could not be started.") }
            if step.isPassed, !session.hasPassed(step: number) {
                throw Obstacle("Step \(number) would no longer pass.")
            }
        }
    }

    /// A summary for a preview. It cannot be used to move an attempt.
    package var withoutLines: RegradedJournal {
        var summary: RegradedJournal = self
        summary.lines = []
        return summary
    }

    /// False if the attempt has changed since it was replayed.
    package func isUpToDate(with attempt: SavedAttempt, lines: Int) -> Bool {
        attempt.header.logic == oldLogic && lines == oldLength
    }
}
