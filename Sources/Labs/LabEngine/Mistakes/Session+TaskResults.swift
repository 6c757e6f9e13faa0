import LabFormat

/// How an input has judged a task, a quiz or an exercise.
package struct TaskResult: Sendable, Hashable, Codable {
    /// The step's number in the attempt's mode.
    package let step: Int
    /// The id of its verdict, such as `quiz-2`.
    package let id: String
    /// Nil for an answer that cannot be judged yet, or that was removed.
    package let isRight: Bool?
    /// The beginning of a quiz's answer.
    package var answer: String?
    /// A key of `Lab.mistakes`.
    package var mistake: UInt32?
}

extension Session {
    /// What the last input has judged, given its effects and the mistakes in them.
    package func taskResults(in effects: [Effect], mistakes: [MadeMistake]) -> [TaskResult] {
        var results = effects.flatMap { effect -> [TaskResult] in
            switch effect {
            case .answered(let quiz, let isRight, _): [result(ofQuiz: quiz, isRight: isRight)]
            case .settled(let settled):
                settled.predicted == nil ? [] : [result(ofQuiz: settled.quiz, isRight: settled.isRight)]
            case .exercised(let run):
                [TaskResult(step: stepNumber, id: "exercise-\(run.number)", isRight: run.isCorrect)]
                    + (isDeferred ? [] : taskResults(of: run.verdicts ?? []))
            case .verdicts(let verdicts), .tried(_, let verdicts): isDeferred ? [] : taskResults(of: verdicts)
            default: []
            }
        }
        if isDeferred { results += deferredResults.filter { new in !results.contains { $0.id == new.id } } }
        if let index = results.firstIndex(where: { $0.isRight == false }) {
            results[index].mistake = mistakes.first?.key
        }
        return results
    }

    /// With deferred scoring, any work on the sandbox judges the tasks, and the answers that were waiting for it.
    private var deferredResults: [TaskResult] {
        switch journal.lines.last?.input {
        case .answer, .write, .next: return []
        default: break
        }
        let answers = step.quizzes.compactMap { quiz in
            answer(toQuiz: quiz.number, inStep: stepNumber).state.isRight.map {
                result(ofQuiz: quiz.number, isRight: $0)
            }
        }
        return taskResults(of: currentVerdicts) + answers
    }

    private func taskResults(of verdicts: [Verdict]) -> [TaskResult] {
        verdicts.filter { $0.isTask && !$0.isAnswer }.map { TaskResult(step: stepNumber, id: $0.id, isRight: $0.holds) }
    }

    private func result(ofQuiz number: Int, isRight: Bool?) -> TaskResult {
        let text = String((lastAnswer(to: number) ?? "").trimmed.unicodeScalars.prefix(Self.maxAnswerScalars))
        return TaskResult(step: stepNumber, id: "quiz-\(number)", isRight: isRight, answer: text.isEmpty ? nil : text)
    }
}
