import BSON
package import LabFormat

/// What a learner reads after typing a wrong answer.
package struct AnswerFeedback: Sendable {
    /// Nil stands for all other wrong answers.
    package let answer: String?
    package let why: String
}

/// Explains wrong answers to questions without options. The texts are Markdown in which variables are not replaced yet.
extension Session {
    /// A question's feedback for an answer key, without the wrong answers that have no value in the sandbox.
    package func evaluated(_ feedback: QuizBlock.Feedback) -> [AnswerFeedback] {
        let mistakes = feedback.mistakes.compactMap { mistake in
            (try? expected(mistake.response).get()).map { AnswerFeedback(answer: $0.text, why: mistake.why) }
        }
        return mistakes + (feedback.why.map { [AnswerFeedback(answer: nil, why: $0)] } ?? [])
    }

    func feedback(on text: String, in quiz: QuizPlan) -> [String] {
        fillsExplanations ? explanation(from: quiz.feedback) { judge(text, $0, in: quiz) == .right } : []
    }

    /// The `why` of the first mistake that matches, or else the general one; empty if there is neither.
    func explanation(from feedback: QuizBlock.Feedback, matches: (ExpectedAnswer) -> Bool) -> [String] {
        let mistake = feedback.mistakes.first { (try? expected($0.response).get()).map(matches) == true }
        return (mistake?.why ?? feedback.why).map { [$0] } ?? []
    }

    package func expected(_ response: QuizBlock.Response) -> Result<ExpectedAnswer, EvaluationError> {
        switch response {
        case .expression(let source, let within):
            evaluator.result(plan.values.shell(source.text)).map { .value($0, within: within) }
        case .text(let spellings): .success(.spellings(spellings.map(plan.replaced)))
        case .options: .success(.spellings([]))
        }
    }
}

extension ExpectedAnswer {
    /// The answer as a learner would type it.
    package var text: String {
        switch self {
        case .value(let value, _): value.answerText
        case .spellings(let spellings): spellings.first ?? ""
        }
    }
}
