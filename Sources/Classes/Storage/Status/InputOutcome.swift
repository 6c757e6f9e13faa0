package import LabEngine

/// The results of an input that its journal line does not record.
package struct InputOutcome: Sendable, Hashable, Codable {
    /// Whether a command failed or an answer was wrong; nil for other inputs, such as a hint.
    let isError: Bool?
    /// Nil if the step has no tasks, or they were not evaluated.
    let tasks: TaskStates?
    /// The points that a check would add.
    let uncheckedPoints: Int
    /// See `Session.deduction`.
    let deduction: Int
    private(set) var mistakes: [MadeMistake]?
    private(set) var answers: [JudgedAnswer]?
    private(set) var results: [TaskResult]?

    /// `verdicts` are what a check would find after the input.
    package init(session: Session, effects: [Effect], verdicts: [Verdict]) {
        isError = session.journal.lines.last.flatMap { Self.isError($0.input, effects) }
        // No command runs before a prediction is made, so that comes first.
        let prediction = session.predictionToMake.map { "quiz-\($0)" }
        let ordered = verdicts.filter { $0.id == prediction } + verdicts.filter { $0.id != prediction }
        // A free prediction holds from the start, which is no progress.
        tasks = TaskStates(ordered.filter { !$0.isOptional }.map { ($0.id, $0.part, $0.state != .fails) })
        uncheckedPoints = session.uncheckedPoints(given: verdicts)
        deduction = session.deduction
        mistakes = session.mistakes(in: effects)
        answers = session.judgedAnswers(in: effects)
        results = session.taskResults(in: effects, mistakes: mistakes ?? [])
    }

    /// Used to rebuild a status: the store keeps only these two values with each line.
    init(uncheckedPoints: Int, deduction: Int) {
        isError = nil
        tasks = nil
        self.uncheckedPoints = uncheckedPoints
        self.deduction = deduction
    }

    private static func isError(_ input: Input, _ effects: [Effect]) -> Bool? {
        switch input {
        case .command, .runShown, .runTry, .answer, .exercise: break
        default: return nil
        }
        return effects.contains { effect in
            switch effect {
            case .error, .failed, .refused, .answered(_, false?, _): true
            case .exercised(let result): !result.isCorrect
            default: false
            }
        }
    }
}

/// The required tasks of a step, by the ids of their verdicts.
struct TaskStates: Sendable, Hashable, Codable {
    let open: [String]
    /// Excludes invariants and constraints, which hold from the start.
    let done: [String]

    init?(_ tasks: [(id: String, part: Verdict.Part, isDone: Bool)]) {
        guard !tasks.isEmpty else { return nil }
        open = tasks.filter { !$0.isDone && $0.part != .goal }.map(\.id)
        done = tasks.filter { $0.isDone && ![.goal, .keep, .constraint].contains($0.part) }.map(\.id)
    }

    /// What a check has recorded; nil for other lines.
    init?(_ line: JournalLine) {
        guard let verdicts = line.record.verdicts else { return nil }
        self.init(zip(RecordedVerdict.ids(verdicts), verdicts).map { ($0, $1.part, $1.holds) })
    }
}
