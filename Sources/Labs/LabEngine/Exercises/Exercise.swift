import BSON
package import LabFormat

/// A blank or a question of an enhancement. It earns no points, and its answers are not recorded.
package enum Exercise: Sendable, Hashable {
    case blank(Blank)
    case question(QuizBlock)

    /// The verdict on a choice among options.
    package struct Judgement: Sendable, Hashable {
        package let isCorrect: Bool
        /// The explanations of the chosen options, as Markdown in which variables are not replaced yet.
        package fileprivate(set) var reasons: [String]
    }
}

extension Session {
    /// The options of an enhancement's question in this learner's order. `index` tells its questions apart.
    package func options(of quiz: QuizBlock, index: Int) -> [QuizBlock.Option] {
        guard case .options(let options) = quiz.response else { return [] }
        // Steps are numbered from 1, so no question of a step gets the same order.
        return OptionDraw.order(options, seed: identity.seed, step: 0, quiz: index)
    }

    /// The answer to a blank or to a question without options; nil if the sandbox cannot give it yet.
    package func answer(to exercise: Exercise) -> String? {
        switch expectation(of: exercise) {
        case .code(let code): code
        case .words(let spellings): spellings.first
        case .value(let source, _): state.evaluator(stepStart).value(source)?.answerText
        }
    }

    private enum Expectation {
        case code(String)
        case words([String])
        case value(String, within: Double?)
    }

    private func expectation(of exercise: Exercise) -> Expectation {
        switch exercise {
        case .blank(let blank):
            let answer = plan.replaced(blank.answer)
            return blank.kind == .text ? .code(answer) : .value(answer, within: nil)
        case .question(let quiz):
            switch quiz.response {
            case .text(let spellings): return .words(spellings.map(plan.replaced))
            case .expression(let source, let within): return .value(plan.replaced(source.text), within: within)
            case .options: return .words([])
            }
        }
    }

    /// Whether a typed answer to a blank, or to a question without options, is correct.
    package func accepts(_ text: String, for exercise: Exercise) -> Bool {
        switch expectation(of: exercise) {
        case .code(let code):
            return Answers.same(Self.normalized(text), Self.normalized(code))
                || AnswerLiteral.value(of: code).map { AnswerLiteral.value(of: text) == $0 } == true
        case .words(let spellings):
            return ExpectedAnswer.spellings(spellings).judge(text) == .right
        case .value(let source, let within):
            guard let value = state.evaluator(stepStart).value(source) else { return false }
            return matches(text, .value(value, within: within), in: exercise)
        }
    }

    /// Why a typed answer is wrong, as Markdown in which variables are not replaced yet.
    package func feedback(on text: String, for exercise: Exercise) -> [String] {
        guard case .question(let quiz) = exercise else { return [] }
        return explanation(from: quiz.feedback) { matches(text, $0, in: exercise) }
    }

    private func matches(_ text: String, _ expected: ExpectedAnswer, in exercise: Exercise) -> Bool {
        let quiz: QuizBlock? = if case .question(let quiz) = exercise { quiz } else { nil }
        let question = plan.replaced(quiz?.ask ?? "")
        return expected.judge(text, question: question, unit: quiz?.unit, style: plan.lab.numberStyle) == .right
    }

    /// Spacing and the kind of quotation marks do not change what code means.
    private static func normalized(_ code: String) -> String {
        String(code.filter { !$0.isWhitespace }.map { $0 == "'" ? "\"" : $0 })
    }
}

extension Exercise.Judgement {
    /// Judges a choice among options, given by their positions from 0.
    package init(choosing chosen: Set<Int>, of options: [QuizBlock.Option]) {
        let picked = options.indices.filter(chosen.contains).map { options[$0] }
        let wrong = picked.filter { !$0.right }
        isCorrect = wrong.isEmpty && picked.count == options.count(where: \.right)
        reasons = (isCorrect ? picked : wrong).map(\.why).filter { !$0.isEmpty }
        if !isCorrect, wrong.isEmpty { reasons = ["At least one more option is correct."] }
    }
}
