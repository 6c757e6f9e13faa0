package import LabEngine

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
    package private(set) var text: String
    package let isExternal: Bool
    /// Nil if nothing notable happened.
    package private(set) var outcome: Outcome?
    /// How the input changed the recorded points.
    package let addedPoints: Int
    /// The recorded verdicts of a check; empty if the replay shows the same.
    package private(set) var verdicts: [RecordedVerdict]
    private(set) var mistakes: [MadeMistake] = []
    /// The keys of its mistakes, and of the failures that the lab asks for.
    private(set) var failures: [UInt32] = []

    private static let maxLength = 200

    /// The input as its journal records it, without a replay.
    package init(_ line: JournalLine, after previous: JournalLine?) {
        (number, step, clock) = (line.n, line.record.step, line.clock)
        text = Self.shortened(line.input.line())
        isExternal = line.input.isExternal
        addedPoints = line.record.points &- (previous?.record.points ?? 0)
        verdicts = line.record.verdicts ?? []
        outcome = Self.outcome(of: line, after: previous)
    }

    /// - Parameter isFromEarlierRelease: Whether the replay may differ from the record, which then takes precedence.
    init(
        _ line: JournalLine, after previous: JournalLine?, _ exchange: Exchange, in session: Session,
        isFromEarlierRelease: Bool
    ) {
        self.init(line, after: previous)
        mistakes = session.mistakes(in: exchange.effects)
        failures = session.mistakes(in: exchange.effects, includesLesson: true).map(\.key)
        text = Self.shortened(exchange.command)
        if !isFromEarlierRelease { verdicts = [] }
        if outcome == nil, line.record.verdicts == nil {
            outcome = exchange.effects.lazy.compactMap(Self.outcome).first
        }
    }

    private static func shortened(_ text: String) -> String {
        String(String.UnicodeScalarView(text.unicodeScalars.prefix(maxLength)))
    }

    private static func outcome(of line: JournalLine, after previous: JournalLine?) -> Outcome? {
        let record = line.record
        if record.passed > previous?.record.passed ?? 0 { return .passed }
        if record.gaveUp == true { return .gaveUp }
        if record.refused == true { return .error }
        if record.verdicts?.contains(where: { !$0.holds && $0.part != .goal }) == true { return .failedCheck }
        return switch line.input {
        case .hint: .hint
        case .reveal: .revealedBlank
        case .solution: .solution
        default: nil
        }
    }

    private static func outcome(of effect: Effect) -> Outcome? {
        switch effect {
        case .error, .failed, .refused, .broken, .scenarioChanged: .error
        case .answered(_, let isCorrect, _): isCorrect == false ? .wrongAnswer : nil
        case .exercised(let result): result.isCorrect ? nil : .wrongAnswer
        default: nil
        }
    }
}
