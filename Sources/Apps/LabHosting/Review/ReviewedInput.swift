import LabEngine

/// An input of a stored attempt, as a list of inputs shows it.
package struct ReviewedInput: Sendable, Hashable {
    package enum Outcome: Sendable {
        case error, wrongAnswer, failedCheck, hint, revealedBlank, solution, gaveUp, passed
    }

    /// The 1-based position in the journal.
    package let number: Int
    /// The step that is current after the input.
    package let step: Int
    /// When it arrived, in seconds since 1970.
    package let clock: Int64?
    /// The beginning of the input.
    package let text: String
    package let isExternal: Bool
    /// Nil if nothing notable happened.
    package let outcome: Outcome?
    let mistakes: [MadeMistake]
    /// The keys of its mistakes, and of the failures that the lab asks for.
    let failures: [UInt32]

    private static let maxLength = 200

    init(_ line: JournalLine, _ exchange: Exchange, in session: Session) {
        mistakes = session.mistakes(in: exchange.effects)
        failures = session.mistakes(in: exchange.effects, includesLesson: true).map(\.key)
        (number, step, clock) = (line.n, line.record.step, line.clock)
        text = String(String.UnicodeScalarView(exchange.command.unicodeScalars.prefix(Self.maxLength)))
        isExternal = exchange.isExternal
        let outcomes = exchange.effects.compactMap(Self.outcome)
        // An input that was refused under an earlier behaviour is not run again, and has no effects.
        let refusal: Outcome? = line.record.refused == true ? .error : nil
        outcome =
            outcomes.contains(.passed) ? .passed : outcomes.contains(.gaveUp) ? .gaveUp : outcomes.first ?? refusal
    }

    private static func outcome(of effect: Effect) -> Outcome? {
        switch effect {
        case .error, .failed, .refused, .broken, .scenarioChanged: .error
        case .answered(_, let isCorrect, _): isCorrect == false ? .wrongAnswer : nil
        case .verdicts(let verdicts): verdicts.allSatisfy { $0.holds || $0.part == .goal } ? nil : .failedCheck
        case .exercised(let result): result.isCorrect ? nil : .wrongAnswer
        case .hint: .hint
        case .revealed: .revealedBlank
        case .solution: .solution
        case .passed: .passed
        case .gaveUp: .gaveUp
        case .output, .echo, .points, .filled, .undone, .entered, .finished, .settled, .tried: nil
        }
    }
}
