import LabFormat
package import LabSandbox
import SimKernel

/// What front ends may show of the current step. None of it affects a verdict or the journal.
extension Session {
    /// The sandbox after the step's set-up.
    package var stepStartSandbox: Sandbox { stepStart.sandbox }

    /// The virtual time at which the step's set-up began.
    package var secondsBeforeStep: Double {
        let last: JournalLine? = current == 0 ? nil : journal.lines.last { $0.record.step < stepNumber }
        return min(last?.record.now.inSeconds ?? 0, stepStart.now.inSeconds)
    }

    /// The step's quantities in another sandbox, such as a frame of a playback. It runs each check that has one.
    ///
    /// - Parameter isFork: In the middle of an experiment, a quantity that would run another one has no value.
    package func quantities(in sandbox: Sandbox, isFork: Bool = false) -> [Quantity] {
        guard !withholdsVerdicts else { return [] }
        var evaluator = state.evaluator(stepStart, in: CopyOnWrite(sandbox))
        if isFork { evaluator.forbidForks() }
        return step.checks.compactMap { evaluator.quantityWithoutForks(of: $0) ?? evaluator.quantity(of: $0) }
    }

    /// Whether the learner has made a mistake in this step. Before that, the author's advice would give the solution away.
    package var showsAdvice: Bool {
        records[current].hasFailedCheck || state.invariants.broken.contains { $0 != nil }
    }

    /// The write methods that the step's solutions use but that the step does not show in this mode.
    ///
    /// They are written as in code: `sh.addShard`, or `.createIndex` for a method of a collection or a session. Nothing
    /// is hidden once the step has passed or its solution has been shown.
    package var hiddenMethods: [String] {
        let score = records[current].score
        return score.passed || score.solutionRevealed ? [] : step.hiddenMethods
    }

    /// Whether a shown command, counted from 1, has been run or typed in this step and not undone.
    package func hasRun(line number: Int) -> Bool { state.ranLines.contains(number) }

    /// What a question, counted from 1, is worth after the wrong answers so far.
    package func value(ofQuiz number: Int) -> Int {
        guard plan.mode.counts, let quiz = step.quizzes[number: number] else { return 0 }
        return records[current].quizzes[number - 1].value(of: quiz.points)
    }

    /// The points by which a wrong answer would now reduce the value of a question, counted from 1.
    package func costOfWrongAnswer(quiz number: Int) -> Int {
        guard plan.mode.counts, let quiz = step.quizzes[number: number], !isAnswered(quiz: number) else { return 0 }
        var record = records[current].quizzes[number - 1]
        record.wrongTries += 1
        return value(ofQuiz: number) - record.value(of: quiz.points)
    }
}
