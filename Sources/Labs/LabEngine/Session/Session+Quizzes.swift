import BSON
import LabFormat

extension Session {
    /// Answers a quiz; a wrong try halves what it is worth.
    mutating func answer(_ number: Int, _ text: String) -> [Effect] {
        guard let quiz = step.quizzes[number: number] else {
            return [noSuch("question", number, of: step.quizzes.count)]
        }
        if waitingQuizzes(inStep: stepNumber).contains(number) { return [.refused(quiz.waitingNote, nil)] }
        if quiz.predict { return predict(text, in: quiz) }
        if isAnswered(quiz: number) { return [.refused("Question \(number) is already answered.", .check)] }
        switch quiz.response {
        case .options(let options): return choose(text, of: options, in: quiz)
        case .expression(let source, let within):
            // The answer is a value of the sandbox, which a changed scenario could make trivial.
            if let warning = scenarioWarning { return [.refused(warning)] }
            guard let value = state.evaluator(stepStart).value(source) else { return [Self.noValueYet] }
            return grade(text, .value(value, within: within), in: quiz)
        case .text(let spellings):
            return grade(text, .spellings(spellings), in: quiz)
        }
    }

    private mutating func choose(_ text: String, of options: [QuizOption], in quiz: QuizPlan) -> [Effect] {
        guard let chosen = Answers.options(text, of: options.count) else { return [Self.invalidChoice(text, options)] }
        var why = chosen.map { options[$0 - 1] }.filter { !$0.right }.map(\.why)
        if why.isEmpty, chosen != quiz.rightOptions { why = ["At least one more option is correct."] }
        return grade(quiz, right: chosen == quiz.rightOptions, why: why)
    }

    static func invalidChoice(_ text: String, _ options: [QuizOption]) -> Effect {
        .refused("\"\(text)\" is not a valid choice. The options are 1 to \(options.count).", .chooseOptions)
    }

    static let noValueYet = Effect.refused("The answer depends on the step's commands. Run them first.", nil)

    /// Halves what the question is worth if the typed answer is wrong, but not if it cannot be read.
    private mutating func grade(_ text: String, _ expected: ExpectedAnswer, in quiz: QuizPlan) -> [Effect] {
        let judgement = judge(text, expected, in: quiz)
        if let refusal = judgement.refusal { return [refusal] }
        return grade(quiz, right: judgement == .right, why: judgement == .right ? [] : feedback(on: text, in: quiz))
    }

    mutating func grade(_ quiz: QuizPlan, right: Bool, why: [String]) -> [Effect] {
        let index = quiz.number - 1
        records[current].quizzes[index].tried = true
        records[current].quizzes[index].state = right ? .right : .open
        if !right { records[current].quizzes[index].wrongTries += 1 }
        return [.answered(quiz: quiz.number, right: right, why: why)]
    }

    /// The first question that is asked before the commands and has no answer yet.
    var openPrediction: QuizPlan? {
        step.quizzes.first { $0.locksShell && !records[current].quizzes[$0.number - 1].tried }
    }

    /// Answers a quiz correctly, with the value that the sandbox gives.
    mutating func answerRight(_ quiz: QuizPlan) -> [Effect] {
        guard answers[quiz.number - 1] == .open, let text = rightAnswer(to: quiz) else { return [] }
        return quiz.predict ? wait(for: quiz, with: text) : grade(quiz, right: true, why: [])
    }

    mutating func wait(for quiz: QuizPlan, with text: String) -> [Effect] {
        records[current].quizzes[quiz.number - 1].state = .waiting(text)
        records[current].quizzes[quiz.number - 1].tried = true
        return [.answered(quiz: quiz.number, right: nil, why: [])]
    }

    /// The right answer to a quiz; nil if the sandbox cannot give it yet.
    func rightAnswer(to quiz: QuizPlan) -> String? {
        switch quiz.response {
        case .options: quiz.rightOptions.map { String($0) }.joined(separator: ",")
        case .text(let spellings): spellings.first
        case .expression(let source, _) where quiz.predictsValue: solvedValue(source, of: quiz, from: state)?.answerText
        case .expression(let source, _): state.evaluator(stepStart).value(source)?.answerText
        }
    }

    /// The value with which the step's first solution, played on a copy, settles a prediction.
    func solvedValue(_ source: String, of quiz: QuizPlan, from state: SessionState) -> BSONValue? {
        let solved = afterSolution(from: state, until: quiz)
        return solved.state.evaluator(solved.stepStart).value(source)
    }

    /// The session after the commands of the step's first solution, played from a state.
    ///
    /// - Parameter prediction: If given, the solution stops once this prediction's experiment has run.
    package func afterSolution(from state: SessionState, until prediction: QuizPlan? = nil) -> Session {
        var trial = self
        trial.state = state
        trial.deferred = nil
        trial.records[current].quizzes = step.quizzes.map { _ in QuizRecord(state: .right, tried: true) }
        let moves = step.moves(step.solutions.first).filter { if case .answer = $0 { false } else { true } }
        for move in moves {
            if let input = trial.input(for: move) { _ = trial.perform(input) }
            guard let prediction, case .command(let text) = move else { continue }
            if trial.hasRunExperiment(of: prediction, with: CommandSpelling(text)) { break }
        }
        return trial
    }

    /// Whether the learner may see `solvedState`: the step must allow it, and the harder modes never do.
    package var offersSolvedState: Bool {
        step.showsGoal && !step.solutions.isEmpty && (plan.mode == .lab || plan.mode == .demo)
    }

    /// The state that the step's first solution leads to from where the step began; nil unless it is offered.
    package var solvedState: SessionState? { offersSolvedState ? afterSolution(from: stepStart).state : nil }

    func verdict(_ quiz: QuizPlan) -> Verdict {
        let record = records[current].quizzes[quiz.number - 1]
        let title = waitingQuizzes(inStep: stepNumber).contains(quiz.number) ? quiz.waitingNote : quiz.ask
        func verdict(_ state: Verdict.State, points: Int = 0, _ detail: String...) -> Verdict {
            Verdict(
                .quiz, title, state, points: points, of: quiz.points,
                reasons: detail.isEmpty ? [] : [Reason(notes: detail)])
        }
        if quiz.isOptional {
            var optional: Verdict = verdict(.holds)
            optional.isOptional = true
            return optional
        }
        if isDeferred {
            return record.deferred.isRight == true ? verdict(.holds, points: quiz.points) : verdict(.fails)
        }
        return switch record.state {
        case .right, .settled: verdict(.holds, points: record.value(of: quiz.points))
        case .open: verdict(.fails, record.tried ? "not answered correctly yet" : "not answered yet")
        case .waiting: verdict(.waiting, "the result is not available yet")
        }
    }
}
