import LabEngine
import LabFormat
import SimKernel

extension StepProof {
    /// Tests that a learner can get the feedback of each entry of a question's `wrong`.
    func feedback(after end: Session) -> [ProofResult] {
        zip(step.quizzes, block?.quizzes ?? []).flatMap { quiz, block -> [ProofResult] in
            guard !quiz.feedback.mistakes.isEmpty else { return [] }
            let session = quiz.predict ? entry.afterSolution(from: entry.state, until: quiz) : end
            // The test of the solution reports a right answer without a value.
            guard case .success(let right) = session.expected(block.response) else { return [] }
            return quiz.feedback.mistakes.map { test($0, against: right, of: quiz, in: session) }
        }
    }

    /// Finds options of a question that read the same for some values of the variables.
    func twinOptions() -> [ProofResult] {
        zip(1..., block?.quizzes ?? []).compactMap { number, quiz in
            guard case .options(let options) = quiz.response else { return nil }
            var generator = Generator(seed: 0)
            for _ in 0..<(options.contains { $0.text.contains("${") } ? 500 : 1) {
                guard let variables = try? VariableDraw.values(entry.plan.lab.variables, from: &generator) else {
                    continue
                }
                var seen: Set<String> = []
                let texts = options.map(\.text).map(Substitution(variables).text)
                guard let twin = texts.map(Substitution.empty.plain).first(where: { !seen.insert($0).inserted }) else {
                    continue
                }
                return result(
                    .value, "question \(number)", line: quiz.line,
                    failure:
                        "Two options can both read \"\(twin)\". Change one of them, or the values of its variables.")
            }
            return nil
        }
    }

    private func test(
        _ mistake: QuizBlock.Mistake, against right: ExpectedAnswer, of quiz: QuizPlan, in session: Session
    ) -> ProofResult {
        func found(_ failure: String?) -> ProofResult {
            result(.value, "question \(quiz.number)", line: mistake.line, failure: failure)
        }
        switch session.expected(mistake.response) {
        case .failure(let error): return found("This wrong answer has no value. \(error.message)")
        case .success(let wrong):
            let judgement = session.judge(wrong.text, right, in: quiz)
            // The right answer of one case is a likely mistake in the others.
            if judgement == .wrong || judgement == .right && entry.plan.labCase != nil { return found(nil) }
            let outcome = judgement == .right ? "counts as right" : "is refused"
            return found("The wrong answer \(wrong.text) \(outcome), so its `why` is not shown. Change or remove it.")
                .asWarning
        }
    }
}
