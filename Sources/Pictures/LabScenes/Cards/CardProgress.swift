package import LabEngine

/// How far a learner is with a card.
package struct CardProgress {
    package enum Kind: String {
        case read, lines, written, prediction, question, task
    }

    package private(set) var kind = Kind.read
    package private(set) var isDone = false
    /// Whether one of its lines or a try has run.
    package private(set) var isStarted = false
    /// Whether one of its lines has failed, although the lab does not expect that.
    package private(set) var hasFailed = false
    /// Whether it is done, but stays open because an optional goal is not met yet.
    package private(set) var awaitsGoal = false

    /// - Parameters:
    ///   - session: The attempt.
    ///   - copy: The copy of the sandbox, if the learner is on one. It settles no predictions.
    package init(of card: Card, in step: StepPlan, session: Session, copy: Session? = nil, verdicts: [Verdict]) {
        let shown: Session = copy ?? session
        switch card.action {
        case .read, .task: break
        case .lines(let commands):
            let count: Int = commands.count { shown.hasRun(line: $0.number) }
            (kind, isDone, isStarted) = (.lines, count == commands.count, count > 0)
            hasFailed = commands.contains { shown.reply(toLine: $0.number)?.hasFailed == true }
        case .exercise(let exercise):
            isStarted = step.number == shown.stepNumber && shown.lastResult(of: exercise) != nil
        case .form(let form):
            kind = .lines
            isStarted = step.number == shown.stepNumber && form.lastUse(in: shown) != nil
            isDone = isStarted
        case .controls:
            let hasTried: Bool = !shown.state.tries.results.isEmpty
            (kind, isDone, isStarted) = (.lines, hasTried, hasTried)
        // Once it is answered, the card waits for Continue, so that the model answer can be read.
        case .written(let id): if shown.unwritten(in: step).contains(where: { $0.id == id }) { kind = .written }
        case .question(let quiz):
            kind = quiz.isOptional ? .prediction : .question
            isDone = session.answers(ofStep: step.number)[quiz.number - 1] != .open
        }
        let tasks: [Verdict] = verdicts.filter { card.tasks.contains($0.id) }
        if !tasks.isEmpty { (kind, isDone) = (.task, tasks.allSatisfy(\.holds)) }
        awaitsGoal = isDone && verdicts.contains { card.goals.contains($0.id) && !$0.holds }
    }
}
