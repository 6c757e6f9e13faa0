import LabFormat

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
