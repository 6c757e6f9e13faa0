import BSON
import LabFormat
package import LabSandbox
import SimKernel

/// A prediction is stored without a verdict, and is compared with the result once its experiment has run.
extension Session {
    mutating func predict(_ text: String, in quiz: QuizPlan) -> [Effect] {
        if isAnswered(quiz: quiz.number) { return [.refused("The result of this prediction is already known.", nil)] }
        // Once the prediction has unlocked the shell, the learner could have seen the result on a copy.
        if prediction(of: quiz) != nil, quiz.locksShell || records[current].quizzes[quiz.number - 1].hasWorkedSince {
            return [.refused("You have already made this prediction, and cannot change it.", nil)]
        }
        var expected: ExpectedAnswer?
        switch quiz.response {
        case .options(let options):
            if Answers.options(text, of: options.count) == nil { return [Self.invalidChoice(text, options)] }
        case .text(let spellings): expected = .spellings(spellings)
        case .expression(let source, let within):
            // Finding the answer's type means playing the solution, which is too slow to do for every plain number.
            guard !isPlainNumber(text, in: quiz), let value = solvedValue(source, of: quiz, from: state) else { break }
            expected = .value(value, within: within)
        }
        if let expected, let refusal = judge(text, expected, in: quiz).refusal { return [refusal] }
        return wait(for: quiz, with: text)
    }

    /// - Parameter hasChanged: Whether the command has changed the sandbox or the shell's variables.
    mutating func settlePredictions(after command: CommandSpelling, isShown: Bool, hasChanged: Bool) -> [Effect] {
        var effects: [Effect] = []
        for quiz in unsettledPredictions {
            if hasChanged, prediction(of: quiz) != nil {
                records[current].quizzes[quiz.number - 1].hasWorkedSince = true
            }
            guard hasChanged || isShown || quiz.experiment.after != nil else { continue }
            let isKnown: Bool =
                quiz.experiment.isNamed
                ? hasRunExperiment(of: quiz, with: command) : isShown && shownCommandsGaveResult(of: quiz)
            if isKnown { effects += settle(quiz) }
        }
        return effects
    }

    /// Settles only the predictions that are due, so that an early check does not reveal a result.
    mutating func settlePredictions(atCheckWith verdicts: [Verdict]) -> [Effect] {
        let isSolved: Bool = verdicts.allSatisfy { $0.holds || $0.part == .quiz || $0.part == .goal }
        var effects: [Effect] = []
        for quiz in unsettledPredictions {
            let isDue: Bool =
                !quiz.experiment.isNamed && hasRunAllLines && records[current].quizzes[quiz.number - 1].hasWorkedSince
            // A demo does not report an experiment that it has not run.
            let needsExperiment = plan.mode == .demo && quiz.isOptional && quiz.experiment.isNamed
            if isSolved && !needsExperiment || isDue || hasRunExperiment(of: quiz, with: nil) {
                effects += settle(quiz)
            }
        }
        return effects
    }

    /// False if the prediction names no experiment.
    package func hasRunExperiment(of quiz: QuizPlan, with command: CommandSpelling?) -> Bool {
        guard let after = quiz.experiment.after else { return isDecided(quiz: quiz.number, in: state.sandbox) }
        return step.experimentLine(of: quiz).map(hasRun) ?? (command == CommandSpelling(after))
    }

    /// Whether a prediction's `when` is true in a sandbox, such as a frame of a playback.
    package func isDecided(quiz number: Int, in sandbox: Sandbox) -> Bool {
        step.quizzes[number: number]?.experiment.when.map { holds($0, in: sandbox) } ?? false
    }

    /// Evaluates an expression of the lab like a check. An error counts as false.
    package func holds(_ condition: String, in sandbox: Sandbox, allowsForks: Bool = true) -> Bool {
        var evaluator = state.evaluator(stepStart, in: CopyOnWrite(sandbox))
        if !allowsForks { evaluator.forbidForks() }
        return evaluator.value("(\(condition)\n) ? 1 : null") != nil
    }

    /// The open predictions that were made or are optional.
    private var unsettledPredictions: [QuizPlan] {
        guard !hasGivenUp(step: stepNumber), scenarioWarning == nil else { return [] }
        if isDeferred { return step.quizzes.filter(awaitsResult) }
        return step.quizzes.filter { $0.isOptional ? !isAnswered(quiz: $0.number) : prediction(of: $0) != nil }
    }

    var hasRunAllLines: Bool { step.commands.allSatisfy { hasRun(line: $0.number) } }

    private func prediction(of quiz: QuizPlan) -> String? {
        if case .waiting(let text) = records[current].quizzes[quiz.number - 1].state { text } else { nil }
    }

    /// The shown commands may only prepare the experiment, so they count only if they give the same result as the
    /// solution.
    private func shownCommandsGaveResult(of quiz: QuizPlan) -> Bool {
        guard hasRunAllLines else { return false }
        guard case .expression(let source, _) = quiz.response else { return step.solutions.first?.isOwn == true }
        guard let value = evaluator.value(source), value != stepStart.evaluator(stepStart).value(source) else {
            return false
        }
        return value == solvedValue(source, of: quiz, from: stepStart)
    }

    /// Does nothing while the answer has no value.
    private mutating func settle(_ quiz: QuizPlan) -> [Effect] {
        let text: String? = prediction(of: quiz)
        guard let (actual, isRight, reasons) = comparison(of: text, in: quiz) else { return [] }
        if isDeferred {
            records[current].quizzes[quiz.number - 1].deferred.settle(isRight: isRight)
            return []
        }
        let (outcome, explanations) = resultTexts(of: quiz)
        let result = PredictionResult(
            quiz: quiz.number, predicted: text.map(quiz.markdown),
            actual: outcome ?? actual, isRight: isRight,
            explanations: (reasons + explanations).filter { !$0.isEmpty })
        records[current].quizzes[quiz.number - 1].state = .settled(result)
        if !isRight { records[current].quizzes[quiz.number - 1].wrongTries += 1 }
        return [.settled(result)]
    }

    private func comparison(of text: String?, in quiz: QuizPlan) -> (actual: String, isRight: Bool, why: [String])? {
        func compare(_ expected: ExpectedAnswer, shownAs actual: String) -> (String, Bool, [String]) {
            let isRight = text.map { judge($0, expected, in: quiz) } == .right
            let why = isRight ? nil : text.map { feedback(on: $0, in: quiz) }
            return (ProseLiteral.quoted(actual), isRight, why ?? [])
        }
        switch quiz.response {
        case .options(let options):
            let chosen: [Int] = text.flatMap { Answers.options($0, of: options.count) } ?? []
            let right: [QuizOption] = options.filter(\.right)
            let explained: [QuizOption] = chosen.map { options[$0 - 1] }.filter { !$0.right } + right
            return (right.map(\.text).joined(separator: ", "), chosen == quiz.rightOptions, explained.map(\.why))
        case .text(let spellings): return compare(.spellings(spellings), shownAs: spellings[0])
        case .expression(let source, let within):
            guard let value = evaluator.value(source) else { return nil }
            return compare(.value(value, within: within), shownAs: evaluator.text(of: value))
        }
    }
}

extension QuizPlan {
    /// The texts of the chosen options, or the answer as it was typed.
    package func markdown(ofAnswer text: String) -> String {
        guard case .options(let options) = response, let chosen = Answers.options(text, of: options.count) else {
            return ProseLiteral.quoted(text)
        }
        return chosen.map { options[$0 - 1].text }.joined(separator: ", ")
    }
}
