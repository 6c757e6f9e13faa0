import BSON
import LabFormat

/// Answers without `comparesAnswersByValue` and `settlesPredictions`.
extension Session {
    mutating func giveBySpelling(
        _ text: String, _ source: String, _ within: Double?, in quiz: QuizPlan
    ) -> [Effect] {
        let value = state.evaluator(stepStart).value(source)
        let style = plan.lab.numberStyle
        let text = rules.readsGroupedDigits && value?.string == nil && style == .point ? Answers.ungrouped(text) : text
        if quiz.predictsValue { return wait(for: quiz, with: text) }
        guard let value else { return [Self.noValueYet] }
        if rules.refusesUnreadable, value.double != nil, Double(text.trimmed) == nil, style.readings(of: text).isEmpty {
            return [
                .refused(
                    "Enter a number without a unit, such as 12 or \(style.text(3.5)). No points were deducted.", nil)
            ]
        }
        return grade(quiz, right: Answers.matches(text, value, within: within, style: plan.lab.numberStyle), why: [])
    }

    /// A check grades predictions of a value, and asks wrong ones again.
    mutating func gradePredictionsBySpelling() {
        for quiz in step.quizzes {
            guard case .waiting(let text) = records[current].quizzes[quiz.number - 1].state,
                case .expression(let source, let within) = quiz.response,
                let value = state.evaluator(stepStart).value(source)
            else { continue }
            let isRight = Answers.matches(text, value, within: within, style: plan.lab.numberStyle)
            _ = grade(quiz, right: isRight, why: [])
        }
    }
}
