import BSON
import LabFormat

/// With deferred scoring, the last answer to a quiz counts, fully or not at all.
extension Session {
    /// The text and the state of a quiz's answer. Steps and quizzes count from 1.
    package func answer(toQuiz number: Int, inStep step: Int) -> (text: String?, state: DeferredAnswer) {
        let record = records[step - 1].quizzes[number - 1]
        guard case .waiting(let text) = record.state else { return (nil, record.deferred) }
        return (text, record.deferred)
    }

    /// An empty text removes the answer, or opens a quiz that waits.
    mutating func keepAnswer(_ text: String, to number: Int) -> [Effect] {
        guard let quiz = step.quizzes[number: number] else {
            return [noSuch("question", number, of: step.quizzes.count)]
        }
        let isEmpty = text.trimmed.isEmpty
        if waitingQuizzes(inStep: stepNumber).contains(number) {
            return isEmpty ? open(quiz) : [.refused("Open question \(number) first.", nil)]
        }
        var record = records[current].quizzes[number - 1]
        guard !record.deferred.isFinal else { return [.refused("Your answer to question \(number) is final.", nil)] }
        if case .options(let options) = quiz.response, !isEmpty, Answers.options(text, of: options.count) == nil {
            return [Self.invalidChoice(text, options)]
        }
        let judgement = isEmpty ? nil : judgement(of: text, in: quiz)
        record.state = isEmpty ? .open : .waiting(text)
        record.tried = !isEmpty
        record.deferred.isRight = judgement?.isRight
        record.deferred.problem = judgement?.problem
        records[current].quizzes[number - 1] = record
        let why = judgement?.isRight == false ? feedback(on: text, in: quiz) : []
        return [.answered(quiz: number, right: judgement?.isRight, why: why)]
    }

    /// Such a quiz gives the answer to the one before it away, which therefore becomes final.
    private mutating func open(_ quiz: QuizPlan) -> [Effect] {
        guard records[current].quizzes[quiz.number - 2].tried else { return [.refused(quiz.waitingNote, nil)] }
        records[current].quizzes[quiz.number - 2].deferred.isFinal = true
        records[current].quizzes[quiz.number - 1].deferred.isOpened = true
        return []
    }

    mutating func finalizePredictions() {
        for quiz in step.quizzes where quiz.predict && records[current].quizzes[quiz.number - 1].tried {
            records[current].quizzes[quiz.number - 1].deferred.isFinal = true
        }
    }

    /// Whether the learner's own experiment can still make a predicted value right.
    func awaitsResult(_ quiz: QuizPlan) -> Bool {
        let record = records[current].quizzes[quiz.number - 1]
        return quiz.predictsValue && record.tried && !record.deferred.isSettled
    }

    /// Judges the answers for which the sandbox had no value so far. Returns whether a quiz has changed.
    mutating func judgeOpenAnswers(given verdicts: [Verdict]) -> Bool {
        let before = records[current].quizzes
        for quiz in step.quizzes {
            let (text, state) = answer(toQuiz: quiz.number, inStep: stepNumber)
            guard let text, state.isRight == nil, let judgement = judgement(of: text, in: quiz) else { continue }
            records[current].quizzes[quiz.number - 1].deferred.isRight = judgement.isRight
            records[current].quizzes[quiz.number - 1].deferred.problem = judgement.problem
        }
        let made = zip(step.quizzes, before).filter { awaitsResult($0.0) }
        if !made.isEmpty, made.allSatisfy(\.1.deferred.isFinal), !step.taskChecks.isEmpty,
            verdicts.allSatisfy({ $0.holds || $0.isAnswer || $0.part == .goal })
        {
            _ = settlePredictions(atCheckWith: verdicts)
        }
        return records[current].quizzes != before
    }

    /// Nil while the sandbox has no value to compare it with.
    private func judgement(of text: String, in quiz: QuizPlan) -> (isRight: Bool, problem: String?)? {
        switch quiz.response {
        case .options(let options): return (Answers.options(text, of: options.count) == quiz.rightOptions, nil)
        case .text(let spellings): return (judge(text, .spellings(spellings), in: quiz) == .right, nil)
        case .expression(let source, let within):
            guard let value = expectedValue(source, of: quiz) else { return quiz.predict ? (false, nil) : nil }
            let judgement = judge(text, .value(value, within: within), in: quiz)
            return (judgement == .right, value.double == nil ? nil : judgement.problem)
        }
    }

    private func expectedValue(_ source: String, of quiz: QuizPlan) -> BSONValue? {
        if quiz.predict { return solvedValue(source, of: quiz, from: stepStart) }
        // A changed scenario could make the value trivial.
        return scenarioWarning == nil ? state.evaluator(stepStart).value(source) : nil
    }

    /// The solution of the current step and all right answers. It plays the solution on a copy.
    package var answerKey: Debrief {
        var debrief = debriefOfSolution
        var start = self
        start.state = stepStart
        debrief.answers += step.quizzes.filter(\.predict).compactMap { quiz in
            start.rightAnswer(to: quiz).map { Debrief.Answer(question: quiz.ask, text: quiz.markdown(ofAnswer: $0)) }
        }
        return debrief
    }
}

extension QuizPlan {
    /// The numbers of the options that an answer chooses, from 1.
    package func chosenOptions(in text: String) -> [Int] {
        guard case .options(let options) = response else { return [] }
        return Answers.options(text, of: options.count) ?? []
    }
}
