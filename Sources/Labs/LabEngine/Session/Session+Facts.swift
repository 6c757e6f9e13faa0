import LabFormat
import LabSandbox

/// Properties for front ends.
extension Session {
    package var step: StepPlan { plan.steps[current] }
    /// The current step, from 1.
    package var stepNumber: Int { current + 1 }
    package var points: Int { plan.mode.counts ? records.reduce(0) { $0 + $1.score.points } : 0 }
    package var passedSteps: Int { records.count { $0.score.passed || $0.isSolved } }
    package var isFinished: Bool { records.allSatisfy { $0.score.passed || $0.isGivenUp } }

    /// Whether a `:check` would pass the current step, which has not passed yet.
    package var isDoneUnchecked: Bool {
        guard !hasEnded(step: stepNumber), !step.isReading, !isDeferred else { return false }
        var trial = self
        _ = trial.check()
        return trial.hasPassed(step: stepNumber)
    }

    /// What a `:check` would find now; it awards nothing. Advice that the learner may not see yet is left out.
    package var currentVerdicts: [Verdict] { deferred?.verdicts ?? evaluateParts(explains: showsAdvice) }

    /// Like `currentVerdicts`, but with all advice.
    package var verdictsWithAdvice: [Verdict] { evaluateParts() }

    /// `currentVerdicts` after an input, given the state and the verdicts before it. A check may simulate hours, so checks only
    /// run again if the input changed something.
    package func currentVerdicts(after effects: [Effect], from earlier: SessionState, known: [Verdict]) -> [Verdict] {
        deferred?.verdicts ?? evaluateParts(after: effects, from: earlier, known: known)
    }

    func evaluateParts(after effects: [Effect], from earlier: SessionState, known: [Verdict]) -> [Verdict] {
        for effect in effects.reversed() {
            switch effect {
            case .entered, .undone: return evaluateParts(explains: showsAdvice)
            case .verdicts(let verdicts), .tried(_, let verdicts): return verdicts
            case .exercised(let result): if let verdicts = result.verdicts { return verdicts }
            default: break
            }
        }
        let isSame = state.isUnchanged(since: earlier) && !state.hasSomethingToUndo(since: earlier)
        return evaluateParts(known: isSame ? known : [], explains: showsAdvice)
    }

    /// Whether a `:check` with these verdicts would add points to the step.
    package func wouldRaiseScore(with verdicts: [Verdict]) -> Bool { pointsAdded(by: verdicts) > 0 }

    /// The points that a `:check` would add, given the current verdicts. It tells whether a prediction is right, so
    /// it must not be shown to the learner.
    package func uncheckedPoints(given verdicts: [Verdict]) -> Int {
        guard verdicts.contains(where: { $0.state == .waiting }) else { return pointsAdded(by: verdicts) }
        var trial: Session = self
        _ = trial.settlePredictions(atCheckWith: verdicts)
        return pointsAdded(by: trial.evaluateParts(known: verdicts))
    }

    private func pointsAdded(by verdicts: [Verdict]) -> Int {
        if isDeferred || hasGivenUp(step: stepNumber) { return 0 }
        var score = records[current].score
        score.count(check: verdicts.reduce(0) { $0 + $1.points }, passes: false)
        return score.points - records[current].score.points
    }

    package func hasPassed(step number: Int) -> Bool {
        guard let record = records[number: number] else { return false }
        return record.score.passed || record.isSolved && number < stepNumber
    }

    /// The current points of a step, counted from 1.
    package func points(ofStep number: Int) -> StepPoints {
        let record = records[number - 1]
        return StepPoints(
            step: number, points: plan.mode.counts ? record.score.points : 0, of: plan.steps[number - 1].points,
            total: points, totalOf: plan.points)
    }

    package var hintsShown: [String] { records[current].hintsShown.map { step.hints[$0] } }

    /// The first quiz of the step that waits for an answer, from 1; the first if none does.
    package var openQuiz: Int {
        (records[current].quizzes.firstIndex { $0.state == .open } ?? 0) + 1
    }

    package func isAnswered(quiz number: Int) -> Bool {
        switch records[current].quizzes[number: number]?.state {
        case .right, .settled: true
        case .open, .waiting, nil: false
        }
    }

    /// The answers to the step's questions, in order.
    package var answers: [QuizRecord.State] { records[current].quizzes.map(\.state) }

    /// The answers to the questions of a step, counted from 1.
    package func answers(ofStep number: Int) -> [QuizRecord.State] { records[number - 1].quizzes.map(\.state) }

    /// The number of the first prediction that must be made before commands can run; nil if there is none.
    package var predictionToMake: Int? { openPrediction?.number }

    /// The revealed answers of the step's blanks, by number.
    package var revealedAnswers: [Int: String] {
        records[current].revealed.reduce(into: [:]) { $0[$1] = answer(to: step.blanks[$1 - 1]) }
    }

    /// The session's estimated memory use.
    package var heldBytes: Int { Int(state.sandbox.storedBytes) + undoHistory.bytes + journal.bytes }

    /// What the next hint and the next revealed blank cost now.
    package var costs: Costs {
        guard !records[current].score.passed else { return .none }
        var costs = Costs(plan.mode)
        costs.hint = nextHintCost
        return costs
    }
}
