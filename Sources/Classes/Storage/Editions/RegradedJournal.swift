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
        /// Nil in the replays that earlier releases stored.
        let deduction: Int?
    }

    /// The edition and the length of the journal that was replayed.
    private let oldLogic: String
    private let oldLength: Int
    private(set) var lines: [Line] = []
    package private(set) var status = AttemptStatus()
    /// The places of the old edition's steps and written questions in the new one. Nil in the replays that version 0.5.0
    /// stored, in which nothing moves.
    private let stepNumbers: [Int?]?
    private let questions: [QuestionID: QuestionID]?

    package static let lostAnswers = "Its written answers do not fit the questions of the new edition."

    /// - Parameters:
    ///   - played: The edition of the journal; nil if its text is lost.
    ///   - logic: The hash of `lab`.
    package init(_ header: JournalHeader, _ old: [JournalLine], from played: Lab?, in lab: Lab, logic: String)
        throws(Obstacle)
    {
        (oldLogic, oldLength) = (header.logic, old.count)
        let mapping = StepMapping(from: played ?? lab, to: lab)
        stepNumbers = mapping.stepNumbers(in: header.mode)
        questions = Dictionary(
            uniqueKeysWithValues: (played ?? lab).writtenQuestions.compactMap { question in
                mapping.writtenQuestion(question.id).map { (question.id, $0) }
            })
        var (target, verdicts, previous): (JournalHeader, [Verdict], SessionState?) = (header, [], nil)
        target.logic = logic
        let session: Session
        do {
            session = try Replay.regraded(in: lab, from: played, header: target, lines: old) { session, event in
                defer { previous = session.state }
                guard case .done(let line, let effects) = event, let previous else { return }
                let step: StepPoints = session.points(ofStep: session.stepNumber)
                let canGain: Bool = !session.hasPassed(step: step.step) || step.points < step.of
                verdicts =
                    canGain && !line.input.isExternal
                    ? session.currentVerdicts(after: effects, from: previous, known: verdicts) : []
                let outcome = InputOutcome(session: session, effects: effects, verdicts: verdicts)
                status.add(line, outcome)
                lines.append(
                    Line(
                        json: session.journal.lastLineJSON ?? "", uncheckedPoints: outcome.uncheckedPoints,
                        deduction: outcome.deduction))
            }
        } catch {
            if case .lab(.noCase) = error {
                guard let id = header.labCase else { throw Obstacle("It was started before the lab had cases.") }
                throw Obstacle("Its case \"\(id)\" is not in the new edition.")
            }
            if case .lab(let cause) = error { throw Obstacle(cause.message) }
            throw Obstacle(error.description)
        }
        let before = AttemptStatus(old)
        try checkSteps(of: session, against: before)
        guard status.written.map(\.digest) == before.written.map(\.digest) else {
            throw Obstacle(Self.lostAnswers)
        }
        guard status.lines == lines.count else { throw Obstacle("Its journal would exceed the size limit.") }
    }

    private func checkSteps(of session: Session, against old: AttemptStatus) throws(Obstacle) {
        var previous = 0
        for (oldNumber, step) in zip(1..., old.steps) {
            guard let number = place(ofStep: oldNumber) else {
                throw Obstacle("Its step \(oldNumber) is not in the new edition.")
            }
            if number < previous { throw Obstacle("The new edition has its steps in another order.") }
            if number > session.stepNumber {
                let isNew: Bool = session.stepNumber > previous && !session.step.isReading
                throw Obstacle(
                    isNew
                        ? "Step \(session.stepNumber) is new and has tasks." : "Step \(number) could not be started.")
            }
            if step.isPassed, !session.isDeferred, !session.hasPassed(step: number) {
                throw Obstacle("Step \(number) would no longer pass.")
            }
            previous = number
        }
    }

    /// Nil if the new edition does not have the step.
    package func place(ofStep number: Int) -> Int? {
        guard let stepNumbers else { return number }
        return stepNumbers.indices.contains(number - 1) ? stepNumbers[number - 1] : nil
    }

    var movesQuestions: Bool { questions?.contains { $0.key != $0.value } == true }

    /// Nil if the new edition does not have the question.
    package func place(of question: QuestionID) -> QuestionID? { questions == nil ? question : questions?[question] }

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
