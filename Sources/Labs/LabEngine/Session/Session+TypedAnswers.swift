import BSON
import LabFormat

extension Session {
    package func judge(_ text: String, _ expected: ExpectedAnswer, in quiz: QuizPlan) -> ExpectedAnswer.Judgement {
        func judged(_ text: String) -> ExpectedAnswer.Judgement {
            let judgement = expected.judge(text, question: quiz.ask, unit: quiz.unit, style: plan.lab.numberStyle)
            if isDeferred, judgement != .right { return judge(inOtherNotation: text, expected, in: quiz) ?? judgement }
            guard judgement == .wrong else { return judgement }
            return notationProblem(of: text, expected, in: quiz).map { .unreadable($0) } ?? .wrong
        }
        let whole = judged(text)
        // Only the right answer tells `:answer 1 server` from `:answer 1 shard-02`, where 1 is the question's number.
        let rest = String(text.dropFirst(2))
        guard whole != .right, step.quizzes.count == 1, text.hasPrefix("1 "), !TypedLine.isChoice(rest) else {
            return whole
        }
        let unnumbered = judged(rest)
        return unnumbered.problem == nil ? unnumbered : whole
    }

    /// Whether a text is a number that no question refuses, whatever the right number is.
    func isPlainNumber(_ text: String, in quiz: QuizPlan) -> Bool {
        guard Double(text) != nil else { return false }
        let isFraction = ExpectedAnswer.isFraction(text, style: plan.lab.numberStyle)
        return !isFraction && Set(NumberStyle.comma.readings(of: text)).count == 1
    }

    /// Reads a number with a decimal comma, or a percentage as a fraction. Nil if it is neither.
    private func judge(inOtherNotation text: String, _ expected: ExpectedAnswer, in quiz: QuizPlan)
        -> ExpectedAnswer.Judgement?
    {
        guard case .value(let value, let within) = expected, let number = value.double else { return nil }
        if QuestionUnits(question: quiz.ask, declared: quiz.unit).asksForPercentage {
            let share = ExpectedAnswer.value(.double(number / 100), within: within.map { $0 / 100 })
            if [plan.lab.numberStyle, .comma].contains(where: { share.judge(text, style: $0) == .right }) {
                return .right
            }
        }
        // A wrong number must be as readable as the right one, or the request to correct it would be a verdict.
        let withComma = expected.judge(text, question: quiz.ask, unit: quiz.unit, style: .comma)
        return withComma.problem == nil ? withComma : nil
    }

    /// How to write a wrong number that was probably meant differently.
    private func notationProblem(of text: String, _ expected: ExpectedAnswer, in quiz: QuizPlan) -> String? {
        guard case .value(let value, let within) = expected, let number = value.double else { return nil }
        let style = plan.lab.numberStyle
        let isFraction = number >= 1 && ExpectedAnswer.isFraction(text, style: style)
        let example = "enter 25 instead of \(style.text(0.25)), for example."
        // This only reveals that the answer is not below 1 %.
        if isFraction, QuestionUnits(question: quiz.ask, declared: quiz.unit).asksForPercentage {
            return "The question asks for a percentage: \(example)"
        }
        // The words of a question show only in English that it asks for a percentage.
        let share = ExpectedAnswer.value(.double(number / 100), within: within.map { $0 / 100 })
        if isFraction, quiz.unit == nil, share.judge(text, style: style) == .right {
            return "For a percentage, \(example)"
        }
        guard expected.judge(text, question: quiz.ask, unit: quiz.unit, style: .comma) == .right else { return nil }
        return "Write decimals with a point and thousands without a separator, as in 1234.5."
    }
}

extension ExpectedAnswer.Judgement {
    var refusal: Effect? { problem.map { .refused("\($0) No points were deducted.", nil) } }
}
